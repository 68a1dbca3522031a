"""The tables that span several stages: the deputies of a year, and the lower congresses."""

from typing import TYPE_CHECKING, Any

from django.db.models import Q, prefetch_related_objects
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape, format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.statements.problems import ProblemCounts
from evaluation.base.core.tables import Column, NumberColumn, Table
from evaluation.base.core.wording import labelled
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.presenters.subject_column import SubjectColumn
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Delivery, Participation, Stage
from evaluation.cycle.plan.subjects import subject_columns, subject_search
from evaluation.cycle.plan.wording import days_words
from evaluation.cycle.rectification.problems.account import accounts_of
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.queries import fed_back_on, letter_follows
from evaluation.cycle.result.states import ResultState
from workflows.overview.vote_bars import keys_of, vote_bar
from workflows.overview.year_results import YearResults, readable_results, second_results_of

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from evaluation.cycle.plan.models import Assessment
    from evaluation.cycle.result.models import Result
    from workflows.overview.subordinates import Subordinate
    from workflows.overview.year import Year

    Cell = Callable[[Any, Year], tuple[object, str]]  # returns a cell's value and its CSS class, such as "late"


def report(assessment: Any, year: Year) -> tuple[object, str]:
    duty_report = getattr(assessment, "report", None)
    if duty_report is None:
        return None, ""
    if {ReportState.DRAFTING: "drafting", ReportState.SUBMITTED: "review"}.get(duty_report.state) in year.plan.on_paper:
        return gettext("Stage done on paper"), "done"
    if duty_report.waiver_reason:
        return gettext("Revision waived"), ""
    label = ReportState(duty_report.state).label
    if duty_report.state == ReportState.ACCEPTED:
        return label, "done"
    if assessment.report_is_open:
        return label, "late" if (assessment.report_due_on or year.today) < year.today else "now"
    return gettext("Not entered") if duty_report.state == ReportState.DRAFTING else label, ""


def opinions(assessment: Any, _year: Year) -> tuple[object, str]:
    return assessment.opinions_kept, ""


def meeting(assessment: Any, _year: Year) -> tuple[object, str]:
    state = assessment.meeting_state
    return (MeetingState(state).label, "done" if state == MeetingState.CLOSED else "now") if state else (None, "")


def result(assessment: Any, _year: Year) -> tuple[object, str]:
    """Return a deputy's result in words. A user who may not read the result sees only that it was counted."""
    vote_result = getattr(assessment, "result", None)
    if vote_result is None:
        return None, ""
    if not assessment.reads_result:
        return gettext("counted"), ""
    by_hand = vote_result.tally.way if vote_result.tally else ""
    return " · ".join(filter(None, [vote_result.summary, str(ResultState(vote_result.state).label), by_hand])), ""


def feedback(assessment: Any, year: Year) -> tuple[object, str]:
    """Return the day of the feedback, or that it is owed or objected to. It has the readers of the result."""
    if not assessment.reads_result:
        return None, ""
    vote_result = assessment.result
    if vote_result.state == ResultState.DISPUTED and not assessment.is_folded:
        return ResultState.DISPUTED.label, "late"
    if day := fed_back_on(vote_result):
        return days_words(day, day, year.plan.year), ""
    if Stage.FEEDBACK in assessment.plan.on_paper:
        return gettext("Stage done on paper"), ""
    return gettext("No feedback yet"), "wait"


def items(assessment: Any, _year: Year) -> tuple[object, str]:
    raised, closed = assessment.items_all - assessment.items_declined, assessment.items_over - assessment.items_declined
    if assessment.items_disputed:
        return gettext("%(over)s/%(of)s, disputed") % {"over": closed, "of": raised}, "late"
    if not raised:
        return None, ""
    if assessment.is_escalated:
        return gettext("%(over)s/%(of)s, escalated") % {"over": closed, "of": raised}, "late"
    if carried := assessment.items_carried:
        template = gettext("%(over)s/%(of)s, carried over: %(carried)s")
        return template % {"over": closed, "of": raised, "carried": carried}, "now"
    return f"{closed}/{raised}", "done" if closed == raised else "now"


class StageColumn(Column):
    """A column that shows each deputy's state in one stage. It is empty for a deputy who no longer takes part."""

    def __init__(self, verbose_name: Any, stage: Cell, **options: Any) -> None:
        super().__init__(verbose_name, **options)
        self.stage = stage

    def render(self, record: Assessment, table: YearTable) -> object:  # type: ignore[override]  # called by name
        value, mark = self._stage_of(record, table)
        return format_html('<span class="state {}">{}</span>', mark, value) if mark else value

    def value(self, record: Assessment, table: YearTable) -> object:
        return self._stage_of(record, table)[0]

    def _stage_of(self, record: Assessment, table: YearTable) -> tuple[object, str]:
        return self.stage(record, table.year) if record.participation == Participation.ACTIVE else (None, "")


