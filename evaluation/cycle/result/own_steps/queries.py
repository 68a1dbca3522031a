"""Who may read what is recorded on an own step."""

from collections import defaultdict

from django.db.models import Q, QuerySet

from evaluation.base.core.models import Scan
from evaluation.base.core.recording import recordings_of
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import plans_opened_by
from evaluation.cycle.plan.relations import oneself, reader
from evaluation.cycle.result.follow_up.queries import TOLD
from evaluation.cycle.result.models import Result, StepRecord
from evaluation.cycle.result.queries import RECEIVING


def records_visible_to(member: Membership) -> QuerySet[StepRecord]:
    """Return the records that this membership may read, with their outcomes, notes and files.

    A record about a deputy has the readers of a result that is told in private, even where results are announced: the
    office, the presidium, the group's leader, the named reviewer and the deputy. Nobody reads their own while their
    result is still to be told. A record about a group is for its leader too, and the office's for all.
    """
    inside = StepRecord.objects.filter(step__plan__congress=member.congress_id)
    own = Assessment.objects.filter(oneself(member, in_one_query=True))
    untold = Result.objects.filter(~TOLD, assessment__in=own).values("assessment")
    shown = inside.exclude(assessment__in=untold)
    if member.role in RECEIVING:
        return shown
    readable = Q(assessment__in=Assessment.objects.filter(reader(member)))
    readable |= Q(assessment=None, group=None, step__plan__in=plans_opened_by(member))
    if member.role == Role.GROUP_LEADER and member.group_id:
        readable |= Q(group=member.group_id)
    return shown.filter(readable)


def files_of(records: QuerySet[StepRecord]) -> dict[int, list[Scan]]:
    """Return the files of these records, by the record's primary key."""
    files = defaultdict(list)
    for scan in Scan.objects.filter(recording__in=recordings_of(records)).select_related("recording"):
        files[scan.recording.target_id].append(scan)
    return files
