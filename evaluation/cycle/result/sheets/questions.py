"""What a reader of totals or score sheets is told, and how it asks about the rest."""

from collections import Counter
from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass
from difflib import get_close_matches

from django.utils.translation import gettext as _

from documents.spelling import comparable
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings, Severity
from evaluation.base.table_reader.rows import SHEET

# the answers, as the preview offers them and `count_votes --answer` takes them
COUNTED, LEFT_OUT, ABSTAINED, INVALID, VOID = "照常计入", "不计入", "按弃权计", "按无效计", "整张票无效"
LONGEST_TOPIC = 59
COPIED = 0.8  # a copy may have been corrected here and there


@dataclass(frozen=True, slots=True)
class Expected:
    """What is known before the file is read: a meeting's ballot, or what `count_votes --columns` confirms.

    columns   the grades, best first, or the criteria; without them the headings decide
    maxima    of the criteria
    lines     on a ballot with a grade for each criterion, those criteria
    subjects  the names on the ballot; only a page knows them
    group     the voter group that this meeting counts
    ranked    whether seats depend on the count
    groups    all voter groups of the plan
    """

    columns: tuple[str, ...] = ()
    maxima: tuple[int, ...] = ()
    lines: tuple[str, ...] = ()
    subjects: tuple[str, ...] = ()
    group: str = ""
    ranked: bool = False
    groups: tuple[str, ...] = ()

    @property
    def is_ballot(self) -> bool:
        return bool(self.subjects)


UNKNOWN = Expected()


def ask(
    findings: Findings, kind: str, topic: str, choices: Sequence[str], *, at: tuple[int, str], reason: str
) -> str | None:
    """The answer for this file, or None and an error that asks for it. `at`: the row and the column."""
    question = f"value:{kind}:{squeezed(topic)[:LONGEST_TOPIC]}:"
    if (answer := findings.answers.get(question)) in choices:
        return answer
    findings.error("refused", *at, reason=reason, question=question, choices="\n".join(choices))
    return None


def place_of(row: int, findings: Findings) -> str:
    """Names a row in a question. Lists side by side share their sheet and their rows."""
    return f"{findings.sheet_of(row)}第{row % SHEET}行" + (f"({row // SHEET + 1})" if row >= SHEET else "")


def faulty_rows(findings: Findings) -> set[int]:
    return {finding.row for finding in findings.all if finding.severity is Severity.ERROR}


def on_ballot(rows: Mapping[str, int], known: Sequence[str], kind: str, findings: Findings) -> dict[str, str]:
    """Each name or criterion, given with its first row → the one on the ballot. Without those that are not counted."""
    meant = {}
    for written, row in rows.items():
        same = [name for name in known if comparable(name) == comparable(written)]
        if len(same) > 1:
            reason = _("Several on the ballot are called %s. Enter their figures by hand.") % written
            findings.error("refused", row, reason=reason)
            continue
        if not same:
            choices = dict.fromkeys([*get_close_matches(written, known, cutoff=0.5), *known, LEFT_OUT])
            reason = _("“%s” is not on this meeting's ballot. Say which entry of the ballot is meant.") % written
            same = [ask(findings, kind, written, list(choices), at=(row, ""), reason=reason) or LEFT_OUT]
        if same[0] != LEFT_OUT:
            meant[written] = same[0]
    return meant


def copies_among(lists: Mapping[int, Sequence[tuple[Hashable, Hashable]]], findings: Findings) -> set[int]:
    """The lists that are not to be counted. Each is given by its header row, with (number, content) for each row.

    A list may repeat another, or collect all the others under new numbers.
    """
    numbered = {row: Counter(entries) for row, entries in lists.items() if entries}
    contents = {row: Counter(content for _number, content in lists[row]) for row in numbered}
    everything = sum(contents.values(), Counter[Hashable]())
    collecting = [row for row in contents if contents[row] + contents[row] == everything][-1:]
    copies = set()
    for row, entries in numbered.items():
        earlier = (other for first, other in numbered.items() if first < row and first not in copies)
        repeats = any((entries & other).total() >= COPIED * min(entries.total(), other.total()) for other in earlier)
        if row in collecting or (repeats and not collecting):
            reason = _("This table repeats figures that stand elsewhere in the file. Is it a copy, or other ballots?")
            choices = (LEFT_OUT, COUNTED)
            if ask(findings, "copy", place_of(row, findings), choices, at=(row, ""), reason=reason) != COUNTED:
                copies.add(row)
    return copies
