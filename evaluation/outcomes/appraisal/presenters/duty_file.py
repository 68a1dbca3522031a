"""The duty file (履职档案): a deputy's whole term on one page, year by year."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from django.db.models import Q, QuerySet, Sum
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.facts.duty import DoneRow
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.holding import end_of
from evaluation.base.roster.seats.levels import held_with
from evaluation.base.roster.seats.own_terms import OwnTerm, own_term
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.parties import level_label
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.result.own_steps.queries import records_visible_to
from evaluation.outcomes.appraisal.models import DeputyAppraisal
from evaluation.outcomes.appraisal.presenters.file_year import FileYear
from evaluation.outcomes.appraisal.presenters.term_years import TermYears, marginal_years, service_of, years_of
from evaluation.outcomes.appraisal.queries import rows_visible_to
from evaluation.outcomes.points.ledger.entries import ROLES
from evaluation.outcomes.points.ledger.sources import Sources
from evaluation.outcomes.points.ledger.titles import period_of, subjects_in, unmarked
from evaluation.outcomes.points.ledger.work import APART, ledger_lines, verified_records
from evaluation.outcomes.points.models import Entry
from evaluation.outcomes.points.rules import BASE, Line
from evaluation.outcomes.points.states import SetAside
from evaluation.outcomes.points.wording import LIMITS, number, with_quantity
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.models import Attendance, Record
from evaluation.work.duty.queries import Fact, attended, facts_of
from evaluation.work.duty.states import THERE, ActivityState, Answer, Origin, Presence
from evaluation.work.suggestion.queries import PLANNED_WITHOUT_DAY
from evaluation.work.suggestion.queries import visible_to as suggestions_visible_to
from evaluation.work.suggestion.states import State as SuggestionState

PROPOSALS = (DutyKind.SUGGESTION, DutyKind.MOTION)


@dataclass
class _Score:
    points: Decimal = Decimal()
    limits: dict[str, str] = field(default_factory=dict)  # the latest of each entry's key


def _with_quantity(fact: Fact) -> str:
    title, quantity = unmarked(fact.title), fact.opinions or fact.quantity
    if quantity in {0, 1, len(subjects_in(title))} or re.search(rf"(?<![\d第]){quantity}[次件条]", title):
        return title
    return _("%(title)s, quantity %(count)s") % {"title": title, "count": quantity}


def _period_of(fact: Fact) -> str:
    return period_of(fact.title, fact.day) if fact.is_imported else ""


def _part_of(fact: Fact) -> str:
    return str(Part.CO_SIGNER.label) if fact.part == Part.CO_SIGNER else ""


def _counted(kind: str, quantities: list[int]) -> str:
    facts = {"kind": kind, "count": len(quantities), "total": sum(quantities)}
    if sum(quantities) > len(quantities):
        return _("%(kind)s (records: %(count)s, quantity %(total)s)") % facts
    return _("%(kind)s (records: %(count)s)") % facts


class DutyFile:
    """One mandate's duty file, limited to what the user is allowed to see elsewhere."""

    def __init__(self, mandate: Mandate, reader: Membership) -> None:
        self.mandate, self.reader, self.deputy = mandate, reader, mandate.deputy
        self.is_own = reader.role == Role.DEPUTY

    @cached_property
    def _lines(self) -> Callable[..., Line | None]:
        return ledger_lines(self.deputy.congress)

    @property
    def level(self) -> str:
        return level_label(self.mandate.level, self.reader.congress)

    @cached_property
    def own_term(self) -> OwnTerm:
        return own_term(self.mandate)

    @cached_property
    def _term(self) -> TermYears:
        return years_of([self.mandate], self.reader)

    @cached_property
    def years(self) -> list[FileYear]:
        """The years of the mandate, up to the current year."""
        years = self._term.told[self.mandate.pk]
        for fill in (self._records, self._handling, self._commendations, self._own_steps):
            fill(years)
        marginal = marginal_years(self.own_term)
        told = [year for year in years.values() if year.year not in marginal or not year.is_blank]
        return told or list(years.values())

    @property
    def reported(self) -> set[int]:
        """Return the years that count for the term's coverage."""
        return self._term.reported[self.mandate.pk]

    @cached_property
    def _sources(self) -> Sources:
        return Sources(self.deputy.congress_id, [self.mandate.pk])

    @cached_property
    def _judged(self) -> list[tuple[Fact, SetAside | None]]:
        records = verified_records(Record.objects.filter(held_with(self.mandate))).order_by("day")
        return list(map(self._sources.judge, facts_of(records)))

    def _line_of(self, fact: Fact) -> Line | None:
        return self._lines(fact.day.year, fact.kind, fact.item, fact.origin, fact.role)

    def _name_of_kind(self, day: date, kind: str, role: str = "") -> str:
        """What that year's points table calls it, if it has an item to itself."""
        line = self._lines(day.year, kind, "", Origin.LEDGER, role)
        return line.title if line and line.counts == (kind,) and kind != DutyKind.OTHER else str(DutyKind(kind).label)

    def _name_of(self, fact: Fact) -> str:
        if line := self._line_of(fact):
            return line.title
        return self._name_of_kind(fact.day, fact.kind, ROLES[Part(fact.part)] if fact.part else fact.role)

    def _summed(self, name: str, facts: list[Fact]) -> str:
        """A ledger counts in its item's unit. The quantity of another record may be households or opinions."""
        line = next(filter(None, map(self._line_of, facts)), None)
        if line and all(self._line_of(fact) or (fact.quantity, line.unit) == (1, "time") for fact in facts):
            return with_quantity(name, Decimal(sum(fact.amount or fact.quantity for fact in facts)), line)
        return _counted(name, [fact.quantity for fact in facts])

    def _records(self, years: dict[int, FileYear]) -> None:
        work: dict[tuple[int, str], list[Fact]] = defaultdict(list)
        for fact, set_aside in self._judged:
            if set_aside or (of_year := years.get(fact.day.year)) is None:
                continue
            if fact.kind not in APART:
                work[of_year.year, self._name_of(fact)].append(fact)
            elif fact.kind == DutyKind.HONOUR:
                of_year.honours.append(_with_quantity(fact))
                of_year.untitled_honours += fact.quantity - 1
            elif fact.kind in PROPOSALS:
                if fact.part == Part.CO_SIGNER:
                    of_year.co_signed.add(len(of_year.proposals))
                of_year.proposals.append(_with_quantity(fact))
                of_year.untitled_proposals += fact.quantity - 1
        for (year, name), each in sorted(work.items(), key=lambda pair: -len(pair[1])):
            years[year].work.append(self._summed(name, each))

    def _commendations(self, years: dict[int, FileYear]) -> None:
        for year in years.values():
            year.honours += [year.honour] if year.honour else []

    def _own_steps(self, years: dict[int, FileYear]) -> None:
        if not any(year.has_steps for year in years.values()):
            return
        own = records_visible_to(self.reader).filter(held_with(self.mandate, "assessment__mandate"))
        for record in own.filter(step__plan__state__in=IN_FORCE).select_related("step__plan").order_by("day", "pk"):
            if year := years.get(record.step.plan.year):
                year.steps.append(record)

    def _handling(self, years: dict[int, FileYear]) -> None:
        raised = suggestions_visible_to(self.reader).filter(
            held_with(self.mandate, "signers__mandate"), clock_from__isnull=False
        )
        once = raised.exclude(state=SuggestionState.MERGED)  # its signers are on the one that it joined
        once = once.select_related(None).only("accepted_on", "clock_from", "state", "title")
        for suggestion in once.annotate(is_planned=PLANNED_WITHOUT_DAY):  # type: ignore[no-redef]  # as in `listed`
            begun, title = suggestion.accepted_on or suggestion.clock_from, suggestion.title
            state = SuggestionState.HANDLING if suggestion.is_planned else suggestion.state
            if begun and begun.year in years and state in {SuggestionState.DRAFT, SuggestionState.SUBMITTED}:
                years[begun.year].submitted.append((title, suggestion.get_state_display()))
            elif begun and begun.year in years:
                years[begun.year].followed += 1
                years[begun.year].handled[title] = suggestion.get_state_display()
                years[begun.year].solved += state == SuggestionState.SOLVED
                years[begun.year].unsolved |= {state} - {SuggestionState.SOLVED}

    @property
    def done(self) -> list[DoneRow]:
        """Activities, attended or missed, and verified work, by day. An opening balance has no day of its own."""
        marked = Attendance.objects.filter(held_with(self.mandate), activity__state=ActivityState.HELD).filter(
            Q(presence__in=THERE) | Q(presence=Presence.ABSENT)
        )
        set_aside = self._sources.reasons_not_counted(attended(marked))
        rows = []
        for pk, begins, kind, title, presence, answer in marked.values_list(
            "pk", "activity__begins_at", "activity__kind", "activity__title", "presence", "answer"
        ):
            missed = pgettext("duty file", "on leave") if answer == Answer.EXCUSED else pgettext("duty file", "absent")
            marks: dict[str, str] = {Presence.ABSENT: missed, Presence.PARTLY: str(Presence.PARTLY.label)}
            reason = set_aside.get(f"attendance:{pk}") or set_aside.get(f"attendance:{pk}:absent", "")
            words = self._scored(title, f"attendance:{pk}", marks.get(presence, ""), reason)
            day = timezone.localdate(begins)
            rows.append(
                (day, self._name_of_kind(day, kind) if presence in THERE else str(DutyKind(kind).label), words, "")
            )
        rows += [
            (fact.day, self._name_of(fact), words, _period_of(fact))
            for fact, why in self._judged
            # what is listed apart stands here too if the points table has it, so that the lines add up
            if fact.kind not in APART or (fact.kind != DutyKind.BREACH and self._scores[fact.key].limits)
            if (words := self._told(fact, why))
        ]
        return [
            DoneRow(day=day, kind=kind, title=title, period=period)
            for day, kind, title, period in sorted([*rows, *self._granted()])
        ]

    def _granted(self) -> Iterator[tuple[date, str, str, str]]:
        """What the points table begins a year with, so that the lines add up to the points in the table of years."""
        scored = [year.year for year in self.years if year.points]
        entries = Entry.objects.filter(mandate=self.mandate, key="start", year__in=scored).order_by()
        for day, title, points in entries.values_list("day", "title").annotate(Sum("points")):
            if points:
                words = {"title": title, "state": pgettext("duty file", "points: %s") % number(points)}
                yield max(day, self.since), BASE.title, _("%(title)s (%(state)s)") % words, f"{day.year}年"

    def _told(self, fact: Fact, set_aside: SetAside | None) -> str:
        """Return the words for a record. One that does not count is left out, unless it has points all the same."""
        if not set_aside:
            return self._scored(_with_quantity(fact), fact.key, _part_of(fact))
        points = self._scores[fact.key].points
        words = _("%(title)s (listed apart; the ledger's score differs by %(points)s)")
        has_points = points and set_aside == SetAside.REPEATS
        return words % {"title": unmarked(fact.title), "points": number(points)} if has_points else ""

    def _scored(self, title: str, source: str, *marks: str) -> str:
        score = self._scores[source]
        points = pgettext("duty file", "points: %s") % number(score.points) if score.points else ""
        limits = (str(words) for limit, words in LIMITS.items() if limit in score.limits.values())
        notes = join_clauses(filter(None, (*marks, points, *limits)))
        return _("%(title)s (%(state)s)") % {"title": title, "state": notes} if notes else title

    @cached_property
    def _scores(self) -> dict[str, _Score]:
        """Of each record and attendance. A deputy of two levels has them under both mandates, which count once."""
        own = Q(mandate=self.mandate, year__range=(self.since.year, (end_of(self.mandate) or date.max).year))
        once = own | ~(Q(mandate=self.mandate) | Q(year__in=Entry.objects.filter(own).values("year")))
        entries = Entry.objects.filter(held_with(self.mandate), once).order_by("pk")
        scores: dict[str, _Score] = defaultdict(_Score)
        for key, points, limited_by in entries.values_list("key", "points", "limited_by"):
            score = scores[":".join(key.split(":")[:2])]
            score.points += points
            score.limits[key] = limited_by
        return scores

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
        earlier = [prior for year in years for prior in year.imported_problems]
        solved += sum(not (report.has_open_problem or report.has_dropped_problem) for report in earlier)
        codes = {item.code for item in items}
        inherited = sum(code not in codes for year in years for _year, _problem, code in year.inherited)
        listed = len(items) + len(earlier) + inherited
        yield _("Invitations this term: %(count)s") % {"count": invited}, _("attended"), came, _("of them")
        yield _("Problems listed for rectification: %(count)s") % {"count": listed}, _("completed"), solved, ""
        proposals = sum(year.proposal_count for year in years)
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
        yield _("Honours"), "", sum(len(year.honours) + year.untitled_honours for year in years), ""

    @property
    def since(self) -> date:
        return self.mandate.started_on or self.mandate.term.started_on

    @property
    def service(self) -> str:
        """Where the mandate was not held for the whole term. Why it ended is private."""
        return service_of(self.mandate)
