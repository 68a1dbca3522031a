"""What offices write above the columns of a 整改台账, for tables that are pasted into the sheets."""

from django.forms import CheckboxInput

from evaluation.base.table_reader.layouts import Column

PROBLEM = Column(
    "problem", ("问题", "整改事项", "问题清单", "意见建议"), like=r"^(?!.*(?:来源|类|是否)).*(?:问题|不足)"
)
MEASURE = Column("measure", ("整改措施", "措施", "整改方案"), like=r"措施$")
DEADLINE = Column("due_on", ("完成时限", "完成时间", "完成日期"), like=r"时限$|期限$")
RESPONSIBLE = Column("responsible", ("责任人",), like=r"[责负]..?人$")
PROGRESS = Column(
    "text", ("整改情况", "办理结果"), like=r"^(?:整改|办理|落实|完成|进展)(?:落实)?(?:情况|进展|结果)$|^进展$"
)
STATUS = Column("status", ("状态", "是否完成", "是否销号", "是否办结", "已完成"), like=r"状态$")
# The tick is headed 已办结. A pasted table may say 已完成 or 未销号 instead.
DONE_TICK = CheckboxInput({"data-synonyms": "完成 销号"})
