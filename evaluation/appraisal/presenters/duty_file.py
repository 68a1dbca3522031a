"""The duty file (履职档案): a deputy's whole term on one page, year by year."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache, partial

from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from documents.facts.duty import DoneRow
from documents.moved import former_call
from evaluation.appraisal.models import DeputyAppraisal
from evaluation.appraisal.queries import has_left, outcomes_of, rows_visible_to
from evaluation.core.wording import join_clauses, join_words
from evaluation.duty.kinds import Kind
from evaluation.duty.models import Attendance, DutyYear, Record
from evaluation.duty.states import THERE, ActivityState, Origin
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.states import Participation, PlanState, Stage
from evaluation.plan.steps import has_step
from evaluation.points.ledger.posting import bring_up_to_date
from evaluation.points.ledger.work import APART, WorkRow, repeated_in_ledger, verified_records, work_by_year
from evaluation.points.queries import scores_of
from evaluation.points.wording import number
from evaluation.rectification.models import Item
from evaluation.rectification.queries import visible_to as items_visible_to
from evaluation.rectification.queries import with_disputes
from evaluation.rectification.states import ItemState
from evaluation.result.models import Result
from evaluation.result.queries import visible_to as results_visible_to
from evaluation.roster.models import Mandate, Membership, PriorReport
from evaluation.roster.seats.holding import end_of
from evaluation.roster.seats.levels import held_with
from evaluation.roster.seats.reported import ELSEWHERE, ReportElsewhere
from evaluation.roster.states import Role
from evaluation.suggestion.queries import visible_to as suggestions_visible_to
from evaluation.suggestion.states import OVER
from evaluation.suggestion.states import State as SuggestionState

PROPOSALS = (Kind.SUGGESTION, Kind.MOTION)
_BEFORE_THE_CONGRESS = {SuggestionState.REGISTERED, SuggestionState.ON_AGENDA, SuggestionState.STUDIED}  # a motion's
NOT_THERE = (Kind.SESSION_LEAVE, Kind.LEAVE, Kind.LATE, Kind.ABSENT)
TITLES_SHOWN = 3


@dataclass(frozen=True, slots=True)
class Summary:
    """A summary of one aspect of a year. `mark` is a CSS class for `span.state`."""

    words: str
    state: str = ""
    mark: str = ""


@former_call("evaluation.former.calls.file_year", if_given=(10, list))
@dataclass(slots=True)
class FileYear:
    year: int
    is_now: bool
    invited: int = 0
    came: int = 0
    excused: int = 0
    points: str = ""
    band: str = ""
    result: Result | None = None
    reports: bool | None = None  # None: nothing is known of the year
    rectifies: bool = False  # the plan under which the deputy reported follows up problems
    items: list[Item] = field(default_factory=list)
    proposals: list[str] = field(default_factory=list)
    honours: list[str] = field(default_factory=list)
    work: list[str] = field(default_factory=list)  # other duty records, counted by kind
    submitted: list[tuple[str, str]] = field(default_factory=list)  # title and state of those not accepted yet
    followed: int = 0  # suggestions whose handling is on record
    solved: int = 0
    other_term: int = 0  # the number of the term in which the deputy reported that year, if not this one
    unsolved: set[str] = field(default_factory=set)  # the states of the followed suggestions that are not solved
    elsewhere: list[ReportElsewhere] = field(default_factory=list)

    @property
    def attended(self) -> str:
        if not self.invited:
            return _("No invitations") if self.work else _("No activities recorded")
        words = _("Invitations: %(invited)s, attended: %(present)s")
        return words % {"invited": self.invited, "present": self.came}

    @property
    def evaluation(self) -> Summary:
        summary = self._with_elsewhere if self.elsewhere else self._evaluation
        if not self.other_term:
            return summary
        term = _("In term %(number)s") % {"number": self.other_term}
        return replace(summary, words=f"{summary.words} · {term}")

    @property
    def _with_elsewhere(self) -> Summary:
        words, grade = [], ""
        for report in self.elsewhere:
            votes = join_words(
                _("%(grade)s: votes %(count)s") % {"grade": vote[0], "count": vote[1]} for vote in report.votes
            )
            words += [_("Reported by %(office)s") % {"office": report.office}, *([votes] if votes else [])]
            grade = report.grade or grade
        if self.result is None:
            return Summary(" · ".join(words), grade or _("Reported that year"), "ok")
        return replace(self._evaluation, words=" · ".join([self._evaluation.words, *words]))

    @property
    def _evaluation(self) -> Summary:
        if self.result is not None:
            valid = ngettext("%(count)s valid ballot", "%(count)s valid ballots", self.result.valid)
            words = [valid % {"count": self.result.valid}, *([self.result.tally.way] if self.result.tally else [])]
            return Summary(" · ".join(words), self.result.grade or _("Counted"), "ok")
        if self.reports and (self.other_term or not self.is_now):
            return Summary(_("Reported that year"))
        if self.reports:
            return Summary(_("Reporting this year"), pgettext("duty file", "In progress"), "wait")
        return Summary(_("Nothing on record") if self.reports is None else _("Not reporting this year"))

    @property
    def rectification(self) -> Summary:
        """Speaks of the listed items alone: more may have been raised, which is not for this file."""
        if not self.items:
            return Summary("—")
        open_items = [item for item in self.items if item.is_open]
        words = self.items[0].problem
        if open_items:
            return Summary(words, _("%(count)s still open") % {"count": len(open_items)}, "wait")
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
        return self.proposals[:TITLES_SHOWN]


class DutyFile:
    """One mandate's duty file, limited to what the user is allowed to see elsewhere."""

    def __init__(self, mandate: Mandate, reader: Membership) -> None:
        self.mandate, self.reader, self.deputy = mandate, reader, mandate.deputy
        self.is_own = reader.role == Role.DEPUTY

    @cached_property
    def years(self) -> list[FileYear]:
        """The years of the mandate, up to the current year."""
        today, term = timezone.localdate(), self.mandate.term
        begun, ended = self.mandate.started_on or term.started_on, self.mandate.ended_on or term.ended_on or today
        found = {year: FileYear(year, year == today.year) for year in range(begun.year, min(ended, today).year + 1)}
        for fill in (self._attendance, self._points, self._evaluation, self._records, self._handling):
            fill(found)
        return list(found.values())

    def _attendance(self, years: dict[int, FileYear]) -> None:
        for known in DutyYear.objects.filter(held_with(self.mandate), year__in=years):
            one = years[known.year]
            one.invited += known.invited
            one.came += known.came
            one.excused += known.excused

    def _points(self, years: dict[int, FileYear]) -> None:
        scores = scores_of(self.mandate)
        recent = [score.year for score in scores if score.year >= timezone.localdate().year - 1]
        for counted in recent:
            bring_up_to_date(self.deputy.congress, counted, self.mandate.pk)
        for score in scores.all() if recent else scores:
            if score.year in years:
                years[score.year].points = number(score.points)
        for outcome in outcomes_of(self.mandate):
            if outcome.year in years:
                year, total = years[outcome.year], "" if outcome.points is None else number(outcome.points)
                year.band = outcome.band
                if outcome.appraisal_id and total not in {"", year.points}:  # the band is not that of the points
                    year.band = _("Appraised at %(total)s: %(band)s") % {"total": total, "band": outcome.band}

    def _evaluation(self, years: dict[int, FileYear]) -> None:
        for prior in PriorReport.objects.filter(held_with(self.mandate), year__in=years):
            years[prior.year].reports = True
        for report in (report for source in ELSEWHERE for report in source(self.mandate, self.reader)):
            if report.year in years:
                years[report.year].reports = True
                years[report.year].elsewhere.append(report)
        taking_part = Assessment.objects.filter(
            held_with(self.mandate), plan=OuterRef("pk"), participation=Participation.ACTIVE
        )
        plans = Plan.objects.filter(congress=self.deputy.congress, year__in=years)
        namesakes = Assessment.objects.filter(plan=OuterRef("pk"), mandate=None, name=self.deputy.name)
        published = plans.exclude(state__in=(PlanState.DRAFT, PlanState.CANCELLED)).annotate(
            about=Subquery(taking_part.values("pk")[:1]), has_namesake=Exists(namesakes)
        )
        abouts = {}
        listed = list(published.prefetch_related("steps"))
        unsure = {plan.year for plan in listed if vars(plan)["has_namesake"]}  # a typed name may be this deputy
        for plan in listed:
            year, about = years[plan.year], vars(plan)["about"]
            if about or (plan.is_year and plan.year not in unsure):  # only a year's plan leaves anybody out
                year.reports = bool(year.reports or about)
            if about:
                abouts[about] = year
                year.rectifies = has_step(plan, Stage.RECTIFICATION)
        if abouts:
            self._outcome(abouts)
        if shared := {year: years[year] for year in self._years_of_change if year in years and not years[year].reports}:
            self._in_other_mandates(shared)

    @property
    def _years_of_change(self) -> set[int]:
        """Those that the mandate may share with another of the same deputy."""
        return {day.year for day in (self.since, end_of(self.mandate)) if day}

    def _in_other_mandates(self, years: dict[int, FileYear]) -> None:
        """A deputy who was elected again reports once in that year. Problems stay in the file of their own term."""
        others = self.deputy.mandates.filter(level=self.mandate.level).exclude(pk=self.mandate.pk)
        priors = others.filter(prior_reports__year__in=years).values_list("prior_reports__year", "term__number")
        rated = Assessment.objects.filter(mandate__in=others, plan__year__in=years, participation=Participation.ACTIVE)
        rated = rated.exclude(plan__state__in=(PlanState.DRAFT, PlanState.CANCELLED)).filter(result__isnull=False)
        reported = list(priors.order_by().union(rated.order_by().values_list("plan__year", "mandate__term__number")))
        for year, term in reported:
            years[year].reports, years[year].other_term = True, 0 if term == self.mandate.term.number else term
        results = results_visible_to(self.reader).select_related(None).select_related("tally", "assessment__plan")
        for result in results.filter(assessment__in=rated) if reported else ():
            years[result.assessment.plan.year].result = result

    def _outcome(self, abouts: dict[int, FileYear]) -> None:
        """Add the evaluation results and rectification items visible to the user."""
        results = results_visible_to(self.reader).select_related(None).select_related("tally")
        for result in results.filter(assessment__in=abouts):
            abouts[result.assessment_id].result = result
        listed = items_visible_to(self.reader).select_related(None).filter(assessment__in=abouts)
        for item in with_disputes(listed, self.reader).order_by("pk"):
            abouts[item.assessment_id].items.append(item)

    def _records(self, years: dict[int, FileYear]) -> None:
        done = verified_records(Record.objects.filter(held_with(self.mandate), day__year__in=years)).order_by("day")
        rows: list[WorkRow] = []
        repeated = cache(partial(repeated_in_ledger, self.mandate))
        for pk, kind, day, title, item, origin in done.values_list("pk", "kind", "day", "title", "item", "origin"):
            rows.append((day.year, kind, item, origin, 1))
            if kind not in {*PROPOSALS, Kind.HONOUR}:
                continue
            if origin != Origin.LEDGER or f"record:{pk}" not in repeated(day.year):
                (years[day.year].honours if kind == Kind.HONOUR else years[day.year].proposals).append(title)
        words = _("%(kind)s (records: %(count)s)")
        for year, counts in work_by_year(self.deputy.congress, rows).items():
            years[year].work = [words % {"kind": kind, "count": count} for kind, count in counts.most_common()]

    def _handling(self, years: dict[int, FileYear]) -> None:
        raised = suggestions_visible_to(self.reader).filter(
            held_with(self.mandate, "signers__mandate"), clock_from__isnull=False
        )
        once = raised.exclude(state=SuggestionState.MERGED)  # its signers are on the one that it joined
        for accepted_on, clock_from, state, title in once.values_list("accepted_on", "clock_from", "state", "title"):
            begun = accepted_on or clock_from
            if begun and begun.year in years and state in {SuggestionState.DRAFT, SuggestionState.SUBMITTED}:
                years[begun.year].submitted.append((title, str(SuggestionState(state).label)))
            elif begun and begun.year in years:
                years[begun.year].followed += 1
                years[begun.year].solved += state == SuggestionState.SOLVED
                years[begun.year].unsolved |= {state} - {SuggestionState.SOLVED}

    @property
    def done(self) -> list[DoneRow]:
        """Activities attended and work verified, by day. A ledger's rows are left to the points: it may lack days."""
        attended = Attendance.objects.filter(
            held_with(self.mandate), presence__in=THERE, activity__state=ActivityState.HELD
        )
        activities = attended.values_list("activity__begins_at", "activity__kind", "activity__title")
        records = verified_records(Record.objects.filter(held_with(self.mandate))).exclude(origin=Origin.LEDGER)
        work = records.exclude(kind__in=(*APART, *NOT_THERE)).values_list("day", "kind", "title")
        rows = sorted([*((timezone.localdate(begins), kind, title) for begins, kind, title in activities), *work])
        return [DoneRow(day=day, kind=str(Kind(kind).label), title=title) for day, kind, title in rows]

    @property
    def appraisals(self) -> QuerySet[DeputyAppraisal]:
        """Those in which the reader may open this deputy's row."""
        return rows_visible_to(self.reader).filter(mandate=self.mandate).order_by("appraisal__year")

    @property
    def figures(self) -> Iterator[tuple[str, str, int, str]]:
        """Yield the term's totals as (label, prefix, number, suffix)."""
        years = self.years
        invited, came = sum(year.invited for year in years), sum(year.came for year in years)
        items = [item for year in years for item in year.items]
        carried_on = {item.came_from_id for item in items}
        items = [item for item in items if item.pk not in carried_on]
        solved = sum(item.state == ItemState.CLOSED and not item.is_disputed for item in items)
        yield _("Invitations this term: %(count)s") % {"count": invited}, _("attended"), came, _("of them")
        yield _("Problems listed for rectification: %(count)s") % {"count": len(items)}, _("completed"), solved, ""
        proposals = sum(len(year.proposals) for year in years)
        if any(year.followed for year in years):
            solved = sum(year.solved for year in years)
            yield (
                _("Suggestions and motions: %(count)s") % {"count": proposals},
                pgettext("duty file", "achieved"),
                solved,
                "",
            )
        else:
            yield _("Suggestions and motions"), "", proposals, ""
        yield _("Honours"), "", sum(len(year.honours) for year in years), ""

    @property
    def since(self) -> date:
        return self.mandate.started_on or self.mandate.term.started_on

    @property
    def service(self) -> str:
        """Where the mandate was not held for the whole term. Why it ended is private."""
        mandate, said = self.mandate, []
        if self.since > mandate.term.started_on:
            said.append(_("In office from %(day)s") % {"day": date_format(self.since)})
        if mandate.ended_on and has_left(mandate):
            said.append(_("Mandate ended on %(day)s") % {"day": date_format(mandate.ended_on)})
        return join_clauses(said)
