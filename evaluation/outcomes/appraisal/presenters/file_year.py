"""One year of a deputy's term, and the words in which the duty file and the term's table tell it."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from documents.speaking import term_in_words
from evaluation.base.core.wording import join_clauses, join_words, labelled
from evaluation.base.roster.models import PriorReport
from evaluation.base.roster.seats.reported import ABSTAINED, INVALID, Origin, Report
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.result.held_reports import result_of
from evaluation.cycle.result.models import StepRecord
from evaluation.cycle.result.second_report.wording import as_second_report
from evaluation.outcomes.appraisal.rules import NOT_APPRAISED
from evaluation.work.duty.kinds import Part
from evaluation.work.suggestion.states import OVER
from evaluation.work.suggestion.states import State as SuggestionState

_BEFORE_THE_CONGRESS = {SuggestionState.REGISTERED, SuggestionState.ON_AGENDA, SuggestionState.STUDIED}  # a motion's
TITLES_SHOWN = 3


@dataclass(frozen=True, slots=True)
class Summary:
    """A summary of one aspect of a year. `mark` is a CSS class for `span.state`."""

    words: str
    state: str = ""
    mark: str = ""


@dataclass(slots=True)
class FileYear:
    year: int
    is_now: bool
    invited: int = 0
    came: int = 0
    excused: int = 0
    points: str = ""
    band: str = ""
    reports: list[Report] = field(default_factory=list)  # the earliest first
    is_known: bool = False  # a plan of the year has the deputy, or left them out
    rectifies: bool = False  # the plan under which the deputy reported follows up problems
    has_steps: bool = False  # something is recorded about the deputy on a step of the office's own
    items: list[Item] = field(default_factory=list)
    proposals: list[str] = field(default_factory=list)
    honours: list[str] = field(default_factory=list)
    work: list[str] = field(default_factory=list)  # other duty records, counted by kind
    submitted: list[tuple[str, str]] = field(default_factory=list)  # title and state of those not accepted yet
    followed: int = 0  # suggestions whose handling is on record
    solved: int = 0
    other_term: int = 0  # the number of the term in which the deputy reported that year, if not this one
    unsolved: set[str] = field(default_factory=set)  # the states of the followed suggestions that are not solved
    imported_problems: list[PriorReport] = field(default_factory=list)
    participation: str = ""  # in the year's plan, of somebody who has not reported
    appraisal_code: str = ""  # of the band
    handled: dict[str, str] = field(default_factory=dict)  # title of a suggestion → what became of it
    is_over: bool = False  # the year or the mandate
    honour: str = ""  # from the year's list of outstanding deputies
    inherited: list[tuple[int, str, str]] = field(default_factory=list)  # open in the lists of other terms: `problems`
    raised_in: dict[str, int] = field(default_factory=dict)  # by the code of an item that was carried into this year
    untitled_proposals: int = 0  # one title can stand for several
    untitled_honours: int = 0
    co_signed: set[int] = field(default_factory=set)  # places in `proposals`
    put_off: int = 0  # critical opinions that wait for the deputy's report
    has_other_seat: bool = False  # at another level in this term: one report counts for both
    steps: list[StepRecord] = field(default_factory=list)  # what is recorded for the deputy on the office's own steps

    @property
    def proposal_count(self) -> int:
        return len(self.proposals) + self.untitled_proposals

    @property
    def is_blank(self) -> bool:
        done = self.invited, self.work, self.proposals, self.submitted, self.followed, self.honours, self.honour
        return not any((*done, self.outcome, self.points, self.band, self.problems))

    @property
    def attended(self) -> str:
        if not self.invited:
            return _("No invitations") if self.work else _("No activities recorded")
        words = _("Invitations: %(invited)s, attended: %(present)s")
        leave = _(", excused from %(count)s") % {"count": self.excused} if self.excused else ""
        return words % {"invited": self.invited, "present": self.came} + leave

    @property
    def evaluation(self) -> Summary:
        summary = self._evaluation
        return replace(summary, words=f"{summary.words} · {self.seat_note}") if self.seat_note else summary

    @property
    def seat_note(self) -> str:
        """Return why the year's report is told here, if it may have been given in another seat."""
        if self.other_term:
            return _("In term %(number)s") % {"number": term_in_words(self.other_term)}
        return _("Counts for each of the deputy's seats") if self.has_other_seat and self.reports else ""

    @property
    def _evaluation(self) -> Summary:
        if any(told := [_report_in_words(report) for report in self.reports]):
            return Summary(join_clauses(filter(None, told)), self.outcome, "ok")
        if self.participation == Participation.ACTIVE and not (self.reports or self.is_over):
            return Summary(_("Reporting this year"), pgettext("duty file", "In progress"), "wait")
        said = self.outcome or (_("Not on that year's list") if self.is_known else _("Nothing on record"))
        return Summary(" · ".join(filter(None, (said, put_off_in_words(self.put_off)))))

    @property
    def grade(self) -> str:
        """Return the grades of the year's reports; empty if none has one that the reader may see."""
        return self.outcome if any(map(grade_of, self.reports)) else ""

    @property
    def outcome(self) -> str:
        """Return the year's report in a word: its grade, or what became of it. Empty if none was made or planned."""
        if self.reports:
            return join_words(map(outcome_in_words, self.reports))
        if self.participation == Participation.DEFERRED:
            return pgettext("duty file", "Deferred")
        if self.participation not in {Participation.ACTIVE, Participation.WITHDRAWN}:
            return ""
        is_awaited = self.participation == Participation.ACTIVE and not self.is_over
        return _("Scheduled, not reported yet") if is_awaited else _("Scheduled, with no report on record")

    @property
    def band_in_words(self) -> str:
        """Return the band so that it is not taken for the report's grade beside it."""
        is_bare = self.band not in {"", NOT_APPRAISED} and not any(character.isdecimal() for character in self.band)
        return self.with_honour(_("Appraisal: %(band)s") % {"band": self.band} if is_bare else self.band)

    def with_honour(self, band: str) -> str:
        return join_words(filter(None, [band, self.honour]))

    @property
    def open_problems(self) -> list[tuple[str, str]]:
        """Return each problem that is still open, with the code of its item; an imported one has none."""
        earlier = [(prior.problem, "") for prior in self.imported_problems if prior.has_open_problem]
        return [*earlier, *((outstanding_problem(item), item.code) for item in self.items if item.is_outstanding)]

    @property
    def problems(self) -> list[tuple[int, str, str]]:
        """Return year, words and item code of the open problems, those that came from earlier terms first."""
        own = ((self.raised_in.get(code, self.year), problem, code) for problem, code in self.open_problems)
        return [*sorted(self.inherited), *own]

    @property
    def rectification(self) -> Summary:
        """Speaks of the listed items alone: more may have been raised, which is not for this file."""
        if still_open := self.problems:
            words = join_clauses(
                problem.rstrip("。") if year == self.year else dated_problem(problem, year)
                for year, problem, _code in still_open
            )
            return Summary(words, _("%(count)s still open") % {"count": len(still_open)}, "wait")
        if self.imported_problems and not self.items:
            return _settled(self.imported_problems)
        if not self.items:
            return Summary("—")
        words = self.items[0].problem
        if any(item.is_disputed for item in self.items):
            return Summary(words, _("Disputed"), "wait")
        ends = {
            ItemState.CLOSED: _("Items completed: %(count)s"),
            ItemState.CARRIED_OVER: _("Items carried over: %(count)s"),
            ItemState.ENDED: _("Items discontinued: %(count)s"),
        }
        counts = Counter(item.state for item in self.items)
        said = join_words(end % {"count": counts[state]} for state, end in ends.items() if counts[state])
        return Summary(words, said, "ok" if counts.keys() == {ItemState.CLOSED} else "")

    @property
    def handling(self) -> Summary:
        """Progress on the year's suggestions."""
        if not self.followed:
            return Summary("")
        if self.solved == self.followed:
            return Summary("", _("All achieved"), "ok")
        words = ngettext("%(count)s achieved", "%(count)s achieved", self.solved) % {"count": self.solved}
        if not self.solved and len(self.unsolved) == 1 and self.unsolved <= _BEFORE_THE_CONGRESS:
            return Summary("", str(SuggestionState(min(self.unsolved)).label), "wait")
        if not self.unsolved or not self.unsolved <= {*OVER}:
            return Summary("", words if self.solved else str(SuggestionState.HANDLING.label), "wait")
        ended = SuggestionState(min(self.unsolved)) if len(self.unsolved) == 1 else SuggestionState.CLOSED
        return Summary("", words if self.solved else str(ended.label))

    @property
    def proposals_shown(self) -> list[str]:
        return self.proposals_in_words[:TITLES_SHOWN]

    @property
    def proposals_in_words(self) -> list[str]:
        """Return the titles, each with what became of it where that is on record."""
        told = []
        for place, title in enumerate(self.proposals):
            part = str(Part.CO_SIGNER.label) if place in self.co_signed else ""
            notes = join_clauses(filter(None, (part, self.handled.get(title))))
            told.append(_("%(title)s (%(state)s)") % {"title": title, "state": notes} if notes else title)
        return told


