"""Papers of a review of departments."""

from dataclasses import replace
from datetime import date

from documents.facts import InvestigationReport, Paper, RatingRounds, RoundsRow
from documents.samples.county_facts import ROUND


def review() -> tuple[Paper, ...]:
    shared = replace(ROUND, subjects="department", deputies="被评议单位")
    text = "调查组查阅了有关资料，走访了6个乡镇。\n该局完成了年度重点工作，但农村供水设施的管护责任尚不明确。"
    failed = "不满意\n“满意”9票、“基本满意”6票、“不满意”16票\n2026年6月25日"
    passed = "满意\n“满意”26票、“基本满意”4票、“不满意”1票\n"
    rows = (
        RoundsRow(name="教育局", cells=(f"{passed}2026年6月25日", "—"), standing="通过"),
        RoundsRow(name="水利局", cells=(failed, f"{passed}2026年10月9日"), standing="通过"),
    )
    return (
        InvestigationReport(round=shared, made_on=date(2026, 5, 20), deputy="水利局", team="祝溪、何清", text=text),
        RatingRounds(round=shared, made_on=date(2026, 10, 9), headings=("第一次测评", "第二次测评"), rows=rows),
    )
