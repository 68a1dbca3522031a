"""To whom a plan's report is addressed until its sending is recorded."""

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parties import upward_addressee

ADDRESSEE_CHOSEN = {"key": "upward-to", "kind": "presidium_report", "section": "addressee"}  # as a typed section


def addressee_of(plan: Plan) -> str:
    """Return the body that the office chose, else the one that the plan names; empty if neither is known."""
    chosen = plan.typed_sections.filter(**ADDRESSEE_CHOSEN).values_list("text", flat=True).first()
    return chosen or upward_addressee(plan)