def _settled(problems: Sequence[PriorReport]) -> Summary:
    """Return how the imported problems of a year ended."""
    dropped = sum(prior.has_dropped_problem for prior in problems)
    ends = {_("Items completed: %(count)s"): len(problems) - dropped, _("Items discontinued: %(count)s"): dropped}
    said = join_words(end % {"count": count} for end, count in ends.items() if count)
    return Summary(join_clauses(prior.problem for prior in problems), said, "" if dropped else "ok")


def grade_of(report: Report) -> str:
    return report.outcome.grade if report.outcome else ""


def votes_of(report: Report) -> list[tuple[str, int]]:
    """Return the votes that the reader may see. Those of a file include its abstentions and invalid votes."""
    outcome = report.outcome
    if outcome is None:
        return []
    others = () if report.origin == Origin.HELD else ((ABSTAINED, outcome.abstained), (INVALID, outcome.invalid))
    return [*outcome.votes, *((heading, count) for heading, count in others if count)]


def votes_without_grade(report: Report) -> list[str]:
    """Return the votes in words, grade by grade, of a report that has no overall grade to tell it by."""
    if grade_of(report):
        return []
    return [_votes_in_words([(grade, count)]) for grade, count in votes_of(report) if count]


def outcome_in_words(report: Report) -> str:
    """Return a report's grade, or that it was made. A second report is marked as such."""
    words = grade_of(report) or _("Reported that year")
    return as_second_report(words) if report.is_second else words


