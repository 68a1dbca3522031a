"""The rows of the term's table, and the term's coverage."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Q, Value
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from documents.facts.duty import FROM_A_LIST
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.presenters.composition import Line, Part, per_cent
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.levels import one_each
from evaluation.base.roster.seats.own_terms import OwnTerm, OwnTerms, Service, services
from evaluation.base.roster.seats.reported import Report, years_in_service
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.selection.matching import names_by_plan, untied_results
from evaluation.cycle.plan.selection.reporting_again import plans_with_the_rule, years_to_repeat
from evaluation.cycle.rectification.states import ItemState
from evaluation.outcomes.appraisal.models import Commendation, YearOutcome
from evaluation.outcomes.appraisal.presenters.file_year import (
    FileYear,
    dated_problem,
    outcome_in_words,
    put_off_in_words,
    votes_without_grade,
)
from evaluation.outcomes.appraisal.presenters.term_years import marginal_years, scores_of, service_of, years_of
from evaluation.outcomes.appraisal.queries import has_left
from evaluation.outcomes.points.queries import years_touched
from evaluation.work.duty.models import DutyYear


@dataclass
class DeputyTerm:
    """One deputy's row. `years` is empty until `TermAccount.fill` has had the row."""

    mandate: Mandate
    name_order: int
    group: str
    group_order: int
    reported: set[int]
    has_left: bool
    first_day: date  # of the seat's own term
    years: dict[int, FileYear] = field(default_factory=dict)
    has_namesake: bool = False  # in this term
    repeats: set[int] = field(default_factory=set)  # the years whose result brings a new report
    seat: str = ""  # of a deputy of another level, in a table that has several

    @property
    def name(self) -> str:
        return self.mandate.distinct_name if self.has_namesake else self.mandate.deputy.name

    @property
    def constituency(self) -> str:
        return self.mandate.constituency.name if self.mandate.constituency else ""

    @cached_property
    def duty_file_address(self) -> str:
        return reverse("duty_file", args=[self.mandate.pk])

    @cached_property
    def points_address(self) -> str:
        return reverse("points_of", args=[self.mandate.pk])

    @property
    def times_reported(self) -> int:
        """One for each year, and more where a year that is filled in has several. A second report adds none."""
        filled = (told for year, told in self.years.items() if year in self.reported)
        return len(self.reported) + sum(not report.is_second for told in filled for report in told.reports[1:])

    @property
    def order_by_year(self) -> dict[str, tuple[bool, str, float]]:
        """Return what each year's column is sorted by: equal outcomes stand together, and then by points."""
        keys = {
            str(year): (not told.outcome, told.outcome, -float(told.points or 0)) for year, told in self.years.items()
        }
        return defaultdict(lambda: (True, "—", 0), keys)

    @property
    def open_problems(self) -> list[tuple[int, str, str]]:
        """Return year, words and item code of each."""
        return [problem for year in self.years.values() for problem in year.problems]

    @property
    def open_count(self) -> int:
        return len(self.open_problems)

    @property
    def problems_in_words(self) -> str:
        return join_clauses(dated_problem(problem, year) for year, problem, _code in self.open_problems)

    @property
    def standing(self) -> str:
        if not self.reported:
            return _("Not reported this term")
        return _("Reports: %(count)s") % {"count": self.times_reported}

    @property
    def service(self) -> str:
        """Return when the mandate began and ended, where it was not held for the whole term."""
        return service_of(self.mandate, self.first_day)

    def report_in(self, year: int) -> str:
        """Return the report of a year in words, with where it comes from if that is not this term's own plans."""
        told = self.years.get(year)
        if told is None or not (outcome := told.outcome):
            return "—" if told else _("Not in office")
        lines = [line for report in told.reports for line in _lines_of(report, told)]
        return "\n".join([*(lines or [outcome]), *self.notes_in(year)])

    def notes_in(self, year: int) -> list[str]:
        """Return the order to report again that the year's result brought, and how many problems were discontinued."""
        told = self.years[year]
        ended = sum(item.state == ItemState.ENDED for item in told.items)
        ended += sum(prior.has_dropped_problem for prior in told.imported_problems)
        notes = [_("Must report again the next year")] if year in self.repeats else []
        notes += filter(None, [put_off_in_words(told.put_off)])
        return [*notes, _("Items discontinued: %(count)s") % {"count": ended}] if ended else notes


