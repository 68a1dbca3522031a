"""What an outgoing term leaves behind: open cases with their deadlines, and roles to end."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.db import models
from django.db.models import Count, F, Q, QuerySet
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from documents.tables import Value
from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Mandate, Membership, PriorReport, Term
from evaluation.base.roster.seats.holding import KEPT, not_ended
from evaluation.cycle.opinion.queries import problems_put_off
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.plan.steps import with_step
from evaluation.cycle.plan.subjects import subject_name, subject_order
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.courses import first_years
from evaluation.cycle.rectification.problems.sums import undecided_by
from evaluation.cycle.rectification.queries import (
    FOLLOWED,
    OUTSTANDING,
    lists_visible_to,
    open_earlier_problems,
    with_disputes,
)
from evaluation.cycle.rectification.queries import visible_to as items_visible_to
from evaluation.cycle.rectification.states import DisputeState
from evaluation.cycle.rectification.todos import DECIDE, DECIDE_FOR_LEAVER, LIST, PLAN
from evaluation.cycle.rectification.transitions import decidable
from evaluation.outcomes.appraisal.presenters.file_year import put_off_in_words
from evaluation.outcomes.appraisal.queries import without_mandate
from evaluation.work.station import queries as station_queries
from evaluation.work.station.models import Concern
from evaluation.work.station.states import WAITING
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import STILL_OPEN, RuleBook, listed
from evaluation.work.suggestion.queries import visible_to as suggestions_visible_to
from evaluation.work.suggestion.states import State, SuggestionKind
from evaluation.work.suggestion.tables import SuggestionsTable


class TermChange:
    def __init__(self, by: Membership) -> None:
        self.by = by

    @cached_property
    def items(self) -> QuerySet[Item]:
        listed = with_disputes(items_visible_to(self.by), self.by)
        return listed.filter(OUTSTANDING).order_by(subject_order("assessment__"), "pk")

    @cached_property
    def _earlier(self) -> QuerySet[PriorReport]:
        return open_earlier_problems(self.by)

    @cached_property
    def _unlisted(self) -> QuerySet[Assessment]:
        """Those who have to rectify, and whose problems nobody has listed yet."""
        asked = Todo.objects.filter(kind=LIST.name, congress=self.by.congress_id)
        return lists_visible_to(self.by).filter(pk__in=asked.values("subject_id"))

    def _undecided(self) -> list[tuple[str, int, int]]:
        """Return name, year and number wherever problems still await the office's decision."""
        followed = Q(participation=Participation.ACTIVE) & with_step(Stage.RECTIFICATION)
        followed |= Q(participation=Participation.WITHDRAWN)
        lists = lists_visible_to(self.by).filter(followed, decidable.holds, plan__state__in=FOLLOWED)
        lists = lists.exclude(plan__on_paper__has_key=Stage.RECTIFICATION.value)
        counts = undecided_by(lists, "pk")
        named = lists.filter(pk__in=counts).order_by(subject_order(), "pk")
        return [(name, year, counts[pk]) for pk, name, year in named.values_list("pk", subject_name(), "plan__year")]

    def _put_off(self) -> list[tuple[str, int, int]]:
        """Return the same for those who were deferred or replaced."""
        named = problems_put_off(self.by).order_by("assessment")
        return list(named.values_list(subject_name("assessment__"), "assessment__plan__year").annotate(Count("pk")))

    @cached_property
    def put_off(self) -> str:
        return put_off_in_words(problems_put_off(self.by).count())

    @cached_property
    def suggestions(self) -> QuerySet[Suggestion]:
        return suggestions_visible_to(self.by).filter(STILL_OPEN).exclude(state=State.DRAFT).order_by("pk")

    @cached_property
    def concerns(self) -> QuerySet[Concern]:
        return station_queries.concerns_visible_to(self.by).filter(state__in=WAITING).order_by("pk")

    @cached_property
    def counts(self) -> dict[str, int]:
        closed = Q(state=State.CLOSED)
        undecided = Todo.objects.filter(kind__in=(DECIDE.name, DECIDE_FOR_LEAVER.name), congress=self.by.congress_id)
        sizes = _sizes(
            items=self.items,
            earlier=self._earlier,
            unlisted=self._unlisted,
            lists_undecided=undecided,
            concerns=self.concerns,
        )
        return {
            "items": sizes.pop("items") + sizes.pop("earlier") + sizes.pop("unlisted"),
            **self.suggestions.aggregate(suggestions=Count("pk", filter=~closed), planned=Count("pk", filter=closed)),
            **sizes,
        }

    @cached_property
    def running(self) -> Term | None:
        return Term.objects.filter(congress=self.by.congress_id, ended_on=None).first()

    @cached_property
    def accounts(self) -> int:
        """The number of people whose roles have lost their mandate, once the new roster is imported."""
        return without_mandate(self.by.congress).order_by().values("user").distinct().count()

    def sheet(self) -> tuple[list[str], list[list[Value]]]:
        """The handover list of open items for the next term, to be signed."""
        heading = [_("Deputy"), _("Kind"), _("Matter"), _("Status"), _("Due")]
        heading += [_("Days overdue"), _("Measure"), _("Year"), _("Suggestion number"), _("Handling unit")]
        rows = [*self._item_rows(), *self._undecided_rows(), *self._suggestion_rows(), *self._concern_rows()]
        standing = self._standing()
        filled = [[*row, *[""] * (len(heading) - len(row)), standing.get(str(row[0]), ""), ""] for row in rows]
        return [*heading, _("Still a deputy?"), _("Handed over to")], filled

    def _standing(self) -> dict[str, str]:
        """Return by distinct name who serves and who has left. Between two rosters that is not known."""
        serving = Mandate.objects.filter(not_ended(), term=self.running)
        if not serving.exclude(deputy__mandates__end_reason__in=KEPT).exists():
            return {}
        seated = set(serving.values_list("deputy", flat=True))
        return {
            name: _("In office") if mandate.deputy_id in seated else _("No longer a deputy")
            for mandate in Mandate.objects.filter(term__congress=self.by.congress_id).select_related("deputy")
            for name in (mandate.distinct_name, mandate.deputy.distinct_name)
        }

    def _item_rows(self) -> Iterator[list[Value]]:
        named = self.items.select_related(None).annotate(
            name=subject_name("assessment__"), year=F("assessment__plan__year")
        )
        raised_in = first_years(named)
        for item in named:
            deadline = [item.due, _days_overdue(item.due_on) if item.is_owed else None]
            yield [
                item.name,
                _("Rectification"),
                item.problem,
                item.state_label if item.is_open else str(DisputeState.WAITING.label),
                *deadline,
                item.measure,
                raised_in.get(item.code, item.year),
                "",
            ]
        for name, year in self._unlisted.order_by(subject_order(), "pk").values_list(subject_name(), "plan__year"):
            yield [name, _("Rectification"), str(PLAN.title), _("Not begun"), None, None, "", year, ""]
        for report in self._earlier:
            name, state = report.mandate.distinct_name, _("Open, imported with an earlier report")
            yield [name, _("Rectification"), report.problem, state, None, None, "", report.year, ""]

    def _undecided_rows(self) -> Iterator[list[Value]]:
        """By number: a charge that nobody has looked into does not go through many hands."""
        kinds = _("Problems raised in the evaluation"), _("Opinions about a deputy who did not report")
        for kind, rows in zip(kinds, (self._undecided(), self._put_off()), strict=True):
            for name, year, count in rows:
                matter = ngettext("%(count)s problem", "%(count)s problems", count) % {"count": count}
                yield [name, kind, matter, _("Undecided"), None, None, "", year, ""]

    def _suggestion_rows(self) -> Iterator[list[Value]]:
        book = RuleBook(self.by.congress_id)
        planned = _("Being solved or planned, with no deadline recorded")
        numbered = _("%(series)s, no. %(number)s")
        under_way: Any = listed(self.suggestions)  # `listed` adds annotations
        table = SuggestionsTable(under_way, book)  # the cells are those of the list of suggestions
        for case in under_way:
            due, state = table.render_due(case), table.value_state(case, case.get_state_display())
            yield [
                table.render_first_signer(case, case.first_signer),
                str(SuggestionKind(case.kind).label),
                case.title,
                planned if case.is_planned else state,
                due,
                _days_overdue(due),
                "",
                case.accepted_on and case.accepted_on.year,
                numbered % {"series": case.series, "number": case.number} if case.number else "",
                case.lead or "",
            ]

    def _concern_rows(self) -> Iterator[list[Value]]:
        """By receipt number: the list goes through many hands, and a voter's words do not."""
        book = station_queries.RuleBook(self.by.congress_id)
        for concern in self.concerns:
            name = concern.addressed_to.distinct_name if concern.addressed_to else ""
            matter = f"{concern.station.name} {_('Receipt number')} {concern.number}"
            due = station_queries.due_on(concern, book.on(concern.clock_from))
            yield [
                name,
                _("Voter's concern"),
                matter,
                concern.get_state_display(),
                due,
                _days_overdue(due),
                "",
                None,
                "",
            ]


def _days_overdue(due_on: date | None) -> int | None:
    today = timezone.localdate()
    return (today - due_on).days if due_on and due_on < today else None


def _sizes(**named: QuerySet[Any]) -> dict[str, int]:
    """Count all in one query."""
    first, *others = (
        rows.order_by().values_list(models.Value(name)).annotate(size=Count("pk")) for name, rows in named.items()
    )
    return dict.fromkeys(named, 0) | dict(first.union(*others, all=True).order_by())
