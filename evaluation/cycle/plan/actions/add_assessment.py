"""Somebody joins the list of a published plan: forgotten, newly elected, or there on the day."""

from django.db.models import Max

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import DeputyGroup, Mandate, Membership
from evaluation.cycle.plan.actions.bare_names import TypedName, add_name
from evaluation.cycle.plan.actions.choose_deputies import mandate_errors, report_in_year
from evaluation.cycle.plan.actions.choose_subjects import list_subjects
from evaluation.cycle.plan.actions.name_reviewer import assign_reviewers
from evaluation.cycle.plan.errors import NotAdded, OtherSubjects, WrongDeputies
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.matching import reporting_elsewhere
from evaluation.cycle.plan.states import MAY_RETURN, Participation
from evaluation.cycle.plan.transitions import ADD_ASSESSMENT


@action(ADD_ASSESSMENT)
def add_assessment(
    *,
    plan: Plan,
    by: Membership,
    mandate: Mandate | None = None,
    name: str = "",
    post: str = "",
    reviewer: Membership | None = None,
    group: DeputyGroup | None = None,
) -> Logged[Assessment]:
    """Put a deputy of the roster, or else a name, at the end of the list. Whoever had left the round comes back.

    `reviewer`: for a plan whose rule finds none. `group`: in whose round, if not the deputy's own.
    Raises NotAdded, WrongSubjects, NobodyReviews, UnfitReviewer.
    """
    if mandate and not plan.is_about_deputies:
        raise OtherSubjects
    same = {"mandate": mandate} if mandate else {"name": name, "name__gt": ""}
    about = plan.assessments.filter(participation__in=MAY_RETURN, **same).first()
    if mandate:
        others = plan.assessments.exclude(pk=about.pk if about else 0)
        errors = mandate_errors(plan, mandate, set(others.values_list("mandate__deputy", flat=True)))
        if errors := errors + reporting_elsewhere(plan, [mandate]):
            raise NotAdded(errors)
    if about:
        about.participation, about.participation_reason, about.replaced_by = Participation.ACTIVE, "", None
        about.save(update_fields=["participation", "participation_reason", "replaced_by"])
    else:
        about = _new(plan, mandate, TypedName(name, post))
    if group:
        about.group = group
        about.save(update_fields=["group"])
    report_in_year(plan, [about])
    assign_reviewers(plan, new=about, others=reviewer)
    about.refresh_from_db()
    return Logged(about, {"plan": plan.pk, "deputy": about.subject.name}, about)


def _new(plan: Plan, mandate: Mandate | None, typed: TypedName) -> Assessment:
    order = (plan.assessments.aggregate(last=Max("order"))["last"] or 0) + 1
    if mandate:
        return Assessment.objects.create(plan=plan, mandate=mandate, group_id=mandate.group_id, order=order)
    if not plan.is_about_deputies:
        listed = [TypedName(*pair) for pair in plan.assessments.values_list("name", "post")]
        return list_subjects(plan, [*listed, typed])[-1]
    try:
        return add_name(plan, typed.name, post=typed.post, order=order)
    except WrongDeputies as refusal:
        raise NotAdded(refusal.errors) from None
