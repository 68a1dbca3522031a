"""What a congress did itself in a year, by its plans and its single meetings."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.db.models import Q, QuerySet

from evaluation.archive.papers.year_results import ballots_in_all, meetings_with
from evaluation.archive.queries import off_the_ballot
from evaluation.figures.county.disclosure import Results
from evaluation.figures.models import ReturnedDeputy
from evaluation.figures.returns.contents import ORAL, WRITTEN, Contents, LevelFigures, NamedResult
from evaluation.meeting.models import AgendaItem, Attendee, Meeting, StepDone
from evaluation.meeting.proceedings.course import silent_at
from evaluation.meeting.states import Presence
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.papers.days import day_of
from evaluation.plan.queries import rules_of
from evaluation.plan.selection.proposal import heard_in_rounds
from evaluation.plan.states import IN_FORCE, Delivery, Stage, SubjectKind
from evaluation.rectification.problems.account import accounts_of, counts_of
from evaluation.result.models import Result
from evaluation.result.queries import public_results
from evaluation.roster.models import Congress, Mandate, PriorReport
from evaluation.roster.seats.terms import counted_in
from evaluation.roster.states import Level

_Seat = tuple[int, str]  # a deputy's key and a level: the same in both terms of a year in which they change


@dataclass(frozen=True, slots=True)
class OwnYear:
    """`figures` hold no results. They leave the office only through `disclosure.disclosed`."""

    figures: Contents
    results: Results

    @property
    def in_full(self) -> Contents:
        """For the office itself."""
        return replace(self.figures, named=(*self.results.public, *self.results.private))

    @property
    def is_empty(self) -> bool:
        return not (self.results.public or self.results.private or any(row.reported for row in self.figures.levels))


def plans_of_year(congress: Congress, year: int) -> QuerySet[Plan]:
    """About deputies. A single meeting counts whether or not it was joined to a year's plan."""
    return Plan.objects.filter(congress=congress, year=year, subjects=SubjectKind.DEPUTY, state__in=IN_FORCE)


def own_year(congress: Congress, year: int, below: Sequence[LevelFigures] = ()) -> OwnYear:
    """`below`: the deputies that lower offices have stated, whom these figures then leave out."""
    plans = list(plans_of_year(congress, year))
    results = Result.objects.filter(assessment__plan__in=plans)
    rows = results.select_related("assessment__mandate__deputy", "assessment__mandate__constituency")
    rated, meetings = list(rows.prefetch_related("grades").order_by("pk")), meetings_with(results)
    unrated = off_the_ballot().filter(plan__in={result.assessment.plan_id for result in rated})
    silent = _silent(meetings)
    heard = [*unrated.select_related("mandate__deputy"), *(result.assessment for result in rated)]
    reporting = {_person(about): about for about in heard if (about.plan_id, about.subject.name) not in silent}
    returned = _returned(congress, year) if below else {}
    here = [about for person, about in reporting.items() if returned.get(person) != year]
    figures = Contents(
        congress.name,
        year,
        meetings=len(meetings),
        voters=ballots_in_all(rated)["present"],
        levels=_levels(congress, year, plans, here, {row.level: row for row in below}, returned),
    )
    public = set(results.filter(public_results()).values_list("pk", flat=True))
    latest, days = {_person(result.assessment): result for result in rated}, _days(meetings)
    counting = [result for person, result in latest.items() if returned.get(person) != year]
    named = {
        is_public: [_named(congress, result, days) for result in counting if (result.pk in public) == is_public]
        for is_public in (True, False)
    }
    return OwnYear(_with_problems(figures, plans), Results(public=named[True], private=named[False]))


def _person(about: Assessment) -> _Seat | tuple[str, str]:
    """Somebody who reported twice in the year counts once, with the later result."""
    return (about.mandate.deputy_id, about.mandate.level) if about.mandate else (about.name, about.post)


def _level(about: Assessment) -> str:
    return about.mandate.level if about.mandate else ""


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


