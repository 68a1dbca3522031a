from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from documents.vocabulary import DEPUTY
from evaluation.base.core.pages.site_map import (
    EVALUATION,
    OWN_STEPS,
    Chapter,
    Hit,
    add_guide,
    add_menu_entry,
    add_search,
    link_stage,
)
from evaluation.base.core.tables import by_name
from evaluation.base.roster.accounts.audiences import LEADERS
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import assessments_opened_by
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.subjects import named_by_roster


def search(by: Membership, typed: str) -> QuerySet[Assessment]:
    """Those whom a search of the roster cannot find."""
    named = Q(*((lookup, typed) for lookup in by_name()), _connector=Q.OR) & ~named_by_roster()
    return assessments_opened_by(by).filter(named).select_related("plan").order_by("-plan__year", "-pk")


def deputies(by: Membership, typed: str) -> QuerySet[Assessment]:
    return search(by, typed).filter(plan__subjects=DEPUTY)


def other_subjects(by: Membership, typed: str) -> QuerySet[Assessment]:
    """An office that evaluates deputies alone pays no query."""
    found = search(by, typed).exclude(plan__subjects=DEPUTY)
    return found if getattr(by, "has_other_subjects", True) else found.none()


def hit(assessment: Assessment) -> Hit:
    return Hit(assessment.subject.name, reverse("assessment", args=[assessment.code]), assessment.plan.title)


add_search(_("Reporting deputies"), "list_plans", deputies, hit, order=15)
add_search(_("Review subjects and candidate projects"), "list_plans", other_subjects, hit, order=16)
add_menu_entry(EVALUATION, "list_plans", _("Plans"), LEADERS, order=20)
add_guide(Chapter.EVALUATION, "draw-up-a-plan", order=10, paths=["plans", "steps"])
link_stage(Stage.DEPLOYMENT, paths=["plans/-"])
link_stage(OWN_STEPS, paths=["steps/-"])
