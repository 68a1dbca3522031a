"""A new plan from that of the congress above, on a site that the two share."""

from copy import deepcopy

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.errors import NotAllowed
from evaluation.base.roster.models import Membership
from evaluation.base.roster.office import committee_of
from evaluation.cycle.plan.actions.common import replace_items, replace_schedule
from evaluation.cycle.plan.actions.create_plan import create_plan
from evaluation.cycle.plan.from_above import plans_from_above, with_own_parties
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import schedule_of


@atomic_action
def take_over_plan(*, plan: Plan, by: Membership) -> Plan:
    """A draft with the rules, items and dates of one of `plans_from_above`, and the taker's own parties."""
    if plan not in plans_from_above(by.congress):
        raise NotAllowed(role=by.get_role_display())
    draft = create_plan(congress=by.congress, scheme=plan.scheme, year=plan.year, by=by)
    issuer = committee_of(plan.congress)
    draft.parameters = with_own_parties({**draft.parameters, **deepcopy(plan.parameters)}, by.congress, issuer)
    draft.steps_done = ["edit_grading", "edit_plan", "edit_schedule"]
    draft.save(update_fields=["parameters", "steps_done"])
    replace_items(draft, [item.text for item in plan.content_items.all()])
    replace_schedule(draft, schedule_of(plan))
    return draft
