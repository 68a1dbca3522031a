"""The results as they are announced: what the host reads out, and the pages that the clerk turns on the wall."""

from dataclasses import dataclass
from typing import NamedTuple

from django.utils.translation import gettext as _

from documents.speaking import in_chinese
from documents.statements.count import WholeCount
from documents.statements.result import results
from documents.statements.script import announcement
from evaluation.base.core.drawings import ABSTAINED, INVALID
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.count.boxes import joint_boxes
from evaluation.cycle.meeting.count.corrections import with_aftermath
from evaluation.cycle.meeting.count.standing_words import by_rank
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.counted_script import script_with_count
from evaluation.cycle.meeting.presenters.outcome import Outcome, PlacedRow, to_announce
from evaluation.cycle.meeting.queries import poll_of
from voting.queries.results import certified_tally

A_TABLE = 12  # deputies that a hall can read in one table


class Ballots(NamedTuple):
    """发出, 收回, 有效, 废."""

    issued: int
    returned: int
    valid: int
    invalid: int


@dataclass(frozen=True, slots=True)
class ResultPage:
    """One deputy, or a table of up to twelve. `number`: the place of the first of them among all `count`."""

    label: str
    number: int
    count: int
    outcomes: list[Outcome]
    one: bool

    @property
    def columns(self) -> list[tuple[str, str]]:
        """Name and pattern of every column of figures; invalid lines only where there are any."""
        grades = [(part.grade, part.pattern) for part in self.outcomes[0].parts]
        invalid = [(_("invalid row"), INVALID)] if any(outcome.invalid for outcome in self.outcomes) else []
        return [*grades, (_("abstained"), ABSTAINED), *invalid]

    @property
    def rows(self) -> list[tuple[Outcome, list[int]]]:
        figures = len(self.columns)
        return [(row, [*row.counts.values(), row.abstained, row.invalid][:figures]) for row in self.outcomes]

    @property
    def placed(self) -> list[PlacedRow]:
        """Empty for one plain grade."""
        return [PlacedRow(outcome, outcome.standing) for outcome in self.outcomes if outcome.standing]

    @property
    def has_sums(self) -> bool:
        return any(row.standing.is_summed and not row.standing.score for row in self.placed)

    @property
    def has_verdicts(self) -> bool:
        return any(row.verdict for row in self.placed)

    @property
    def has_run_off(self) -> bool:
        return any(row.run_off for row in self.placed)

    @property
    def graded(self) -> bool:
        """Whether the scheme gives a grade at all; some only publish the votes."""
        return any(outcome.grade for outcome in self.outcomes)


@dataclass(frozen=True, slots=True)
class Announcement:
    """`lines`: the paragraphs of the chair's script. `results`: those of them that give one deputy's votes."""

    lines: list[str]
    results: list[str]
    pages: list[ResultPage]
    shown: int  # 0: the wall shows no result yet

    @property
    def line_on_wall(self) -> str:
        """The line of the deputy whose result stands on the wall; empty when it is none or all."""
        return self.results[self.page.number - 1] if self.page and self.page.one else ""

    @property
    def page(self) -> ResultPage | None:
        return self.pages[self.shown - 1] if self.shown else None


def announcement_of(meeting: Meeting) -> Announcement | None:
    """None until there is a certified count that may be announced in the hall."""
    outcomes = to_announce(meeting)
    if not outcomes:
        return None
    pages = pages_of(outcomes)
    script = script_with_count(meeting, ballots_of(meeting, outcomes), outcomes)
    script = with_aftermath(script, meeting)  # its round explains the scores
    with in_chinese():
        lines, words = announcement(script), script.round.words
    each = [results(words, [row], title=words.title) for row in script.outcomes]
    return Announcement(lines, each, pages, shown=min(meeting.wall_page, len(pages)))


def pages_of(outcomes: list[Outcome]) -> list[ResultPage]:
    """Deputy by deputy in the order of the agenda, then all together, best first if there are ranks."""
    count = len(outcomes)
    each = [ResultPage(one.name, number, count, [one], one=True) for number, one in enumerate(outcomes, start=1)]
    ranked = sorted(outcomes, key=lambda outcome: by_rank(outcome.standing) if outcome.standing else ())
    tables = [
        ResultPage(_("All results"), start + 1, count, ranked[start : start + A_TABLE], one=False)
        for start in range(0, count, A_TABLE)
    ]
    return [*each, *tables]


def ballots_of(meeting: Meeting, outcomes: list[Outcome]) -> Ballots:
    """As the scrutineers have signed them; in practice as many as were cast on trial."""
    poll = poll_of(meeting)
    if poll is None or meeting.practice:
        done = meeting.steps_done.filter(step=steps.CLOSE_VOTE, undone_at=None).last()
        tried = int(done.facts.get("trial_cast", 0)) if done else 0
        cast = tried if outcomes[0].standing else sum(part.count for part in outcomes[0].bar)
        return Ballots(cast, cast, cast, 0)
    if joint := joint_ballots(meeting):
        return joint
    total = certified_tally(poll).total
    return Ballots(total.issued, total.returned, total.valid, total.invalid)


def joint_ballots(meeting: Meeting) -> Ballots | None:
    """Of all halls or groups together; None if there is only one."""
    whole = joint_boxes(meeting)
    return Ballots(whole.issued, whole.returned, whole.valid, whole.invalid) if isinstance(whole, WholeCount) else None
