"""The lines of the table in force that a deputy can claim."""

from evaluation.base.roster.models import Congress
from evaluation.outcomes.points.ledger.entering import meaning_of
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.wording import words_of
from evaluation.work.duty.kinds import CLAIMS
from evaluation.work.duty.records.own_lines import ClaimableLine


def lines_to_claim(congress: Congress, year: int) -> list[ClaimableLine]:
    """Those that score the usual kinds, and the office's own. Not deductions, nor a line for one role."""
    if (table := table_of(congress, year)) is None:
        return []
    rules = table.rules
    lines = [
        ClaimableLine(kind.value, "", line.title, words_of(line)) for kind in CLAIMS if (line := rules.counting(kind))
    ]
    for line in rules.lines:
        kind, item, role = meaning_of(rules, line)
        if item and kind in CLAIMS and line.points > 0 and not (role or line.granted or line.veto or line.empties):
            lines.append(ClaimableLine(kind, item, line.title, words_of(line)))
    return lines
