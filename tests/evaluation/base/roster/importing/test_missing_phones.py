"""A roster without phone numbers does not fill its preview with warnings."""

import pytest

from evaluation.base.roster.presenters.preview import PreviewPage
from tests.evaluation.base.roster.taking import take
from tests.tables import workbook

NAMES = ("柳承安", "石晚晴", "闻书远", "岑雨禾")


@pytest.mark.parametrize(
    ("count", "reasons"),
    [(3, [f"{name}没有电话号码。" for name in NAMES[:3]]), (4, ["有4人没有电话号码，可以以后再补。"])],
)
def test_many_people_without_a_phone_number_share_one_line(people, count, reasons):
    rows = [(name, "乡镇", "") for name in NAMES[:count]]
    preview = take(people, workbook(("姓名", "代表层级", "手机号码"), *rows))
    assert [line.reason for line in PreviewPage(preview).warnings if "电话" in line.reason] == reasons