def _second_report(first: Assessment, second: Result) -> SafeString:
    """Return a link that says how a second report ended: its grade, or else whether it is still poor."""
    is_poor = is_poor_result(second, rules_of(second.assessment.plan))
    ending = second.summary or (gettext("Poor result") if is_poor else gettext("No longer poor"))
    address = reverse("assessment", args=[first.code])
    mark, title = "late" if is_poor else "done", gettext("Second report")
    return format_html('<a class="state {}" href="{}#meeting">{} {}</a>', mark, address, title, ending)


def _rows_behind(year: Year, figure: str) -> Q:
    if figure == "poor":
        return Q(pk__in=[result.assessment_id for result in YearResults(year).poor])
    return {
        "reported": Q(report__state=ReportState.ACCEPTED),
        "counted": Q(result__isnull=False),
        "late": Q(is_late=True),
        "escalated": Q(is_escalated=True),
    }.get(figure, Q())


class YearTable(Table):
    """The year's overview, with a row for each deputy and a column for each stage.

    `show` keeps only the rows behind one figure: reported, counted, late, escalated or poor.
    """

    list_key = "overview.year"
    search = subject_search()
    per_page = 30
    looks = "cards brief named"
    reads = (
        "code",
        "plan",
        "participation",
        "participation_reason",
        "delivery",
        "group__name",
        "report__state",
        "report__waiver_reason",
        "report__accepted__words_low",
        "report__accepted__saved_at",
        "report__accepted__on_paper",
        "result__state",
        "result__abstained",
        "result__invalid_rows",
        "result__due",
        "result__present",
        "result__notified_at",
        "result__grade",
        "result__standing_json",
        "result__tally__times_typed",
        *subject_columns(),
    )
    name = SubjectColumn(_("Deputy"))
    group = Column(_("Group"), accessor="group__name", visible=False)
    participation = Column(_("Participation"), visible=False)
    is_late = Column(_("Late"), visible=False)
    report = StageColumn(_("Report"), report)
    opinions = StageColumn(_("Opinions"), opinions)
    meeting = StageColumn(_("Meeting"), meeting, visible=False)
    result = StageColumn(_("Vote"), result)
    feedback = StageColumn(_("Feedback"), feedback, exclude_from_export=True)
    items = StageColumn(_("Rectification"), items, exclude_from_export=True)
    items_all = Column(_("Problems raised"), visible=False)
    items_over = Column(_("Problems no longer open"), visible=False)

    def __init__(self, year: Year, show: str = "") -> None:
        behind_figure = _rows_behind(year, show)
        super().__init__(year.lines.filter(behind_figure), exclude=year.stages_left_out)
        self.year, self.title, self.is_filtered = year, year.plan.title, bool(behind_figure)
        self.keys: list[tuple[str, str]] = []  # the key to the bars, once a row has one
        self._seconds: dict[int, Result] = {}

    def complete(self, rows: Sequence[Any]) -> None:
        """Add to each row whether the user may read its result, and its counts of problems.

        Problems are counted only for deputies who have an item or have reported. Until then, opinions still come in.
        """
        unrated = {Delivery.WRITTEN} if not self.year.rules.written_on_ballot and self.year.counts["graded"] else ()
        begun = [row for row in rows if row.items_all or getattr(row, "result", None) or row.delivery in unrated]
        accounts = accounts_of(begun) if begun and "items" not in self.year.stages_left_out else {}
        self._add_results(rows)
        for row in rows:
            counts = accounts[row.pk].counts if row.pk in accounts else ProblemCounts()
            row.items_all, row.items_disputed = counts.raised, counts.disputed
            row.items_declined, row.items_carried = counts.not_taken_up, counts.carried
            unmended = counts.still_open + counts.undecided + counts.carried + counts.disputed
            row.items_over = counts.raised - unmended

    def _add_results(self, rows: Sequence[Any]) -> None:
        graded = [row.pk for row in rows if getattr(row, "result", None)]
        readable = readable_results(self.year).filter(assessment__in=graded).values_list("assessment", "is_folded")
        folded = dict(readable) if graded else {}
        for row in rows:
            row.plan = self.year.plans[row.plan_id]
            row.reads_result, row.is_folded = row.pk in folded, folded.get(row.pk, False)
        if folded and not self.exported:
            results = [row.result for row in rows if row.reads_result]
            has_letters = any(map(letter_follows, self.year.plans.values()))
            prefetch_related_objects(results, "grades", *["handovers"] * has_letters)
            self._seconds = second_results_of(self.year, results)
            self.keys = keys_of(self.year.rules.scale) if any(result.grades.all() for result in results) else []

    def render_report(self, record: Any, column: StageColumn) -> object:
        """Show an accepted report's words and day, to the plan's own congress."""
        version = record.report.accepted if hasattr(record, "report") else None
        if not (version and self.year.inside and record.participation == Participation.ACTIVE):
            return column.render(record, self)
        day = timezone.localdate(version.saved_at)
        length = gettext("On paper") if version.on_paper else gettext("%(count)s words") % {"count": version.words_low}
        return format_html("{} <small>{}</small>", length, days_words(day, day, self.year.plan.year))

    def render_result(self, record: Any, column: StageColumn) -> object:
        """Show the votes and the grade. Until there is a result, show how far the deputy's meeting has come."""
        if record.participation != Participation.ACTIVE or (hasattr(record, "result") and not record.reads_result):
            return column.render(record, self)
        if not record.reads_result:
            return meeting(record, self.year)[0]
        is_poor = is_poor_result(record.result, rules_of(record.plan))
        grade = record.result.summary or (gettext("Poor result") if is_poor else "")
        badge = format_html('<b class="state late">{}</b>', grade) if is_poor else grade
        shown = format_html("{} {}", vote_bar(record.result, self.year.rules.scale), badge)
        if second := self._seconds.get(record.pk):
            shown = format_html("{} {}", shown, _second_report(record, second))
        if record.is_folded:
            return format_html("<details><summary>{}</summary>{}</details>", gettext("counted"), shown)
        return shown

    def render_items(self, record: Any, column: StageColumn) -> object:
        return self._leading_to("measures", record, column.render(record, self))

    def _leading_to(self, chapter: str, record: Any, figure: object) -> object:
        """Return a figure as a link to its rows on the deputy's page."""
        if not (figure and self.year.inside):
            return figure
        return format_html('<a href="{}#{}">{}</a>', reverse("assessment", args=[record.code]), chapter, figure)

    def render_name(self, record: Any, value: str) -> SafeString:
        parts = [escape(value)]
        if self.year.inside:
            parts = [format_html('<a href="{}">{}</a>', reverse("assessment", args=[record.code]), value)]
        if record.group:
            parts.append(format_html('<span class="unseen">{}</span>', record.group))
        if record.is_late:
            parts.append(format_html('<span class="state late">{}</span>', gettext("late")))
        if record.participation != Participation.ACTIVE:
            label = record.get_participation_display()
            reason = self.year.inside and not record.ended_with_term and record.participation_reason
            parts.append(format_html('<p class="soft">{}</p>', labelled(label, reason) if reason else label))
        return SafeString(" ".join(parts))

    def render_opinions(self, record: Any, column: StageColumn) -> object:
        """Show the number of opinions and, if it differs, the number collected before the meeting."""
        total = self._leading_to("opinions", record, column.value(record, self))
        if total is None or record.opinions_collected == record.opinions_kept:
            return total
        part = gettext("collected beforehand: %d") % record.opinions_collected
        return format_html("{} <small>{}</small>", total, part)

    def value_report(self, record: Any, column: StageColumn) -> object:
        """Export the plain state. Without these, the library would export what the page shows, with its markup."""
        return column.value(record, self)

    value_opinions = value_result = value_report

    def value_name(self, value: str) -> str:
        return value

    def value_is_late(self, value: bool) -> str:  # noqa: FBT001
        return gettext("yes") if value else gettext("no")


