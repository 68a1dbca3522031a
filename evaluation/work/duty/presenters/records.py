"""Presenters for a deputy's year and for individual duty records."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.base.core.recording import (
    recordings_of,
)
from evaluation.base.core.transitions import allowed, may_record
from evaluation.base.roster.models import Membership
from evaluation.work.duty.hooks import WHY_NOT_COUNTED
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Attendance, Record
from evaluation.work.duty.queries import attended_by, facts_of, invitations_of, records_visible_to
from evaluation.work.duty.records.own_lines import ClaimableLine, claimable_lines
from evaluation.work.duty.states import THERE, Answer, RecordState
from evaluation.work.duty.transitions import ADD, CHECK, OBJECT, STRIKE, VERIFY, WITHDRAW
from evaluation.work.duty.wording import MARKS, STEPS, state_of

MOST_LINES = 20  # stop expanding months after this many entries; a month is never cut short


@dataclass(frozen=True, slots=True)
class Line:
    """An activity or record in a deputy's year. `mark` is done, now, late or later."""

    day: date
    title: str
    kind: object
    url: str
    mark: str
    state: object


@dataclass(frozen=True, slots=True)
class MonthLines:
    """`lines` is empty when the month is collapsed and shows only its count."""

    first_day: date
    count: int
    lines: list[Line]


class MyDuty:
    """A deputy's invitations and records for a year. `month` is expanded in addition to the latest months."""

    def __init__(self, who: Membership, year: int, month: int = 0) -> None:
        self.who, self.year, self.month = who, year, month

    @cached_property
    def attended(self) -> QuerySet[Attendance]:
        return attended_by(self.who.deputy_id or 0, self.year)

    @cached_property
    def records(self) -> QuerySet[Record]:
        return records_visible_to(self.who).filter(day__year=self.year).exclude(state=RecordState.WITHDRAWN)

    @cached_property
    def _held(self) -> list[tuple[datetime, bool, str]]:
        """(start, invited, presence) per held activity. A busy deputy has hundreds."""
        return list(self.attended.values_list("activity__begins_at", "invited", "presence"))

    @cached_property
    def invited(self) -> int:
        return sum(invited or presence in THERE for _at, invited, presence in self._held)

    @cached_property
    def came(self) -> int:
        return sum(presence in THERE for _at, _invited, presence in self._held)

    @property
    def headline(self) -> str:
        """For example, “今年受邀16次，参加15次”."""
        if not self.invited:
            return _("Your %(year)s duty record") % {"year": self.year}
        return ngettext(
            "Invited to one, attended %(came)s", "Invited to %(invited)s, attended %(came)s", self.invited
        ) % {"invited": self.invited, "came": self.came}

    @cached_property
    def invitations(self) -> list[tuple[Attendance, str, object]]:
        """Upcoming invitations with their reply status."""
        return [(one, *state_of(one)) for one in invitations_of(self.who)]

    @property
    def unanswered(self) -> Attendance | None:
        now = timezone.now()
        waiting = (one for one, *_state in self.invitations if one.answer == Answer.OPEN)
        return next((one for one in waiting if one.activity.begins_at > now), None)

    @cached_property
    def months(self) -> list[MonthLines]:
        """Months with entries, newest first, expanded until `MOST_LINES` is reached."""
        days = [timezone.localdate(at) for at, *_rest in self._held] + list(self.records.values_list("day", flat=True))
        counts = Counter(day.month for day in days)
        shown: list[int] = []
        for month in sorted(counts, reverse=True):
            if month == self.month or sum(counts[one] for one in shown) < MOST_LINES:
                shown.append(month)
        lines: dict[int, list[Line]] = defaultdict(list)
        for line in sorted((*self._of_activities(shown), *self._of_records(shown)), key=lambda line: line.day)[::-1]:
            lines[line.day.month].append(line)
        return [MonthLines(date(self.year, month, 1), counts[month], lines[month]) for month in sorted(counts)[::-1]]

    def _of_activities(self, months: list[int]) -> Iterator[Line]:
        for one in self.attended.filter(activity__begins_at__month__in=months):
            activity = one.activity
            url = reverse("activity", args=[activity.code])
            day = timezone.localdate(activity.begins_at)
            yield Line(day, activity.title, DutyKind(activity.kind).label, url, *state_of(one))

    def _of_records(self, months: list[int]) -> Iterator[Line]:
        records = self.records.filter(day__month__in=months)
        set_aside = _why_not_counted(self.who.congress_id, records)
        for record in records:
            state = RecordState.NOT_COUNTED if f"record:{record.pk}" in set_aside else RecordState(record.state)
            url = reverse("record", args=[record.code])
            yield Line(record.day, record.title, DutyKind(record.kind).label, url, MARKS[state], state.label)


