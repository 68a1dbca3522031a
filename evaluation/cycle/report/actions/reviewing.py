"""Review actions: comment on passages, then accept or return the report."""

from collections.abc import Sequence
from functools import partial

from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from evaluation.base.core.notices import announce
from evaluation.base.core.recording import (
    check_not_before,
    happened_at,
    recording_of,
    recordings_of,
    withdraw_recordings,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.report.errors import NoSuchPassage, RemarksNeeded
from evaluation.cycle.report.models import DutyReport, PassageRemark, ReportReview, ReportVersion
from evaluation.cycle.report.quotes import find_quote
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.report.transitions import ACCEPT, REMARK, REMOVE_REMARK, RESOLVE, RETURN, TAKE_BACK

WAS_ACCEPTED = gettext_noop("Your report has been accepted.")
WAS_RETURNED = gettext_noop("Your report has been returned. Read the comments and submit it again.")


@action(ACCEPT)
def accept_report(*, report: DutyReport, by: Membership, remarks: str = "") -> Logged[DutyReport]:
    """Accept the latest submitted version as the final text for the meeting."""
    version = handed_in(report)
    _review(version, by, accepted=True, remarks=remarks)
    report.accepted, report.draft = version, ""
    report.save(update_fields=["accepted", "draft"])
    return Logged(report, {"version": version.number})


@action(RETURN)
def return_report(
    *, report: DutyReport, remarks: str, by: Membership, missing: Sequence[int] = ()
) -> Logged[DutyReport]:
    """Return a submitted or accepted report for revision.

    Raises RemarksNeeded unless there is a general comment, a passage comment or a missing content item.
    """
    version = handed_in(report)
    if not remarks.strip() and not missing and not version.passage_remarks.exists():
        raise RemarksNeeded
    _review(version, by, accepted=False, remarks=remarks.strip(), missing=sorted(missing))
    report.accepted, report.draft = None, version.text
    report.save(update_fields=["accepted", "draft"])
    return Logged(report, {"version": version.number})


@action(TAKE_BACK)
def take_back_submission(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """As if it had not been recorded, nor reviewed. A text stays as the draft."""
    version = handed_in(report)
    mistaken = [version.recording_id, *version.reviews.values_list("recording", flat=True)]
    withdraw_recordings(recordings_of(report).filter(pk__in=[pk for pk in mistaken if pk]))
    earlier = ReportReview.objects.filter(version__report=report).exclude(version=version)
    report.state = ReportState.RETURNED if earlier.exists() else ReportState.DRAFTING
    before = report.versions.filter(on_paper=False).last()
    report.accepted, report.draft = None, before.text if before else ""
    report.save(update_fields=["state", "accepted", "draft"])
    version.reviews.all().delete()
    version.passage_remarks.all().delete()
    if version.on_paper:
        version.delete()
        if original := version.original:
            original.delete()
            transaction.on_commit(partial(original.file.delete, save=False))
    else:
        version.submitted, version.recording = False, None
        version.save(update_fields=["submitted", "recording"])
    return Logged(report, {"version": version.number})


def notice_key(review: ReportReview) -> str:
    return f"report_reviewed:{review.pk}"


def _review(version: ReportVersion, by: Membership, **decision: object) -> None:
    check_not_before(by, version.saved_at, _("That is when the report was submitted."))
    review = version.reviews.create(at=happened_at(by), by=by, recording=recording_of(by), **decision)
    if version.recording_id is None:  # who submitted on paper is told on paper
        assessment = version.report.assessment
        announce(
            congress_id=assessment.plan.congress_id,
            to=set(assessment.subject.accounts.filter(ended_at=None).values_list("user_id", flat=True)),
            key=notice_key(review),
            text=WAS_ACCEPTED if review.accepted else WAS_RETURNED,
            link=reverse("report", args=[assessment.code]),
            outward=not review.accepted,  # good news is worth no telephone call
        )


def handed_in(report: DutyReport) -> ReportVersion:
    """The latest submitted version."""
    return report.versions.filter(submitted=True).latest("number")


@action(REMARK)
def remark_on_passage(*, report: DutyReport, quote: str, text: str, by: Membership) -> Logged[PassageRemark]:
    """Comment on a passage of the submitted version. The deputy sees it when the report is returned.

    Raises NoSuchPassage if the quote is not found or the comment is empty.
    """
    version = handed_in(report)
    quote = find_quote(quote, version.text)
    text = clean_text(text, 500)
    if not quote or not text:
        raise NoSuchPassage
    remark, _created = PassageRemark.objects.get_or_create(version=version, quote=quote, text=text, defaults={"by": by})
    return Logged(remark, {"version": version.number})


@action(REMOVE_REMARK)
def remove_remark(*, report: DutyReport, remark: int, by: Membership) -> Logged[None]:
    """Delete a comment before the report is returned."""
    handed_in(report).passage_remarks.filter(pk=remark).delete()
    return Logged(None)


@action(RESOLVE)
def resolve_remark(*, report: DutyReport, remark: int, resolved: bool, by: Membership) -> Logged[None]:
    """Mark a comment as resolved or unresolved."""
    found = PassageRemark.objects.filter(version__report=report, pk=remark)
    found.update(resolved_at=timezone.now() if resolved else None)
    return Logged(None, {"remark": remark, "resolved": resolved})
