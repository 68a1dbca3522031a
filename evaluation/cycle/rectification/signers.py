"""For whom the office may record a return, a sign-off or the closing of a list."""

from dataclasses import replace

from django.db.models import Q

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.per_save import once_per_save
from evaluation.base.core.recording import Owner
from evaluation.base.roster.models import Deputy, Mandate, Membership
from evaluation.base.roster.states import GroupRole, Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import acting_reviewers
from evaluation.cycle.rectification.models import Item

OFFICE = Owner("")  # nobody else: the office enters its own decision


@once_per_page
def name_of_actor(by: Membership) -> str:
    """Return the name of who acted, with the label that tells a deputy from a namesake."""
    if by.deputy:
        return by.deputy.distinct_name
    if by.role != Role.GROUP_LEADER:
        return by.user.name
    leads = Q(name=by.user.name, mandates__group=by.group_id, mandates__group_role=GroupRole.LEADER)
    deputy = Deputy.objects.filter(Q(memberships__user=by.user_id) | leads, congress=by.congress_id).first()
    return deputy.distinct_name if deputy else by.user.name


def signers_of(row: Item | Assessment) -> list[Owner]:
    """The named reviewer, the office, then the group's leaders, who need no account. Never the deputy."""
    return _signers(row if isinstance(row, Assessment) else row.assessment)


@once_per_save
def _signers(about: Assessment) -> list[Owner]:
    [named] = acting_reviewers([about])
    term = about.mandate.term_id if about.mandate else about.plan.term_id
    leaders = Mandate.objects.filter(group=about.group_id or 0, term=term or 0)
    leaders = leaders.exclude(group_role=GroupRole.MEMBER).select_related("deputy")
    left_out = {about.subject.deputy_id, named.deputy_id if named else None}
    others = dict.fromkeys(Owner.of_deputy(leader.deputy) for leader in leaders if leader.deputy_id not in left_out)
    if named is None:
        return [OFFICE, *others]
    labelled = (leader.deputy.distinct_name for leader in leaders if leader.deputy.name == named.user.name)
    return [replace(Owner.of_member(named), name=next(labelled, str(named.user))), OFFICE, *others]
