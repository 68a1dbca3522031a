"""What a congress did itself in a year, by its plans and its single meetings."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from django.db.models import F, Q, QuerySet

from documents.statements.problems import ProblemCounts, total_of
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Congress, Membership, PriorReport
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.cycle.archive.papers.year_results import ballots_in_all, meetings_with
from evaluation.cycle.archive.queries import off_the_ballot
from evaluation.cycle.meeting.models import AgendaItem, Attendee, Meeting, StepDone
from evaluation.cycle.meeting.proceedings.course import silent_at
from evaluation.cycle.meeting.states import Presence
from evaluation.cycle.plan.models import SECOND_REPORTS, Assessment, Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import IN_FORCE, Delivery, Stage, SubjectKind
from evaluation.cycle.rectification.problems.account import Account, counts_of
from evaluation.cycle.rectification.problems.courses import latest_of
from evaluation.cycle.rectification.problems.public import accounts_and_public_counts
from evaluation.cycle.rectification.problems.sums import number_referred
from evaluation.cycle.rectification.states import ItemSource
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import public_results
from evaluation.cycle.result.raised.gathering import everything_raised
from evaluation.outcomes.figures.county.disclosure import Results, with_results
from evaluation.outcomes.figures.county.seats import Roster, Seat, level_figures, roster_of
from evaluation.outcomes.figures.county.stated import STATE_FIGURES, as_stated, figures_stated
from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    LevelFigures,
    NamedResult,
    Scale,
    without_result,
)

_VOTERS = {"voters", "public"}  # values of the rule `evaluators`


@dataclass(frozen=True, slots=True)
class OwnYear:
    """`figures` say who reported, and hold no results. Those leave the office only through `disclosure`."""

    figures: Contents
    results: Results
    recorded: Contents | None = None  # `figures` without what the office has stated
    stated: Mapping[str, int] = field(default_factory=dict)
    roster: Roster = field(default_factory=Roster)
    reporters: Mapping[Seat, NamedResult] = field(default_factory=dict)  # of the roster, with their results
    plans: Sequence[Plan] = ()  # under which it rated somebody
    solved_later: int = 0  # of the solved problems in `figures`: those that the year's report calls carried over
    public_matters: int = 0  # of the problems raised in `figures`

    @property
    def in_full(self) -> Contents:
        """For the office itself."""
        results = (*self.results.public, *self.results.private)
        return replace(self.figures, named=with_results(self.figures.named, results))

    @property
    def with_two_seats(self) -> int:
        """How many deputies have a seat at several of the levels whose deputies are counted from the roster."""
        levels = {row.level for row in self.figures.levels if f"{row.level}_deputies" not in self.stated}
        seats = Counter(deputy for deputy, level in {*self.roster.seats.values()} if level in levels)
        return sum(count > 1 for count in seats.values())

    @property
    def is_empty(self) -> bool:
        return not (self.results.public or self.results.private or any(row.reported for row in self.figures.levels))


def plans_of_year(congress: Congress, year: int) -> QuerySet[Plan]:
    """About deputies. A single meeting counts even if it was not joined to a year. A second report does not."""
    plans = Plan.objects.filter(congress=congress, year=year, subjects=SubjectKind.DEPUTY, state__in=IN_FORCE)
    return plans.exclude(SECOND_REPORTS)


def own_year(
    congress: Congress, year: int, levels_below: Collection[str] = (), reader: Membership | None = None
) -> OwnYear:
    """Gather the year. `levels_below`: those that lower offices hear too, whose term is counted in the sum.

    `reader`: gets none of the year's imported results if their own is among them.
    """
    plans = list(plans_of_year(congress, year))
    results = Result.objects.filter(assessment__plan__in=plans)
    rows = results.select_related("assessment__mandate__deputy", "assessment__mandate__constituency")
    rated = list(rows.prefetch_related("grades").order_by("pk"))
    meetings = meetings_with(results) if rated else []
    days = _days(meetings)
    reporting = _who_reported(rated, meetings)
    roster = roster_of(congress, year)
    listed = {_person(about): _reporter_row(congress.name, about, days.get(about.pk)) for about in reporting}
    imported = _imported(congress, year, levels_below, reader)
    imported = {seat: row for seat, row in imported.items() if seat not in listed}
    recorded = Contents(
        congress.name,
        year,
        meetings=len(meetings),
        voters=_voters(plans, rated),
        levels=level_figures(roster, plans, reporting, levels_below, imported),
        named=(*listed.values(), *map(without_result, imported.values())),
    )
    accounts, matters = accounts_and_public_counts([plan.pk for plan in plans])
    recorded, later = _with_problems(recorded, plans, rated, list(accounts.values()), matters)
    if imported:  # a list of reports does not say at how many meetings they were heard
        recorded = replace(recorded, meetings=None, voters=None)
    elif _met_off_the_record(plans, rated):
        levels = tuple(LevelFigures(row.level, row.deputies) for row in recorded.levels)
        recorded = replace(recorded, meetings=None, voters=None, levels=levels)

    published = set(results.filter(public_results()).values_list("pk", flat=True)) if rated else set()
    public: list[NamedResult] = []
    private = [row for row in imported.values() if row.votes or row.grade]
    for result in latest_results(rated):
        row = listed[_person(result.assessment)] = result_row(congress.name, result, days.get(result.assessment_id))
        (public if result.pk in published else private).append(row)
    seats = [(about.mandate.deputy_id, about.mandate.level) for about in reporting if about.mandate]
    stated, reporters = figures_stated(congress, year), {seat: listed[seat] for seat in seats} | imported
    rating = [plan for plan in plans if any(result.assessment.plan_id == plan.pk for result in rated)]
    figures = as_stated(recorded, stated)
    later = 0 if "problems_solved" in stated else later
    among = 0 if "problems_raised" in stated else matters.raised
    return OwnYear(figures, Results(public, private), recorded, stated, roster, reporters, rating, later, among)


def has_result_since_stated(congress: Congress, year: int, stated: Mapping[str, int]) -> bool:
    """Tell whether a result was recorded after the figures were last saved, so that they may leave it out."""
    if all(key.endswith("_deputies") for key in stated):  # no result changes these
        return False
    saves = AuditEvent.objects.filter(congress=congress, action=STATE_FIGURES.name, facts__year=year)
    saved_at = saves.values_list("at", flat=True).last()  # None once that part of the log is archived
    results = Result.objects.filter(assessment__plan__in=plans_of_year(congress, year))
    return (results.filter(made_at__gt=saved_at) if saved_at else results).exists()


def _imported(
    congress: Congress, year: int, below: Collection[str], reader: Membership | None
) -> dict[Seat, NamedResult]:
    """Return the year's reports from the roster and the list of earlier reports, but for those of lower offices."""
    reports = PriorReport.objects.filter(mandate__deputy__congress=congress, year=year)
    reports = reports.exclude(mandate__level__in=below).select_related("mandate__deputy", "mandate__constituency")
    rows = {
        (report.mandate.deputy_id, report.mandate.level): _imported_row(congress.name, report)
        for report in reports.order_by(F("day").asc(nulls_first=True), "pk")  # the last of a year counts
    }
    rated = {deputy for (deputy, _level), row in rows.items() if row.votes or row.grade}
    if reader and rated and not rated.isdisjoint(deputies_behind(reader.user)):
        return {seat: without_result(row) for seat, row in rows.items()}
    scale = max((row.scale for row in rows.values()), key=len, default=())
    return {seat: _on_scale(row, scale) for seat, row in rows.items()}


