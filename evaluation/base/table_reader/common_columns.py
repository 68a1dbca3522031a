"""Columns that the importers of a stage share with its sheet, into which the same tables are pasted."""

from evaluation.base.table_reader.days import read_first_date
from evaluation.base.table_reader.layouts import Column

# 姓名 beside 代表 is whoever spoke, so it counts only where no other word does
DEPUTY = Column(
    "name",
    ("代表", "代表姓名", "述职代表", "被评议代表", "人大代表", "述职人", "评议对象"),
    like=r"^姓名$|^[被述].*代表(?:姓名)?$",
)
DAY = Column(
    "day",
    ("日期", "时间"),
    like=r"^(?!出生|填|录入).*(?:日期|时间)$",
    read=read_first_date,
    wrong="day_unreadable",
    for_all=True,
    yearless=True,
    needed=True,
)