def marked_outcome(report: Report) -> str:
    """Return a report's grade, or that it was made, with the mark of the office's own list."""
    return outcome_in_words(report) + FROM_A_LIST * report.is_listed


def origin_of(report: Report, year: FileYear) -> str:
    if report.office and not year.other_term:
        return _("Reported by %(office)s") % {"office": report.office}
    return year.seat_note


def _lines_of(report: Report, year: FileYear) -> list[str]:
    outcome, origin = marked_outcome(report), origin_of(report, year)
    words = _("%(outcome)s (%(origin)s)") % {"outcome": outcome, "origin": origin} if origin else outcome
    return [words, *votes_without_grade(report)]


def _shows_result(report: Report) -> bool:
    return report.is_rated and report.outcome is not None


def _in_terms(own_terms: Mapping[str, OwnTerm]) -> Q:
    """Selects the seats that were held in these terms, by level. A roster may have seen two terms of another level."""
    in_terms = Q()
    for level, term in own_terms.items():
        if term.rosters:
            in_terms &= ~Q(level=level, ended_on__lte=term.started_on)
            in_terms &= ~Q(level=level, started_on__gt=term.ended_on or date.max)
    return in_terms


class TermAccount:
    """A term's deputies, those who left too, as far as a reader may see them. One `group` or `level` narrows them.

    Deputies of another congress are told in their own term: today's, or that with the number `own_term`.
    """

    def __init__(self, term: Term, reader: Membership, *, group: str = "", level: str = "", own_term: str = "") -> None:
        self.term, self.reader = term, reader
        mandates = mandates_visible_to(reader).filter(term=term)
        known = mandates.order_by("group__order", "group").values_list("group", "group__name", "level").distinct()
        self.groups = {pk: name for pk, name, _level in known if pk}
        self.levels = {each: Level(each).label for _pk, _name, each in known}
        self.group = next((pk for pk in self.groups if str(pk) == group), None)
        self.level = level if level in self.levels else ""
        narrowed = (Q(group=self.group) if self.group else Q()) & (Q(level=self.level) if self.level else Q())
        terms = OwnTerms(reader.congress)
        shown = [level for level in Level if level == self.level or (level in self.levels and not self.level)]
        self.other_terms = (
            terms.recorded(term, shown[0]) if len(shown) == 1 and shown[0] != reader.congress.level else []
        )
        asked = next((other for other in self.other_terms if str(other.number) == own_term), None)
        self.day = (asked.started_on or term.started_on) if asked else None
        self.own_terms: dict[str, OwnTerm] = {
            level: terms.of_level(term, level, self.day) for level in shown or [Level(reader.congress.level)]
        }
        self.mandates = one_each(mandates.filter(narrowed, _in_terms(self.own_terms)))

    @property
    def only_term(self) -> OwnTerm | None:
        """Return the term of all the deputies shown, if they are of one level."""
        first, *others = self.own_terms.values()
        return None if others else first

    @property
    def deputies(self) -> str:
        """Return whose table this is: 云岚区第十一届、青禾镇第十五届人大代表."""
        terms = self.own_terms.values()
        if all(term.number for term in terms):
            return "、".join(term.place + term.ordinal for term in terms) + "人大代表"
        return "、".join(term.deputies for term in terms)

    @cached_property
    def _served(self) -> dict[int, Service]:
        return services(Mandate.objects.filter(term=self.term), self.day)

    @cached_property
    def rows(self) -> list[DeputyTerm]:
        """Return a row for each deputy, in the order of the roster."""
        mandates = self.mandates.select_related("deputy", "constituency").only(
            "term",
            "level",
            "group",
            "started_on",
            "ended_on",
            "end_reason",
            "deputy__name",
            "deputy__mark",
            "deputy__congress",
            "deputy__employer_title",
            "last_post",
            "last_mark",
            "constituency__name",
        )
        reported = years_in_service(Mandate.objects.filter(term=self.term), self._served)
        places = {pk: place for place, pk in enumerate(self.groups)}
        rows = []
        for place, mandate in enumerate(mandates.order_by(name_key("deputy__"), "pk")):
            mandate.term, group = self.term, mandate.group_id or 0
            order = place, self.groups.get(group, ""), places.get(group, len(places))
            term = self.own_terms[mandate.level]
            left = has_left(mandate) and (mandate.ended_on or date.max) <= (term.ended_on or date.max)
            rows.append(DeputyTerm(mandate, *order, reported[mandate.pk], left, term.started_on))
        names = Counter(row.name for row in rows)
        for row in rows:  # a narrowed table may lack the namesake
            row.has_namesake = names[row.name] > 1 or bool(self.group or self.level)
            if len(self.levels) > 1 and not self.level and row.mandate.level != self.reader.congress.level:
                row.seat = _("Deputy at this level: %s") % self.levels[row.mandate.level]
        return sorted(rows, key=lambda row: row.group_order)

    def fill(self, rows: Sequence[DeputyTerm]) -> None:
        """Give these rows their years. A page needs them only for the rows that it shows."""
        empty = [row for row in rows if not row.years]
        for row in empty:
            row.mandate.deputy.congress = self.reader.congress
        years = years_of([row.mandate for row in empty], self.reader, left_out=False, served=self._served).told
        for row in empty:
            row.years = years[row.mandate.pk]
            shown = (year for year, told in row.years.items() if any(map(_shows_result, told.reports)))
            row.repeats = {year for year in shown if (row.mandate.deputy_id, year) in self._repeated}

    @cached_property
    def _repeated(self) -> set[tuple[int, int]]:
        has_rule = any(measure == "again" for _year, measure in self._measured)
        return years_to_repeat(self.term.congress_id, years_touched(self.term)) if has_rule else set()

    @cached_property
    def _measured(self) -> set[tuple[int, str]]:
        scores = scores_of(self.term).filter(Q(is_told=True)).values_list("year", Value("points"))
        bands = YearOutcome.objects.filter(mandate__term=self.term).order_by().values_list("year", Value("band"))
        rules = plans_with_the_rule(self.term.congress_id).values_list("year", Value("again"))  # spares a query
        invited = DutyYear.objects.filter(mandate__term=self.term, invited__gt=0).order_by()
        untied = untied_results(self.term).order_by().values_list("plan__year", Value("untied"))  # likewise
        honours = Commendation.objects.filter(mandates__term=self.term).order_by().values_list("year", Value("band"))
        return set(
            scores.union(bands, honours, rules, untied, invited.values_list("year", Value("attendance"))).order_by()
        )

    @property
    def untied(self) -> list[tuple[Plan, str]]:
        """Return the plans whose results count for nobody because a name is not linked, with those names."""
        has_any = any(measure == "untied" for _year, measure in self._measured)
        return names_by_plan(untied_results(self.term)) if has_any else []

    def has(self, measure: str, year: int) -> bool:
        """Return whether the office has "attendance", "points", or a "band" or an honour, for a year."""
        return (year, measure) in self._measured

    @cached_property
    def years(self) -> list[int]:
        """Return the term's years so far. One that it only touches is left out unless something is known of it."""
        terms = self.own_terms.values()
        touched = sorted({year for term in terms for year in years_touched(term)})
        marginal = set(touched).difference(*(set(years_touched(term)) - marginal_years(term) for term in terms))
        known = {year for row in self.rows for year in row.reported}
        of_other_congresses = (row for row in self.rows if row.mandate.level != self.reader.congress.level)
        touched = sorted({*touched, *(year for row in of_other_congresses for year in row.reported)})
        known |= {year for year, measure in self._measured if measure not in {"again", "untied"}}
        return [year for year in touched if year not in marginal or year in known] or list(touched)

    @cached_property
    def serving(self) -> list[DeputyTerm]:
        """Return those by whom coverage is measured: in office today, or until the term's end."""
        return [row for row in self.rows if not row.has_left]

    @property
    def covered(self) -> int:
        return sum(bool(row.reported) for row in self.serving)

    @property
    def share(self) -> str:
        return per_cent(self.covered, len(self.serving))

    @property
    def by_year(self) -> Part:
        """Return how many of those serving had reported by the end of each year."""
        firsts = [min(row.reported) for row in self.serving if row.reported]
        counts = {year: sum(first <= year for first in firsts) for year in self.years}
        lines = [
            Line(_("Year %(year)s") % {"year": year}, count, per_cent(count, len(self.serving)))
            for year, count in counts.items()
        ]
        return Part(_("Serving deputies who had reported by the end of each year"), lines)
