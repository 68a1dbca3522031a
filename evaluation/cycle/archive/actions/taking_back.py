"""A supplement that was sealed by mistake, and a report upward that was never sent."""

from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.copies import follow_final, make_way
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.bundles.writing import digests_in
from evaluation.cycle.archive.filing.register import filed_papers
from evaluation.cycle.archive.letters.issuing import letter_of
from evaluation.cycle.archive.models import Paper, Supplement, UpwardReport
from evaluation.cycle.archive.transitions import TAKE_BACK_REPORT, WITHDRAW_SUPPLEMENT
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState


@action(WITHDRAW_SUPPLEMENT)
def withdraw_supplement(*, supplement: Supplement, reason: str, by: Membership) -> Logged[Supplement]:
    """Its file stays, marked. Its papers that still count wait for a supplement again. Raises ReasonMissing."""
    supplement.withdrawn_because = given_reason(reason)
    supplement.save(update_fields=["withdrawn_because"])
    sealed, before = set(digests_in(supplement).values()), set(digests_in(supplement.bundle).values())
    again = [paper.pk for paper in papers(supplement.bundle.plan) if paper.sha256 in sealed - before]
    Paper.objects.filter(pk__in=again).update(pending=True)
    return Logged(supplement, {"sha256": supplement.sha256, "reason": supplement.withdrawn_because})


@action(TAKE_BACK_REPORT)
def take_back_upward(*, plan: Plan, reason: str, by: Membership) -> Logged[Plan]:
    """The year is to be reported again; a finished one is only sealed. An issued letter stays. Raises ReasonMissing."""
    report = UpwardReport.objects.get(plan=plan)
    logged: Facts = {"reason": given_reason(reason), "addressee": report.addressee, "day": str(report.reported_on)}
    report.delete()
    letter = letter_of(plan.congress, plan, "upward")
    if not (letter and letter.number):
        plan.copies_kept.filter(key="upward", is_sent=True, is_replaced=False).update(outdated_digest="")
        plan.copies_kept.filter(
            key="upward", is_replaced=False, paper__letter=None, paper__final__isnull=False
        ).delete()
        make_way(plan, "upward")
        follow_final(plan, "upward")
    if plan.state == PlanState.FINISHED:
        filed_papers(plan)  # brings back the rows that were moved into a file
        plan.state, plan.finished_at, plan.lock_version = PlanState.SEALED, None, plan.lock_version + 1
        plan.save(update_fields=["state", "finished_at", "lock_version"])
    return Logged(plan, logged)
