"""Proposed days for the stages, in their order. A person looks at a proposal before it is saved."""

from calendar import monthrange
from collections.abc import Mapping
from datetime import date, timedelta

from evaluation.base.core.calendar import working_days_from
from evaluation.cycle.plan.recognition.dates import same_day
from evaluation.cycle.plan.stages import dated_after, known_stages, stages_before
from evaluation.cycle.plan.states import Stage

Days = tuple[date, date]
AT_LEAST = timedelta(days=30)  # default: the least that a whole year's round gets when all its days are over


def in_order(schedule: Mapping[str, Days], process: str) -> dict[str, Days]:
    """The same days, but no stage begins before one that it follows begins, or ends before that one ends."""
    ordered: dict[str, Days] = {}
    for stage in known_stages(process):
        if stage in schedule:
            earlier = [ordered[other] for other in dated_after(stage, process) if other in ordered]
            spans = [schedule[stage], *earlier]
            ordered[stage] = max(first for first, _last in spans), max(last for _first, last in spans)
    return ordered


def years_later(schedule: Mapping[str, Days], years: int, process: str) -> dict[str, Days]:
    """Return the same days in another year.

    Whole months stay whole. Any other day off gives way to the next working day, or to the month's last.
    """

    def moved(first: date, last: date) -> Days:
        begins, ends = same_day(first, years), same_day(last, years)
        if first.day == 1 and last == _end_of_month(last):
            return begins, _end_of_month(ends)
        return _worked(begins, _end_of_month(begins)), _worked(ends, _end_of_month(ends))

    later = {stage: moved(*days) for stage, days in schedule.items()}
    return in_order(later, process) if in_order(schedule, process) == schedule else later


def _end_of_month(day: date) -> date:
    return day.replace(day=monthrange(day.year, day.month)[1])


def _worked(day: date, latest: date) -> date:
    """The first working day from `day` to `latest`, else the last one before."""
    following = working_days_from(day, 0)
    return following if following <= latest else working_days_from(day, -1)


def around(usual: Mapping[str, Days], stated: Mapping[str, Days], today: date, process: str) -> dict[str, Days]:
    """Return the usual days of the stages that a text leaves undated: around its meeting, else not before today."""
    if Stage.MEETING in stated and Stage.MEETING in usual:
        (first, last), (usual_first, usual_last) = stated[Stage.MEETING], usual[Stage.MEETING]
        preparing = stages_before(Stage.MEETING, process)
        shifts = {stage: first - usual_first if stage in preparing else last - usual_last for stage in usual}
        usual = {stage: (days[0] + shifts[stage], days[1] + shifts[stage]) for stage, days in usual.items()}
    elif not stated and all(first.year >= today.year for first, _last in usual.values()):
        usual = {**usual, **reschedule(usual, today, process)}
    begins = stated[Stage.DEPLOYMENT][0] if Stage.DEPLOYMENT in stated else date.min
    usual = {stage: (max(first, begins), max(last, begins)) for stage, (first, last) in usual.items()}
    return {
        stage: (_worked(first, date(first.year, 12, 31)), _worked(last, date(last.year, 12, 31)))
        for stage, (first, last) in in_order({**usual, **stated}, process).items()
        if stage not in stated
    }


def reschedule(schedule: Mapping[str, Days], today: date, process: str) -> dict[str, Days]:
    """The stages that are over, moved to today and after, and those that have to move to stay behind them.

    They end before the next stage that is not over; where there is none, with the year, or after `AT_LEAST`.
    Where that leaves less than `AT_LEAST` after a meeting that is moved, all stages move.
    """
    over = {stage: days for stage, days in schedule.items() if days[1] < today}
    if not over:
        return {}
    begins, ended = min(first for first, _last in over.values()), max(last for _first, last in over.values())
    others = [last for stage, (_first, last) in schedule.items() if stage not in over]
    latest = max(date(today.year, 12, 31), today + AT_LEAST, *others)
    until = min(others, default=latest)
    if others and Stage.MEETING in over and until - today < over[Stage.MEETING][1] - begins + AT_LEAST:
        over, until = dict(schedule), latest
        begins, ended = min(first for first, _last in over.values()), max(others)
    took, room = (ended - begins).days, (until - today).days

    def moved(day: date) -> date:
        passed = (day - begins).days
        return working_days_from(today + timedelta(days=passed * min(room, took) // took if took else 0), 0)

    later = {stage: (moved(first), moved(last)) for stage, (first, last) in over.items()}
    proposed = in_order({**schedule, **later}, process)
    return {stage: days for stage, days in proposed.items() if days != schedule[stage]}
