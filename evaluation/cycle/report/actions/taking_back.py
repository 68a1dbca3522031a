"""Taking back a review or an extension."""

from evaluation.base.core.models import Notice
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.queries import due_on
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.report.actions.reviewing import handed_in, notice_key
from evaluation.cycle.report.errors import RevisedSince
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.report.transitions import TAKE_BACK_EXTENSION, TAKE_BACK_REVIEW


@action(TAKE_BACK_REVIEW)
def take_back_review(*, report: DutyReport, by: Membership, reason: str) -> Logged[DutyReport]:
    """The report is as before it was last accepted or returned. Raises ReasonMissing, RevisedSince."""
    words, version = given_reason(reason), handed_in(report)
    if report.state == ReportState.RETURNED and report.draft != version.text:
        raise RevisedSince
    *earlier, review = version.reviews.all()
    withdraw_recordings(recordings_of(report).filter(pk=review.recording_id or 0))
    Notice.objects.filter(congress=by.congress_id, about=notice_key(review)).delete()
    review.delete()
    if earlier and earlier[-1].accepted:
        report.state, report.accepted, report.draft = ReportState.ACCEPTED, version, ""
    else:
        report.state, report.accepted, report.draft = ReportState.SUBMITTED, None, version.text
    report.save(update_fields=["state", "accepted", "draft"])
    return Logged(report, {"version": version.number, "reason": words, "accepted": review.accepted})


@action(TAKE_BACK_EXTENSION)
def take_back_extension(*, report: DutyReport, by: Membership, reason: str) -> Logged[DutyReport]:
    """The plan's deadline holds again."""
    facts = {"reason": given_reason(reason)}
    report.due_on, report.extension_reason = due_on(report.assessment.plan, Stage.DRAFTING), ""
    report.save(update_fields=["due_on", "extension_reason"])
    return Logged(report, facts)
