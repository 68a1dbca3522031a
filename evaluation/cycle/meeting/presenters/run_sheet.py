"""The run sheet as a page shows it: done lines, the open step, lines to come."""

from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.count.shortfalls import low_turnout_in_hall
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.meeting.presenters.clock import Clock
from evaluation.cycle.meeting.presenters.counted_script import open_call
from evaluation.cycle.meeting.presenters.outcome import to_announce
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.queries import agenda_of, done_steps, rules_of, steps_for
from evaluation.cycle.meeting.run_sheet.checks import Check, checks_for
from evaluation.cycle.meeting.states import HELD, NOT_OVER, ClockState
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.meeting.wording import WORDING, step_label

DONE, NOW, NEXT = "done", "now", "next"
SOON = 3  # steps to come that the clerk sees


@dataclass(frozen=True, slots=True)
class Line:
    """One line of the sheet. `skipped` is why it was passed over, if it was."""

    number: int
    key: str
    label: str
    state: str
    at: datetime | None = None
    who: str = ""
    skipped: str = ""
    can_undo: bool = False


@dataclass(frozen=True, slots=True)
class OpenStep:
    """What the clerk has in front of the eyes."""

    step: RunSheetStep
    label: str
    sentence: str
    button: str
    checks: list[Check]
    agenda_item: AgendaItem | None
    clock: Clock | None
    calls_run_off: bool = False  # a tie is open, so the chair calls its run-off before this step

    @property
    def ready(self) -> bool:
        return all(check.met for check in self.checks if check.blocks)

    @property
    def waits(self) -> str:
        """Not empty while officers are not asked for their PINs yet: something is to be put right elsewhere first."""
        return "yes" if self.step.kind in steps.BY_OFFICERS and any(check.missing for check in self.checks) else ""

    @property
    def desk_waits(self) -> bool:
        """Too few have checked in: the red button leads to the desk."""
        return self.step.kind in {steps.SIGN_IN, steps.QUORUM} and not self.ready

    @property
    def clock_waits(self) -> bool:
        """The speech itself comes first: the red button is the clock's until it has been stopped."""
        return (
            self.step.kind == steps.REPORT
            and self.agenda_item is not None
            and not self.agenda_item.written
            and self.agenda_item.clock != ClockState.DONE
        )


@dataclass(frozen=True, slots=True)
class Sheet:
    meeting: Meeting
    lines: list[Line]
    now: OpenStep | None

    @property
    def before(self) -> list[Line]:
        return [line for line in self.lines if line.state == DONE]

    @property
    def earlier(self) -> list[Line]:
        """Folded away: the clerk needs what is open, and the line before it."""
        return self.before[:-1]

    @property
    def latest(self) -> list[Line]:
        return self.before[-1:]

    @property
    def number(self) -> int:
        """Of the step that is open."""
        return len(self.before) + 1

    @property
    def soon(self) -> list[Line]:
        return self._after[:SOON]

    @property
    def later(self) -> list[Line]:
        """Folded away as well."""
        return self._after[SOON:]

    @property
    def _after(self) -> list[Line]:
        return [line for line in self.lines if line.state == NEXT]


def sheet_of(meeting: Meeting) -> Sheet:
    """The whole sheet in a handful of queries, whatever the number of deputies."""
    agenda = {item.order: item for item in agenda_of(meeting)}
    todo, done = steps_for(meeting, agenda), done_steps(meeting)
    due = next((step for step in todo if step.key not in done), None)
    last = max(done.values(), key=lambda row: row.pk, default=None) if meeting.state in NOT_OVER else None
    lines = []
    for number, step in enumerate(todo, start=1):
        label, row = _label(step, agenda.get(step.order)), done.get(step.key)
        if row is None:
            lines.append(Line(number, step.key, label, NOW if step == due else NEXT))
        else:
            skipped, can_undo = str(row.facts.get("skipped", "")), row == last and step.can_be_undone
            lines.append(Line(number, step.key, label, DONE, row.at, row.by.user.name, skipped, can_undo))
    if due is None or meeting.state not in HELD:
        return Sheet(meeting, lines, None)
    now = _open_step(meeting, due, agenda.get(due.order), is_after_result=steps.ANNOUNCE in done)
    return Sheet(meeting, lines, now)


def _name(agenda_item: AgendaItem | None) -> str:
    return agenda_item.subject.name if agenda_item else ""


def _is_written(step: RunSheetStep, agenda_item: AgendaItem | None) -> bool:
    return step.kind == steps.REPORT and agenda_item is not None and agenda_item.written


def _label(step: RunSheetStep, agenda_item: AgendaItem | None) -> str:
    name = _name(agenda_item)
    return _("Written report: %(name)s") % {"name": name} if _is_written(step, agenda_item) else step_label(step, name)


def _tie_is_open() -> Check:
    """A hint only: the office may close the meeting and hold the run-off on another day."""
    return Check(_("The tie is decided in a run-off"), met=False, blocks=False)


def _open_step(
    meeting: Meeting, step: RunSheetStep, agenda_item: AgendaItem | None, *, is_after_result: bool
) -> OpenStep:
    name, written = _name(agenda_item), _is_written(step, agenda_item)
    button = _("Written report noted: continue") if written else str(WORDING[step.kind].button) % {"name": name}
    if step.kind == steps.QUORUM and (short := low_turnout_in_hall(meeting)) and not short.by_law:
        button = _("Report the attendance and continue")
    call = open_call(meeting) if is_after_result else ""
    is_read_in_full = step.kind == steps.ANNOUNCE and bool(to_announce(meeting))  # beside the pages of the wall
    return OpenStep(
        step=step,
        label=_("Hold a run-off") if call else _label(step, agenda_item),
        sentence="" if is_read_in_full else call or sentence(meeting, step),
        calls_run_off=bool(call),
        button=button,
        checks=[*checks_for(meeting, step), *([_tie_is_open()] if call else [])],
        agenda_item=agenda_item,
        clock=Clock.of(agenda_item, rules_of(meeting).minutes_limit) if agenda_item else None,
    )
