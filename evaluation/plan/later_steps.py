"""The optional steps of a plan as a page offers them: a button each, and afterwards the way to its page."""

from dataclasses import dataclass

from django.urls import NoReverseMatch, reverse

from evaluation.core.transitions import allowed
from evaluation.plan.actions.add_step import offered_steps
from evaluation.plan.models import Plan
from evaluation.plan.processes import DEFINITIONS, Offer
from evaluation.plan.steps import all_steps
from evaluation.plan.transitions import ADD_STEP
from evaluation.roster.models import Membership


@dataclass(frozen=True, slots=True)
class LaterStep:
    name: str
    offer: Offer
    url: str  # empty until it is taken


def later_steps(plan: Plan, by: Membership) -> list[LaterStep]:
    """Those that were taken and those whose turn has come; none for whoever cannot take them."""
    optional = [step for step in all_steps(plan) if step.is_optional]
    if not optional or not ADD_STEP.may(by, plan):
        return []
    is_open = allowed(by, ADD_STEP, plan)
    due = set(offered_steps(plan).filter(holds=None).values_list("name", flat=True)) if is_open else set()
    offers = DEFINITIONS[plan.process].offers
    return [
        LaterStep(step.name, offers[step.name], page_of_step(plan, step.name) if step.is_taken else "")
        for step in optional
        if step.is_taken or step.name in due
    ]


def page_of_step(plan: Plan, name: str) -> str:
    page = DEFINITIONS[plan.process].offers[name].page
    try:
        return reverse(page, args=[plan.code])
    except NoReverseMatch:
        return reverse(page)
