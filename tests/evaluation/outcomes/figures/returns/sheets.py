"""Sample sheets of returns, and helpers that read them."""

from datetime import date

import pytest

from evaluation.base.table_reader import sheets
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.reading.files import Batch, Dropped
from evaluation.outcomes.figures.returns.reading.offices import Offices
from tests.table_habits import opened_here

QINGHE, BAISHI, XIKOU = TOWNS = ("青禾镇人大", "白石镇人大", "溪口街道人大工委")
SCALE = ("满意", "基本满意", "不满意")
HEADER = ["序号", "姓名", *SCALE]
TITLE = ["云岚县青禾镇2026年度县人大代表述职评议情况统计表"]
ROWS = [[1, "唐小溪", 18, 2, 0], [2, "柳承安", 15, 4, 1]]


def votes(*counts, scale=SCALE):
    return tuple(zip(scale, counts, strict=True))


FULL = Contents(
    QINGHE,
    2026,
    meetings=2,
    voters=61,
    problems_raised=6,
    problems_solved=0,
    levels=(LevelFigures("county", 8, 3, 3, 0, 5), LevelFigures("town", 50, 7, None, None, 30)),
    named=(
        NamedResult(QINGHE, "唐小溪", "county", "第1选区", "oral", date(2026, 9, 1), 21, votes(18, 2, 0), 1, "满意"),
        NamedResult(QINGHE, "王伟（石桥村）", "town", delivery="written"),
        NamedResult(QINGHE, "阿依古丽·买买提", "town", votes=votes(9, 2, 1, scale=("甲", "乙", "丙（待改进）"))),
    ),
    unnamed=(
        UnnamedTotal(QINGHE, "town", 5, votes(90, 8, 2), 0, (("优秀", 4), ("称职", 1))),
        UnnamedTotal(QINGHE, "county", 2, is_withheld=True),
    ),
)


@pytest.fixture(autouse=True)
def _without_a_process(monkeypatch, settings):
    monkeypatch.setattr(sheets, "_opened", opened_here)
    monkeypatch.setattr(sheets, "_opened_together", lambda *_files: {})
    settings.LANGUAGE_CODE = "en"


def batch_of(*files, name="统计表.xlsx", offices=TOWNS, answers=None):
    dropped = [each if isinstance(each, Dropped) else Dropped(name, each, answers=answers or {}) for each in files]
    return Batch(dropped, Offices(offices), 2026)


def good(batch):
    return {each.read.contents.office: each.read.contents for each in batch.good}


def errors(batch):
    return [finding["text"] for finding in batch.as_data()["findings"] if finding["severity"] == "error"]