def _on_scale(row: NamedResult, scale: Scale) -> NamedResult:
    """Give a row the grades whose cells the list left empty beside its other votes."""
    votes = dict(row.votes)
    if not votes or votes.keys() - scale:
        return row
    return replace(row, votes=tuple((grade, votes.get(grade, 0)) for grade in scale))


def _imported_row(office: str, report: PriorReport) -> NamedResult:
    mandate, counts = report.mandate, dict(report.votes)
    abstained, _invalid = counts.pop("弃权", None), counts.pop("无效", None)
    row = NamedResult(office, mandate.deputy.name, mandate.level, str(mandate.constituency or ""), day=report.day)
    if not (counts or report.grade):
        return row
    return replace(row, voters=report.voters, votes=tuple(counts.items()), abstained=abstained, grade=report.grade)


def latest_results(rated: Iterable[Result]) -> list[Result]:
    """Keep the last result of each person: somebody who reported twice in the year counts once."""
    return list({_person(result.assessment): result for result in rated}.values())


def _person(about: Assessment) -> Seat | tuple[str, str]:
    return (about.mandate.deputy_id, about.mandate.level) if about.mandate else (about.name, about.post)


def _who_reported(rated: Sequence[Result], meetings: Sequence[Meeting]) -> list[Assessment]:
    """Return each person once: who was rated and did report, or reported in writing and was not on the ballot."""
    unrated = off_the_ballot().filter(plan__in={result.assessment.plan_id for result in rated})
    listed = list(unrated.select_related("mandate__deputy", "mandate__constituency").order_by("pk"))
    listed += [result.assessment for result in rated]
    silent = _silent(meetings)
    reported = [about for about in listed if (about.plan_id, about.subject.name) not in silent]
    return list({_person(about): about for about in reported}.values())