def _named(congress: Congress, result: Result, days: Mapping[int, date | None]) -> NamedResult:
    """Without a namesake's mark, which may be an employer."""
    about, votes = result.assessment, tuple((cell.grade, cell.count) for cell in result.grades.all())
    constituency = about.mandate.constituency if about.mandate else None
    return NamedResult(
        office=congress.name,
        name=about.subject.plain_name,
        level=_level(about),
        constituency=constituency.name if constituency else "",
        delivery=WRITTEN if about.delivery == Delivery.WRITTEN else ORAL,
        day=days.get(about.pk),
        voters=result.present,
        votes=votes,
        abstained=result.abstained if votes else None,
        grade=result.grade,
    )


def _levels(
    congress: Congress,
    year: int,
    plans: Sequence[Plan],
    reporting: Sequence[Assessment],
    below: Mapping[str, LevelFigures],
    returned: Collection[object],
) -> tuple[LevelFigures, ...]:
    """The levels that its plans cover or that reported. Whoever reported and has left since still counts as seated."""
    mandates = Mandate.objects.filter(counted_in(congress.pk, year))
    seat_of = {pk: (deputy, level) for pk, deputy, level in mandates.values_list("pk", "deputy", "level")}
    now = {(about.mandate.deputy_id, about.mandate.level) for about in reporting if about.mandate}
    earlier = {pk for pk, years in heard_in_rounds(mandates).items() if min(years) <= year}
    prior = PriorReport.objects.filter(mandate__in=mandates, year__lte=year).exclude(mandate__level__in=below)
    in_term = now | {seat_of[pk] for pk in (*earlier, *prior.values_list("mandate", flat=True))}
    covered = {level for plan in plans if plan.is_year for level in rules_of(plan).reporting_level}
    covered |= {level for _deputy, level in in_term}
    # of two seats, that of this year's report counts, else that of an earlier one, else the higher
    held = {seat for seat in (*seat_of.values(), *now) if seat[1] in covered}
    level_of = dict(sorted(held, key=lambda seat: (seat in now, seat in in_term, -Level.values.index(seat[1]))))
    seats = Counter(level_of.values())
    so_far = Counter(seat[1] for seat in level_of.items() if seat in in_term and seat not in returned)
    rows = []
    for level in (*Level.values, ""):
        ways = Counter(about.delivery for about in reporting if _level(about) == level)
        row = LevelFigures(level, None, ways.total(), ways[Delivery.ORAL], ways[Delivery.WRITTEN])
        if seats[level]:
            listed_below = below[level].deputies or 0 if level in below else 0
            rows.append(replace(row, deputies=max(seats[level] - listed_below, 0), reported_in_term=so_far[level]))
        elif ways:
            rows.append(row)
    return tuple(rows) or (LevelFigures("", reported=0),)


def _returned(congress: Congress, year: int) -> dict[object, int]:
    """Seat → the last year, up to this one, in which a lower office reported that deputy by name."""
    rows = ReturnedDeputy.objects.filter(
        counted_in(congress.pk, year, "mandate"), office_return__replaced_at=None, office_return__year__lte=year
    )
    listed = rows.order_by("office_return__year").values_list(
        "mandate__deputy", "mandate__level", "office_return__year"
    )
    return {(deputy, level): reported_in for deputy, level, reported_in in listed}


def _with_problems(figures: Contents, plans: Sequence[Plan]) -> Contents:
    """A plan without rectification does not know that none was raised, nor what was solved.

    Nor does an office that collected opinions or rectified on paper.
    """
    accounts = accounts_of(Assessment.objects.filter(plan__in=plans)).values()
    counts = counts_of(accounts)
    on_paper = {stage for plan in plans for stage in plan.on_paper}
    rectifying = [rules for rules in map(rules_of, plans) if Stage.RECTIFICATION in rules.stages]
    knows_raised = bool(counts.raised or (rectifying and not on_paper & {Stage.OPINIONS, Stage.RECTIFICATION}))
    knows_solved = knows_raised and Stage.RECTIFICATION not in on_paper and bool(rectifying)
    knows_solved &= not any(item.is_open and item.is_unconfirmed for account in accounts for item in account.items)
    return replace(
        figures,
        problems_raised=counts.raised if knows_raised else None,
        problems_solved=counts.solved if counts.solved or knows_solved else None,
    )
