"""The list of plans."""

from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, NumberColumn, StateColumn, Table
from evaluation.cycle.plan.states import PlanState


class PlansTable(Table):
    list_key = "plan.plans"
    title = _("Plans")
    reads = "code", "title", "year", "state", "published_at", "congress__name"
    plan = Column(_("Plan"), accessor="title", linkify=("plan", [A("code")]))
    year = Column(_("Year"), order_by="year")
    congress = Column(_("Congress"), accessor="congress__name", order_by="congress__code")
    state = StateColumn(_("Status"), order_by="state", marks={PlanState.RUNNING: "now", PlanState.FINISHED: "done"})
    reporting = NumberColumn(_("Reporting deputies"))
    published_at = Column(_("Published on"), visible=False)
