"""The data of a signed tally sheet, and its validation. The form and the actions use the same checks."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time

from django.utils import timezone
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import event_day_error
from evaluation.cycle.meeting.models import Details
from evaluation.cycle.meeting.recorded import totals_rules
from evaluation.cycle.meeting.requirements.quorum import has_halls, statutory_quorum
from evaluation.cycle.meeting.requirements.rating_order import out_of_order
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.tally.cells import Cells
from voting.count import counting, totals
from voting.count.totals import SheetTotals, TotalsRules, check_totals

FIRST_CELL = "0"  # an error in a row's sum is shown in the row's first cell


@dataclass(frozen=True, slots=True)
class RatedDeputy:
    """The deputy of one row of the tally sheet. `delivery` is one of `plan.states.Delivery`."""

    assessment: Assessment
    delivery: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SignedSheet(Details):
    """Everything that is entered from a signed tally sheet.

    `deputies` are in the same order as the rows of `totals`. `notified_on` is None until all deputies have been told.
    """

    title: str
    held_on: date
    held_at: time | None = None
    place: str
    deputies: tuple[RatedDeputy, ...]
    totals: SheetTotals
    unrated: tuple[Assessment, ...] = ()  # they reported in writing, and the plan has no vote on such reports
    electorate: int = 0  # registered voters, where the plan asks for a share of them to be present
    scrutineers: tuple[str, ...]
    tellers: tuple[str, ...] = ()
    chief: str = ""
    announced_at_meeting: bool = False
    notified_on: date | None = None
    scans: tuple[ScannedFile, ...] = ()
    times_typed: int = 0  # see `RecordedTally.times_typed`
    # If a correction shows that the vote fell short of the rules: why the scrutineers let the results stand.
    decision: str = field(default="", compare=False)
    decided_grade: str = ""  # the grade that they chose, if the correction leaves a tie
    # the IDs of absent guests; None if the form did not ask
    guests_away: tuple[int, ...] | None = field(default=None, compare=False)

    @property
    def starts_at(self) -> datetime:
        """Return when the meeting began. Midnight means that the time is unknown: see `recorded.hour_is_known`."""
        return timezone.make_aware(datetime.combine(self.held_on, self.held_at or time.min))


@dataclass(frozen=True, slots=True)
class Mistake:
    """An error on a tally sheet. `field` is "" for the sheet as a whole; with `deputy`, it is a cell of that row."""

    field: str
    message: str
    deputy: Assessment | None = None


CELL_AND_REASON = {
    counting.PRESENT_OVER_DUE: (
        "present",
        _("More people are present (%(left)s) than expected (%(right)s). Count only those who may vote."),
    ),
    totals.NO_QUORUM: (
        "present",
        _(
            "The law requires at least %(right)s people present, not %(left)s. If the sheet says so too, the vote "
            "does not count and the meeting must be held again."
        ),
    ),
    counting.ISSUED_OVER_PRESENT: (
        "issued",
        _(
            "More ballots were issued (%(left)s) than people present (%(right)s). If the sheet says so too, ask the "
            "scrutineers to check the attendance list. Otherwise the vote must be held again."
        ),
    ),
    counting.RETURNED_OVER_ISSUED: (
        "returned",
        _(
            "More ballots were returned (%(left)s) than issued (%(right)s). If the sheet says so too, the vote is "
            "void and must be held again."
        ),
    ),
    counting.TOO_FEW: (
        "returned",
        _(
            "A secret vote needs at least %(right)s ballots, not %(left)s. If the sheet says so too, the vote must "
            "be held again with more voters."
        ),
    ),
    totals.INVALID_OVER_RETURNED: (
        "invalid",
        _("More ballots are invalid (%(left)s) than were returned (%(right)s). Check both figures on the sheet."),
    ),
    counting.ROWS_DO_NOT_ADD_UP: (
        FIRST_CELL,
        _(
            "This row adds up to %(left)s, but %(right)s ballots were returned. If the sheet says so too, the "
            "tellers must count this row again in front of the scrutineers and sign the correction."
        ),
    ),
    totals.VOID_BALLOTS_NOT_IN_ROW: (
        "invalid",
        _("A wholly invalid ballot is invalid in every row. Enter at least %(right)s here, not %(left)s."),
    ),
    totals.INVALID_ROW_ON_VALID_BALLOT: (
        "invalid",
        _(
            "Under the plan an invalid row makes the whole ballot invalid, so this must be %(right)s, not %(left)s. "
            "If the sheet says so too, the tellers must count again by that rule."
        ),
    ),
    totals.WRONG_SHAPE: ("", _("These figures do not fit the ballot: there are %(left)s instead of %(right)s.")),
    counting.TOO_MANY_CHOICES: (
        "returned",
        _(
            "The votes in favour add up to %(left)s, but the valid ballots can hold only %(right)s. A ballot with too "
            "many is invalid: the tellers must count again."
        ),
    ),
    totals.POINTS_OVER_MAXIMUM: (
        FIRST_CELL,
        _("This row has %(left)s points where at most %(right)s are possible. Check it on the sheet."),
    ),
    totals.DROPPED_MISCOUNTED: ("highest", _("Enter %(right)s highest and %(right)s lowest totals, not %(left)s.")),
    totals.DROPPED_IMPOSSIBLE: (
        "highest",
        _("These highest and lowest totals do not fit the row's %(left)s points. Check them on the sheet."),
    ),
}


def mistakes_in(sheet: SignedSheet, plan: Plan, rules: Rules | None = None) -> list[Mistake]:
    """Return all errors that prevent recording the tally sheet. Pass `rules` if the meeting has its own."""
    rules = rules or rules_of(plan)
    return [*_in_days(sheet, plan), *_in_names(sheet, rules), *_in_figures(sheet, plan, rules)]


def refusing_rules(plan: Plan, rules: Rules, title: str) -> TotalsRules:
    """Return the rules whose breach refuses a tally: arithmetic, secrecy and the legal quorum.

    The office's own attendance rule is left out, so a turnout below it can still be recorded.
    """
    quorum = None if has_halls(rules) else statutory_quorum(plan, rules, title)
    return replace(totals_rules(rules), quorum=quorum, fewest_present=0)


def _in_days(sheet: SignedSheet, plan: Plan) -> Iterator[Mistake]:
    first_year = min(plan.year, timezone.localdate(plan.published_at).year) if plan.published_at else plan.year
    if error := event_day_error(sheet.held_on):
        yield Mistake("held_on", error)
    elif sheet.held_on.year < first_year:
        yield Mistake("held_on", gettext("This day is before the plan's year, %d. Check the year.") % plan.year)
    elif reason := out_of_order(plan, (deputy.assessment for deputy in sheet.deputies), sheet.held_on):
        yield Mistake("held_on", reason)
    if sheet.announced_at_meeting:
        if sheet.notified_on != sheet.held_on:
            yield Mistake("notified_on", gettext("This is not the day of the meeting. Clear it, or choose “Later”."))
    elif error := event_day_error(sheet.notified_on):
        yield Mistake("notified_on", error)
    elif sheet.notified_on and sheet.notified_on < sheet.held_on:
        yield Mistake("notified_on", gettext("This day is before the meeting."))


def _in_names(sheet: SignedSheet, rules: Rules) -> Iterator[Mistake]:
    if not sheet.scrutineers:
        yield Mistake("scrutineers", gettext("Enter who signed the sheet as scrutineer."))
    lines = len({deputy.assessment.pk for deputy in sheet.deputies}) * len(Cells(rules).line_names)
    if lines != len(sheet.totals.scores or sheet.totals.rows) or not sheet.deputies:
        yield Mistake("", gettext("Enter one row of votes for each deputy who was rated."))


def _in_figures(sheet: SignedSheet, plan: Plan, of_meeting: Rules) -> Iterator[Mistake]:
    rules, figures = refusing_rules(plan, of_meeting, sheet.title), sheet.totals
    if of_meeting.voters_share and not sheet.electorate:
        yield Mistake("electorate", gettext("The plan asks for a share of the registered voters. Enter their number."))
    cells = [number for row in figures.rows for number in (*row.grades, row.blank, row.invalid)]
    cells += [number for row in figures.scores for number in (*row.sums, *row.lowest, row.abstain, row.invalid)]
    if min([figures.invalid, *cells]) < 0 or any(len(row.grades) != len(rules.grades) for row in figures.rows):
        yield Mistake("", gettext("Enter a number of 0 or more for each of the plan's grades."))
        return
    lines = [(deputy.assessment, key) for deputy in sheet.deputies for key in Cells(of_meeting).keys("")]
    for broken in check_totals(figures, rules):
        cell, message = cell_and_message(broken)
        if broken.rule == counting.TOO_FEW and of_meeting.voter_groups:
            message += gettext(" For a further hall or group, the main meeting's page can record a decision instead.")
        deputy, key = dict(enumerate(lines, start=1)).get(broken.question, (None, ""))
        yield Mistake(f"{key}-{cell}".removeprefix("-"), message, deputy)


def cell_and_message(broken: counting.Discrepancy) -> tuple[str, str]:
    """Return the cell in which to show a broken rule, and the message that says what to do about it."""
    cell, message = CELL_AND_REASON[broken.rule]
    return cell, message % {"left": broken.left, "right": broken.right}
