"""Reviews to start from."""

from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.cycle.review.actions import start_review
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet

UNITS = (TypedName("镇水利站", "江晚舟"), TypedName("镇卫生院"))


def running_review(by, scheme="department", names=UNITS, days=0):
    plan = start_review(congress=by.congress, scheme=scheme, names=names, meeting_on=days_ago(days), by=by)
    record_approval(plan=plan, body="主席团会议", decided_on=days_ago(max(days, 0)), by=by)
    return publish_plan(plan=plan, by=by)


def announced(subjects, best, days=0):
    """32 are due, so 17 votes for the best grade pass."""
    return signed_sheet(
        list(subjects),
        best,
        title="评议会",
        held_on=days_ago(days),
        announced_at_meeting=True,
        notified_on=days_ago(days),
    )


def rate(plan, by, best, days=0):
    record_held_meeting(plan=plan, sheet=announced(plan.assessments.all(), best, days), by=by)