def _report_in_words(report: Report) -> str:
    """Return the day and the votes of a report, and where they come from, as far as the reader may see them."""
    day, votes = date_format(report.day) if report.day and report.outcome else "", _votes_in_words(votes_of(report))
    if result := result_of(report):
        valid = ngettext("%(count)s valid ballot", "%(count)s valid ballots", result.valid) % {"count": result.valid}
        facts = [day, valid, votes, result.tally.way if result.tally else ""]
    elif report.office:
        facts = [_("Reported by %(office)s") % {"office": report.office}, day, votes]
    elif report.is_listed:
        count = report.outcome.voters if report.outcome else None
        voters = _("Voters: %(count)s") % {"count": count} if count else ""
        facts = [day, voters, votes, _("Imported from the office's list")]
    else:
        facts = []
    words = " · ".join(filter(None, facts))
    return as_second_report(words) if words and report.is_second else words


def outstanding_problem(item: Item) -> str:
    """Return its words, and why it counts as open if it was signed off."""
    return item.problem if item.is_open else labelled(item.problem.rstrip("。"), _("A voter says it is not resolved"))


def dated_problem(problem: str, year: int) -> str:
    return _("%(problem)s (%(year)s)") % {"problem": problem.rstrip("。"), "year": year}


def _votes_in_words(votes: Iterable[tuple[str, int]]) -> str:
    return join_words(_("%(grade)s: votes %(count)s") % {"grade": grade, "count": count} for grade, count in votes)


def put_off_in_words(count: int) -> str:
    return _("Opinions left open for want of a report: %(count)s") % {"count": count} if count else ""
