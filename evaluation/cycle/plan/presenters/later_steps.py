"""The optional steps of a plan as a page offers them: a button each, and afterwards the way to its page."""

from dataclasses import dataclass

from django.urls import reverse

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.editing import is_worked_on, offered_steps
from evaluation.cycle.plan.hooks import DEFINITIONS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.processes import Offer
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.steps import all_steps
from evaluation.cycle.plan.transitions import ADD_STEP


@dataclass(frozen=True, slots=True)
class LaterStep:
    name: str
    offer: Offer
    is_taken: bool
    url: str
    links: list[tuple[str, str]]
    may_drop: bool = False


def later_steps(plan: Plan, by: Membership) -> list[LaterStep]:
    """Those that were taken and those whose turn has come; none for whoever cannot take them."""
    optional = [step for step in all_steps(plan) if step.is_optional]
    if not optional or not ADD_STEP.may(by, plan):
        return []
    is_open = allowed(by, ADD_STEP, plan)
    due = set(offered_steps(plan).filter(holds=None).values_list("name", flat=True)) if is_open else set()
    offers = DEFINITIONS[plan.process].offers
    shown = [(step, offers[step.name]) for step in optional if step.is_taken or step.name in due]
    rated = taking_part(plan).filter(result__isnull=False).exclude(interested(by)).select_related("result")
    return [
        LaterStep(
            name=step.name,
            offer=offer,
            is_taken=step.is_taken,
            url=reverse(offer.page, args=[plan.code]) if offer.page else "",
            links=list(map(offer.each, rated)) if offer.each and step.is_taken else [],
            may_drop=is_open and step.is_taken and not is_worked_on(step),
        )
        for step, offer in shown
    ]


def page_of_step(plan: Plan, name: str) -> str:
    """Where to go after pressing its button: its own page, or back to the links beside the button."""
    page = DEFINITIONS[plan.process].offers[name].page
    return reverse(page, args=[plan.code]) if page else f"{reverse('plan', args=[plan.code])}#later-steps"
