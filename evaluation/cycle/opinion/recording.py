"""The office records the opinions that collectors and leaders bring in on paper."""

from django.db.models import Q, QuerySet

from evaluation.base.core.recording import THE_OFFICE, Owner, Recordable
from evaluation.base.roster.models import Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.queries import visible_to
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.recording import recorder


def collectors(congress_id: int) -> QuerySet[Membership]:
    serving = Membership.objects.filter(congress=congress_id, ended_at=None)
    return serving.filter(role__in=(Role.COLLECTOR, Role.GROUP_LEADER)).select_related("user").order_by("pk")


def _collectors_about(assessment: Assessment) -> list[Owner]:
    """Those whom `queries.collector` admits, except the deputy whom it is about."""
    of_group = Q(group=assessment.group_id or 0) | Q(pk=assessment.reviewer_id or 0)
    members = collectors(assessment.plan.congress_id).filter(of_group | Q(role=Role.COLLECTOR, group=None))
    return [THE_OFFICE, *map(Owner.of_member, members.exclude(pk__in=assessment.subject.accounts))]


def _collectors_in(plan: Plan) -> list[Owner]:
    return [THE_OFFICE, *map(Owner.of_member, collectors(plan.congress_id))]


def _deputy_name(assessment: Assessment) -> str:
    return assessment.subject.name


FOR_COLLECTOR = Recordable(recorder, _collectors_about, visible_to, _deputy_name, private=True)
FOR_ANY_COLLECTOR = Recordable(staff(Role.ORGANISER), _collectors_in, visible_to, private=True)
