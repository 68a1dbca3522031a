"""The numbering series (会次) to propose for a suggestion. The yearly report counts by it."""

import re
from collections import defaultdict
from datetime import date, timedelta
from itertools import pairwise

from django.db.models.functions import TruncDate

from evaluation.base.cases.models import Step
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Activity
from evaluation.work.duty.states import ActivityState

BETWEEN_MARK, _BETWEEN = "闭会", "闭会期间"  # any series with the mark in its name is one between sessions
_LONGEST_SESSION = timedelta(days=7)  # days further apart say nothing about those between them


def between_after(session: str) -> str:
    """Return the series of what a session's list holds from after the session: 十五届人大三次会议闭会期间."""
    return session[:56] + _BETWEEN


def sessions_in(title: str) -> set[str]:
    """Return the sessions that a title names, in one spelling; none if it is about the time between two."""
    number = r"([一二三四五六七八九十]{1,3})"
    named = (
        []
        if re.search(f"{BETWEEN_MARK}|以来", title)
        else re.findall(f"{number}届(?:人大|人民代表大会)?第?{number}次", title)
    )
    return {f"{term}届人大{session}次会议" for term, session in named}


class KnownSeries:
    """A session's days are those on which its suggestions were raised, and those that the calendar gives it."""

    def __init__(self, congress_id: int, term_id: int) -> None:
        numbered = Step.objects.filter(
            action="suggestion.submit", case__suggestion__term=term_id, case__suggestion__number__isnull=False
        )
        raised = numbered.annotate(day=TruncDate("at")).values_list("case__suggestion__series", "day")
        self._days: defaultdict[str, list[date]] = defaultdict(list)  # the series begun last comes last
        for series, day in raised.order_by("day").distinct():
            self._days[series].append(day)
        sessions = Activity.objects.filter(congress=congress_id, kind=DutyKind.SESSION)
        self._calendar = list(
            sessions.exclude(state=ActivityState.CANCELLED).values_list(TruncDate("begins_at"), TruncDate("ends_at"))
        )

    def proposed_for(self, raised_on: date | None) -> str:
        """Empty on the day of a session whose name no suggestion has yet."""
        if raised_on is None:
            return ""
        sittings = [(first, last) for first, last in self._calendar if first <= raised_on <= last]
        between = _BETWEEN
        for series, days in self._days.items():
            if BETWEEN_MARK in series and any(day.year == raised_on.year for day in days):
                between = series
        for series, days in reversed(self._days.items()):
            in_sitting = any(first <= day <= last for first, last in sittings for day in days)
            if BETWEEN_MARK not in series and (in_sitting or _is_among(raised_on, days)):
                return series
        return "" if sittings else between


def _is_among(day: date, days: list[date]) -> bool:
    return day in days or any(
        earlier < day < later and later - earlier <= _LONGEST_SESSION for earlier, later in pairwise(days)
    )
