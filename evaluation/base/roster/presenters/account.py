"""What became of every sheet and row of a file, for any preview."""

from dataclasses import dataclass

from evaluation.base.roster.wording import SKIPPED, row_label
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.rows import in_order

SHOWN = 200


@dataclass(frozen=True, slots=True)
class Question:
    """What a value means. `choices` are (answer, label)."""

    key: str
    label: str
    choices: list[tuple[str, str]]
    proposed: str = ""


class FileAccount:
    """The sheets of a file, and the rows that were skipped."""

    def __init__(self, findings: Findings) -> None:
        self.sheets = [(sheet, SKIPPED[sheet.why] if sheet.why else "") for sheet in findings.sheets]
        skipped = sorted(dict.fromkeys(findings.skipped), key=lambda row: in_order(row.row))
        self.skipped = [(row_label(row.row, findings), row.text, SKIPPED[row.why]) for row in skipped[:SHOWN]]
        self.skipped_count = len(skipped)
        self.more = len(skipped) - len(self.skipped)

    @property
    def has_choice(self) -> bool:
        return len(self.sheets) > 1 or any(why for _sheet, why in self.sheets)
