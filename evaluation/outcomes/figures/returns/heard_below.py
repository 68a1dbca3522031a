"""A deputy whose report a lower office has returned owes the congress's own plan of that year nothing."""

from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation, PlanState, SubjectKind
from evaluation.outcomes.figures.returns.models import ReturnedDeputy


def settle_returned(congress_id: int) -> dict[Plan, list[Assessment]]:
    """Bring the running years in line with the confirmed rows. Each plan that changed → who takes part again."""
    years = Plan.objects.years().filter(congress=congress_id, state=PlanState.RUNNING, subjects=SubjectKind.DEPUTY)
    changed = {}
    for plan in years.select_for_update(no_key=True).order_by("pk"):
        rows = ReturnedDeputy.objects.filter(
            office_return__congress=plan.congress_id, office_return__year=plan.year, office_return__replaced_at=None
        )
        heard = dict(rows.exclude(mandate=None).values_list("mandate__deputy", "office_return__sender__name"))
        listed = plan.assessments.filter(replaced_by=None, result=None).exclude(mandate=None)
        waiting = listed.filter(participation=Participation.ACTIVE, mandate__deputy__in=heard, agenda_items=None)
        leaving = list(waiting.select_related("mandate"))
        coming = list(listed.filter(participation=Participation.ELSEWHERE).exclude(mandate__deputy__in=heard))
        for about in leaving:
            about.participation, about.reports_in = Participation.ELSEWHERE, None
            about.participation_reason = f"{heard[about.mandate.deputy_id if about.mandate else 0]}报送"
        for about in coming:
            about.participation, about.reports_in, about.participation_reason = Participation.ACTIVE, plan.year, ""
        if leaving or coming:
            Assessment.objects.bulk_update([*leaving, *coming], ["participation", "reports_in", "participation_reason"])
            changed[plan] = coming
    return changed
