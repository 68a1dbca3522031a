"""For whom the office may record a return, a sign-off or the closing of a list."""

from evaluation.core.recording import Owner
from evaluation.plan.models import Assessment
from evaluation.plan.queries import acting_reviewers
from evaluation.rectification.models import Item
from evaluation.roster.models import Mandate
from evaluation.roster.states import GroupRole

OFFICE = Owner("")  # nobody else: the office enters its own decision


def signers_of(row: Item | Assessment) -> list[Owner]:
    """The named reviewer, the office, then the group's leaders, who need no account. Never the deputy."""
    about = row if isinstance(row, Assessment) else row.assessment
    [named] = acting_reviewers([about])
    term = about.mandate.term_id if about.mandate else about.plan.term_id
    leaders = Mandate.objects.filter(group=about.group_id or 0, term=term or 0)
    leaders = leaders.exclude(group_role=GroupRole.MEMBER).select_related("deputy")
    left_out = {about.subject.deputy_id, named.deputy_id if named else None}
    others = dict.fromkeys(Owner.of_deputy(leader.deputy) for leader in leaders if leader.deputy_id not in left_out)
    return [*([Owner.of_member(named)] if named else []), OFFICE, *others]