def _why_not_counted(congress_id: int, records: QuerySet[Record]) -> dict[str, str]:
    return WHY_NOT_COUNTED.answer(congress_id, facts_of(records.filter(state=RecordState.VERIFIED)))


class RecordPage:
    """The duty record page for one user."""

    def __init__(self, record: Record, reader: Membership) -> None:
        self.record, self.reader = record, reader

    @cached_property
    def why_not_counted(self) -> str:
        """Return the reason if the record is verified, but another source counts in its place."""
        if self.record.state != RecordState.VERIFIED:
            return ""
        return "".join(_why_not_counted(self.record.congress_id, Record.objects.filter(pk=self.record.pk)).values())

    @property
    def mark(self) -> str:
        return MARKS[RecordState.NOT_COUNTED if self.why_not_counted else RecordState(self.record.state)]

    @property
    def facts(self) -> list[tuple[str, object]]:
        record = self.record
        found: list[tuple[str, object]] = [
            (_("Deputy"), record.mandate.distinct_name),
            (_("What"), record.get_kind_display()),
            (_("Date"), record.day),
        ]
        if record.quantity > 1:
            found.append((_("Quantity"), record.quantity))
        choice = ClaimableLine(record.kind, record.item, "", "").choice
        if line := claimable_lines(record.mandate.deputy.congress, record.day.year).get(choice):
            found.append((_("In the points table"), f"{line.title}（{line.worth}）"))
        scores = ((_("Own score"), record.own_points), (_("Checked score"), record.checked_points))
        found += [(label, f"{points.normalize():f}") for label, points in scores if points is not None]
        return [*found, (_("Attendance taken by"), record.get_origin_display())]

    @cached_property
    def decidable(self) -> bool:
        """Whether this user can do the first or second check now."""
        return any(allowed(self.reader, transition, self.record) for transition in (CHECK, VERIFY))

    @cached_property
    def strikable(self) -> bool:
        return allowed(self.reader, STRIKE, self.record)

    @cached_property
    def withdrawable(self) -> bool:
        return allowed(self.reader, WITHDRAW, self.record)

    @cached_property
    def objectionable(self) -> bool:
        return allowed(self.reader, OBJECT, self.record)

    @property
    def records_withdrawal(self) -> bool:
        return may_record(self.reader, WITHDRAW, self.record)

    @property
    def records_objection(self) -> bool:
        return may_record(self.reader, OBJECT, self.record)

    @property
    def history(self) -> list[dict[str, object]]:
        recorded = {recording.action: recording for recording in recordings_of(self.record)}  # each happens once
        by_state = {OBJECT.to: recorded.get(OBJECT.name), WITHDRAW.to: recorded.get(WITHDRAW.name)}
        added = {"at": self.record.made_at, "what": _("Record"), "who": "", "note": ""}
        events: list[dict[str, object]] = [{**added, "recording": recorded.get(ADD.name)}]
        for step in self.record.decisions.select_related("by__user"):
            reason = step.get_reason_display()
            note = _("%(what)s: %(words)s") % {"what": reason, "words": step.words} if reason and step.words else ""
            events.append(
                {
                    "at": step.at,
                    "what": STEPS[RecordState(step.state_after)],
                    "who": str(step.by.user),
                    "note": note or reason or step.words,
                    "recording": by_state.get(step.state_after),
                }
            )
        return events
