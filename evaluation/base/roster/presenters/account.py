"""What became of every sheet, column and row of a file, for any preview."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.base.roster.wording import SKIPPED, row_label
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.rows import in_order

SHOWN = 200


@dataclass(frozen=True, slots=True)
class Question:
    """What a column or a value means. `choices` are (answer, label)."""

    key: str
    label: str
    choices: list[tuple[str, str]]
    proposed: str = ""


class FileAccount:
    """`labels`: field → its usual word."""

    def __init__(self, findings: Findings, labels: Mapping[str, str]) -> None:
        self.sheets = [(sheet, SKIPPED[sheet.why] if sheet.why else "") for sheet in findings.sheets]
        self.columns = {use.word: labels.get(use.field or "", "") or _("Not imported") for use in findings.columns}
        skipped = sorted(dict.fromkeys(findings.skipped), key=lambda row: in_order(row.row))
        self.skipped = [(row_label(row.row, findings), row.text, SKIPPED[row.why]) for row in skipped[:SHOWN]]
        self.skipped_count = len(skipped)
        self.more = len(skipped) - len(self.skipped)

    @property
    def has_choice(self) -> bool:
        return len(self.sheets) > 1 or any(why for _sheet, why in self.sheets)
