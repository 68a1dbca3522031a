"""The speaking clock: the truth is what is on record (seconds used, and since when it runs), never a browser."""

from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.errors import ClockBusy, ClockWrong, ReportsInWriting
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.queries import speaking_item
from evaluation.cycle.meeting.states import ClockState
from evaluation.cycle.meeting.transitions import PAUSE_CLOCK, START_CLOCK, STOP_CLOCK


@action(START_CLOCK)
def start_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """Start, or go on after a pause or a stop pressed by mistake. Raises ClockBusy while another one runs."""
    if agenda_item.written:
        raise ReportsInWriting(name=agenda_item.subject.name)
    busy = speaking_item(agenda_item.meeting)
    if busy is not None and busy.pk != agenda_item.pk:
        raise ClockBusy(name=busy.subject.name)
    _check(agenda_item, ClockState.WAITING, ClockState.PAUSED, ClockState.DONE)
    agenda_item.clock, agenda_item.running_since = ClockState.RUNNING, timezone.now()
    agenda_item.save()
    return Logged(agenda_item)


@action(PAUSE_CLOCK)
def pause_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """Pause the clock; what was used stays on record. Raises ClockWrong when it does not run."""
    _check(agenda_item, ClockState.RUNNING)
    return _halt(agenda_item, ClockState.PAUSED)


@action(STOP_CLOCK)
def stop_clock(*, agenda_item: AgendaItem, by: Membership) -> Logged[AgendaItem]:
    """End the speech and put the time used on record, overrun included. Raises ClockWrong when nothing was started."""
    _check(agenda_item, ClockState.RUNNING, ClockState.PAUSED)
    return _halt(agenda_item, ClockState.DONE)


def _check(agenda_item: AgendaItem, *states: ClockState) -> None:
    if agenda_item.clock not in states:
        raise ClockWrong(clock=agenda_item.get_clock_display())


def _halt(agenda_item: AgendaItem, state: ClockState) -> Logged[AgendaItem]:
    if agenda_item.running_since is not None:
        running = (timezone.now() - agenda_item.running_since).total_seconds()
        agenda_item.used_seconds += max(0, round(running))
    agenda_item.clock, agenda_item.running_since = state, None
    agenda_item.save()
    return Logged(agenda_item, {"used": agenda_item.used_seconds})