class PartColumn(NumberColumn):
    """A count out of all reporting deputies, shown as 3/9 on the page and as 3 in the Excel file."""

    def render(self, value: int | None, record: Subordinate) -> str:  # type: ignore[override]  # called by name
        return f"{value}/{record.deputies}" if value is not None else ""

    def value(self, value: int | None) -> int | None:
        return value


class SubordinatesTable(Table):
    """The progress of the lower congresses. A congress without a plan has empty cells."""

    list_key = "overview.subordinates"
    looks = "cards sums"
    title = _("Lower-level congresses")
    congress = Column(_("Congress"), accessor="name", order_by="name")
    plan = Column(
        _("Plan"),
        accessor="title",
        linkify=lambda record: reverse("year_of", args=[record.code]) if record.code else None,
    )
    year = Column(_("Year"), visible=False)
    state = Column(_("Status"), accessor="status", visible=False)
    stage = Column(_("Current stage"))
    deputies = NumberColumn(_("Reporting deputies"), visible=False)
    accepted = PartColumn(_("Reports accepted"))
    counted = PartColumn(_("Counted"))
    published = NumberColumn(_("Results published"))
    late = NumberColumn(_("Late"))
    items_open = NumberColumn(_("Open items"))
    items_overdue = NumberColumn(_("Overdue items"))
    items_disputed = NumberColumn(_("Disputed items"))

    def __init__(self, lines: Sequence[Subordinate]) -> None:
        super().__init__(lines)

    def render_plan(self, value: str | None, record: Subordinate | None = None) -> str:
        if not value and record and record.year:
            return gettext("Single meetings only")
        return value or gettext("No plan has been published yet.")

    def render_stage(self, record: Subordinate, value: str) -> str:
        return " · ".join(filter(None, [record.status, value]))

    def value_stage(self, value: str) -> str:
        return value