def _voters(plans: Sequence[Plan], rated: Sequence[Result]) -> int | None:
    """Count the attendances of voters. The figure is unknown where they evaluated together with other people."""
    rules = {plan.pk: rules_of(plan) for plan in plans}
    by_voters = {pk for pk, own in rules.items() if own.evaluators in _VOTERS}
    if any("选民" in rules[pk].voters_name for pk in {result.assessment.plan_id for result in rated} - by_voters):
        return None
    return ballots_in_all([result for result in rated if result.assessment.plan_id in by_voters])["present"]


def _met_off_the_record(plans: Sequence[Plan], rated: Sequence[Result]) -> bool:
    """Tell whether the year may have had meetings of which nothing is on record."""
    on_record = {result.assessment.plan_id for result in rated}
    return not plans or any(Stage.MEETING in plan.on_paper and plan.pk not in on_record for plan in plans)


def _silent(meetings: Sequence[Meeting]) -> set[tuple[int, str]]:
    """Plan and name of those who were rated without having reported. Only meetings with a mishap are read."""
    steps = StepDone.objects.filter(meeting__in=meetings)
    away = Attendee.objects.filter(meeting__in=meetings, signed_in_at=None).exclude(assessment=None, deputy=None)
    absent = away.filter(Q(presence=Presence.LEAVE) | Q(meeting__in=steps.values("meeting")))
    doubtful = {*steps.filter(facts__has_key="skipped").values_list("meeting", flat=True)}
    doubtful |= {*absent.values_list("meeting", flat=True)}
    return {(meeting.plan_id, name) for meeting in meetings if meeting.pk in doubtful for name in silent_at(meeting)}


def _days(meetings: Sequence[Meeting]) -> dict[int, date | None]:
    items = AgendaItem.objects.filter(meeting__in=meetings).order_by("meeting__starts_at")
    return {about: day_of(starts_at) for about, starts_at in items.values_list("assessment", "meeting__starts_at")}


def _reporter_row(office: str, about: Assessment, day: date | None) -> NamedResult:
    """Say who reported. The name lacks the label that tells namesakes apart, which may be an employer."""
    constituency = about.mandate.constituency if about.mandate else None
    return NamedResult(
        office=office,
        name=about.subject.plain_name,
        level=about.mandate.level if about.mandate else "",
        constituency=constituency.name if constituency else "",
        delivery=WRITTEN if about.delivery == Delivery.WRITTEN else ORAL,
        day=day,
    )


def result_row(office: str, result: Result, day: date | None = None) -> NamedResult:
    """Return a stored result as a row of a return."""
    votes = tuple((cell.grade, cell.count) for cell in result.grades.all())
    abstained = result.abstained if votes else None
    row = _reporter_row(office, result.assessment, day)
    return replace(row, voters=result.present, votes=votes, abstained=abstained, grade=result.grade)


def _with_problems(
    figures: Contents, plans: Sequence[Plan], rated: Sequence[Result], listed: Sequence[Account], matters: ProblemCounts
) -> tuple[Contents, int]:
    """A plan without rectification does not know that none was raised, nor what was solved.

    Nor does an office that collected opinions or rectified on paper, or entered nothing but a tally. A problem counts
    in the year in which it was raised, in the state that it has come to since. So do referred problems and the
    public `matters`. Also returns how many were solved after they were carried over.
    """
    subjects = Assessment.objects.filter(plan__in=plans)
    own = latest_of([item for account in listed for item in account.items if item.source != ItemSource.LAST_YEAR])
    accounts = [replace(each, items=[own[item.pk] for item in each.items if item.pk in own]) for each in listed]
    of_subjects = counts_of(accounts, number_referred(subjects))
    counts = total_of((of_subjects, matters))
    on_paper = {stage for plan in plans for stage in plan.on_paper}
    rectifying = [rules for rules in map(rules_of, plans) if Stage.RECTIFICATION in rules.stages]
    knows_raised = bool(counts.raised or (rectifying and not on_paper & {Stage.OPINIONS, Stage.RECTIFICATION}))
    if knows_raised and not counts.raised and any(result.tally_id for result in rated):
        knows_raised = any(everything_raised([result.assessment_id for result in rated]).values())
    knows_solved = knows_raised and Stage.RECTIFICATION not in on_paper and bool(rectifying)
    knows_solved |= bool(matters.raised) and not of_subjects.raised  # matters are followed under every scheme
    knows_solved &= not any(item.is_open and item.is_unconfirmed for account in accounts for item in account.items)
    figures = replace(
        figures,
        problems_raised=counts.raised if knows_raised else None,
        problems_solved=counts.solved if counts.solved or knows_solved else None,
    )
    return figures, Account([item for pk, item in own.items() if item.pk != pk]).counts.solved
