"""The office records what a deputy says on paper or by telephone about an activity or a duty record."""

from django.db.models import Q, QuerySet

from evaluation.base.core.recording import THE_OFFICE, Owner, Recordable
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Attendance, Record
from evaluation.work.duty.queries import records_visible_to
from evaluation.work.duty.relations import holder, of_activity, oneself, own


def recorder(by: Membership) -> Q:
    """The office, for rows that have a mandate, but not one's own."""
    return Q(mandate__deputy__congress=by.congress_id) & ~oneself(by) if by.role == Role.ORGANISER else NOBODY


def attendance_readers(by: Membership) -> QuerySet[Attendance]:
    """Reasons for leave and objections are for the deputy and for those who decide on them."""
    return Attendance.objects.filter(of_activity(holder)(by) | own(by))


def _mandate_recorder(by: Membership) -> Q:
    if by.role != Role.ORGANISER:
        return NOBODY
    return Q(deputy__congress=by.congress_id) & ~Q(deputy__in=deputies_behind(by.user))


def _deputy(row: Mandate | Attendance | Record) -> list[Owner]:
    return [Owner.of_deputy((row if isinstance(row, Mandate) else row.mandate).deputy)]


FOR_INVITED = Recordable(recorder, _deputy, attendance_readers)
FOR_CLAIMANT = Recordable(recorder, _deputy, records_visible_to)
FOR_NEW_RECORD = Recordable(_mandate_recorder, lambda mandate: [*_deputy(mandate), THE_OFFICE], records_visible_to)
