"""Lays out a plan's stages on a timeline: whom each concerns, its days in words, and a bar over the months."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date, timedelta

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.base.cases.deadlines import months_after
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.declaring import own_steps_of, with_own_steps
from evaluation.cycle.plan.own_steps.wording import counted_words
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.stages import After, DefinedStage, known_stages
from evaluation.cycle.plan.states import IN_FORCE, Stage
from evaluation.cycle.plan.wording import days_words
from workflows.overview.stage_progress import StageProgress, progress_of

MOST_LABELS = 5  # of months; on a longer timeline only some have one
THINNEST_BAR = 2.0  # per cent, so that a single day can be seen
Span = tuple[date, date]


@dataclass(frozen=True, slots=True)
class TimelineRow:
    """One stage. `bar` is where its bar begins and how wide it is, in per cent. `step` is set for an own step."""

    stage: DefinedStage
    step: OwnStep | None
    when: str
    progress: StageProgress | None
    bar: tuple[float, float] | None


class Timeline:
    """The stages of one plan as one reader sees them. A draft has no progress."""

    def __init__(self, plan: Plan, reader: Membership) -> None:
        self.plan, self._rules, self._schedule = plan, rules_of(plan), schedule_of(plan)
        self._progress: Mapping[str, StageProgress] = progress_of(plan, reader) if plan.state in IN_FORCE else {}
        self._steps = {step.key: step for step in own_steps_of(plan)}
        shown = {*(stage.key for stage in stages_under(self._rules, plan.process)), *self._progress, *self._schedule}
        shipped = [stage for key, stage in known_stages(plan.process).items() if key in shown]
        self._stages = with_own_steps(plan, shipped, list(self._steps.values()))
        self._spans = {stage.key: span for stage in self._stages if (span := self._span_of(stage))}
        days = [day for span in self._spans.values() for day in span] or [timezone.localdate()]
        self._first, self._end = min(days).replace(day=1), months_after(max(days).replace(day=1), 1)

    @property
    def rows(self) -> Iterator[TimelineRow]:
        for stage in self._stages:
            step, progress = self._steps.get(stage.key), self._progress.get(stage.key)
            yield TimelineRow(stage, step, self._when(stage), progress, self._bar_of(stage))

    @property
    def months(self) -> list[tuple[str, float]]:
        """Return the names of months, each with where it begins."""
        count = 12 * (self._end.year - self._first.year) + self._end.month - self._first.month
        stride = -(-count // MOST_LABELS)
        firsts = (months_after(self._first, number) for number in range(0, count - stride + 1, stride))
        as_month = pgettext("date format of a month", "M")
        return [(date_format(first, as_month), self._place_of(first)) for first in firsts]

    @property
    def today(self) -> float | None:
        """Return where today lies, or None if it is outside the timeline."""
        today = timezone.localdate()
        return self._place_of(today) if self._first <= today < self._end else None

    def _place_of(self, day: date) -> float:
        return 100 * (day - self._first).days / (self._end - self._first).days

    def _counted(self, stage: DefinedStage) -> After | None:
        """Return the stage's counted deadline, which for the feedback is one of the plan's rules."""
        if stage.key == Stage.FEEDBACK and self._rules.feedback_days:
            return After(Stage.MEETING, days=self._rules.feedback_days)
        return None if stage.key in self._schedule else stage.due

    def _when(self, stage: DefinedStage) -> str:
        step = self._steps.get(stage.key)
        if step and step.due_on:
            return _("By %(day)s") % {"day": days_words(step.due_on, step.due_on, self.plan.year)}
        if stage.key == Stage.RECTIFICATION and self._rules.rectify_within:
            return self._rules.rectify_within  # it stands in place of the stage's last day
        if due := self._counted(stage):
            return counted_words(due)
        return days_words(*self._schedule[stage.key], self.plan.year) if stage.key in self._schedule else ""

    def _span_of(self, stage: DefinedStage) -> Span | None:
        """Return the days of the stage's bar. A counted deadline is drawn from the planned days of its event."""
        step = self._steps.get(stage.key)
        if step and step.due_on:
            return step.due_on, step.due_on
        due = self._counted(stage)
        if due is None or stage.key in self._schedule:
            return self._schedule.get(stage.key)
        event = self._schedule.get(due.stage) or self._schedule.get(Stage.MEETING)
        if event is None:
            return None
        first, last = event
        return (due.counted_from(first), due.counted_from(last)) if due.is_before else (last, due.counted_from(last))

    def _bar_of(self, stage: DefinedStage) -> tuple[float, float] | None:
        if stage.key not in self._spans:
            return None
        first, last = self._spans[stage.key]
        width = max(self._place_of(last + timedelta(days=1)) - self._place_of(first), THINNEST_BAR)
        return min(self._place_of(first), 100 - width), width
