"""Sample facts for the table of an office's own step."""

from datetime import date

from documents.facts import StepTable, StepTableRow
from documents.samples.county_facts import DEPUTIES, ROUND


def step_table() -> StepTable:
    first, *others = DEPUTIES
    recorded = StepTableRow(
        name=first.name, day=date(2026, 11, 30), outcome="优秀", note="联系群众经常，所提建议质量较高。"
    )
    return StepTable(
        round=ROUND,
        made_on=None,
        step="履职鉴定",
        heading="姓名",
        outcomes="优秀、良好、合格、不合格",
        is_private=True,
        rows=(recorded, *(StepTableRow(name=deputy.name) for deputy in others)),
    )
