"""The composition of deputies and voters, and the input of the rules on coverage and diversity."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date

from django.db.models import QuerySet

from evaluation.base.roster.coverage import Candidate
from evaluation.base.roster.diversity import Voter, age_band
from evaluation.base.roster.models import Mandate, Term, VoterRep
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.seats.holding import not_ended, seated, start_of
from evaluation.base.roster.seats.levels import precedence
from evaluation.base.roster.seats.own_terms import Service, first_report_year, report_years, services
from evaluation.base.roster.seats.re_election import with_re_election
from evaluation.base.roster.seats.terms import counting_day

# -- Demographic breakdown of a congress's deputies.


PARTY = "中共党员"  # how rosters write a member of the CPC; everybody else is counted beside them


@dataclass(frozen=True, slots=True)
class Composition:
    """Counts of people; somebody with two mandates is one person, and counted under both levels.

    Keys are values of the closed lists or the words of the roster; "" counts those of whom nothing is said.
    """

    people: int
    mandates: int
    sex: Counter[str]
    party: Counter[str]  # "member", "other" or ""
    category: Counter[str]
    re_elected: Counter[str]  # "yes", "no" or ""
    level: Counter[str]
    group: Counter[str]
    township: Counter[str]
    ethnicity: Counter[str] = field(default_factory=Counter)
    education: Counter[str] = field(default_factory=Counter)


def composition_of(term: Term, year: int | None = None) -> Composition:
    """The composition of a term at the end of a year, or else now or when it ended. One query."""
    counted = seated(counting_day(term, year)) if year or term.ended_on else not_ended()
    return composition_among(Mandate.objects.filter(counted, term=term))


def composition_among(mandates: QuerySet[Mandate], *, by_seat: bool = False) -> Composition:
    """`by_seat`: somebody with two mandates counts twice, as they must where several rosters are added up."""
    rows = list(
        with_re_election(mandates)
        .order_by("group__order", "pk")
        .values_list(
            "deputy_id",
            "deputy__sex",
            detail_in_term("party"),
            detail_in_term("category"),
            "is_re_elected",
            "level",
            "group__name",
            detail_in_term("township"),
            detail_in_term("ethnicity"),
            detail_in_term("education"),
            "pk",
            "term__congress__level",
        )
    )
    standing = {row[0]: row for row in sorted(rows, key=lambda row: precedence(row[5], row[10], row[11]))}
    once = rows if by_seat else [row for row in rows if standing[row[0]] is row]
    return Composition(
        people=len(once),
        mandates=len(rows),
        sex=Counter(row[1] for row in once),
        party=Counter(_party(row[2]) for row in once),
        category=Counter(row[3] for row in once),
        re_elected=Counter({True: "yes", False: "no", None: ""}[row[4]] for row in once),
        level=Counter(row[5] for row in rows),
        group=Counter(row[6] or "" for row in once),
        township=Counter(row[7] for row in once),
        ethnicity=Counter(_ethnicity(row[8]) for row in once),
        education=Counter(row[9] for row in once),
    )


def _ethnicity(written: str) -> str:
    """Rosters write 汉 or 汉族."""
    return written if not written or written.endswith(("族", "人", "其他")) or written.isascii() else f"{written}族"


def _party(party: str) -> str:
    if not party:
        return ""
    return "member" if party in (PARTY, "党员") else "other"


# -- Builds the coverage rule's input from the roster.


def coverage_candidates(
    term: Term,
    *,
    on: date,
    levels: Collection[str] = (),
    group_id: int | None = None,
    reported: Mapping[int, Collection[int]],
    among: QuerySet[Mandate] | None = None,
    running_on: date | None = None,
    served: Mapping[int, Service] | None = None,
) -> list[Candidate]:
    """The running mandates of a term for `coverage.propose(..., year=on.year)`; keys are those of mandates.

    `on` is a day on which the year's reports are heard: who is on leave then is deferred. `levels` are those that
    report by the plan (all when empty). `reported` has the years of each mandate's reports. `among` narrows
    the mandates, which are those that run on `running_on`, today by default. Each has the deadlines of its own term.
    `served`: their `services`, if the caller has read them.
    """
    mandates = Mandate.objects.filter(not_ended(running_on), term=term).select_related("group", "term")
    mandates = mandates.order_by("group__order", "pk")
    if levels:
        mandates = mandates.filter(level__in=levels)
    if group_id is not None:
        mandates = mandates.filter(group_id=group_id)
    if among is not None:
        mandates = mandates.filter(pk__in=among)
    served = services(mandates, on) if served is None else served
    with_own_days = {key for key, service in served.items() if service.has_own_days}
    dated_by_roster = (mandate for mandate in mandates if mandate.pk not in with_own_days)
    earliest = min(
        (year for mandate in dated_by_roster for year in reported.get(mandate.pk, ())), default=date.max.year
    )
    return [
        _candidate(mandate, served.get(mandate.pk), reported.get(mandate.pk, ()), earliest, on) for mandate in mandates
    ]


def _candidate(mandate: Mandate, service: Service | None, years: Collection[int], earliest: int, on: date) -> Candidate:
    """`earliest`: the first year with a report on the roster, whose first day may have been entered too late."""
    term, first_seat = (service.term, service.first_seat) if service else (mandate.term, mandate)
    first_year, last_year = report_years(term)
    if start_of(first_seat) > max(first_seat.term.started_on, term.started_on):
        first_year = first_report_year(start_of(first_seat))
    elif not (service and service.has_own_days):
        first_year = min(first_year, earliest)
    is_away = mandate.leave_reason and (mandate.leave_until is None or mandate.leave_until >= on)
    return Candidate(
        key=mandate.pk,
        group=mandate.group.name if mandate.group else "",
        first_year=first_year,
        last_year=last_year,
        reported=tuple(sorted(years)),
        leave=mandate.leave_reason if is_away else "",
        level=mandate.level,
    )


# -- Builds the diversity rule's input from voter representatives.


def voters_for_diversity(reps: Iterable[VoterRep], *, year: int) -> list[Voter]:
    """For `diversity.choose` and `diversity.diversity`; keys are those of the representatives, ages those of `year`."""
    return [
        Voter(key=rep.pk, village=rep.village, trade=rep.trade, age=age_band(rep.birth_month, year), sex=rep.sex)
        for rep in reps
    ]
