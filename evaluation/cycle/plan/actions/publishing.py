"""Record a plan's approval, publish it, and make it a draft again."""

import hashlib
import json
from collections.abc import Mapping
from datetime import date

from django.db.models import ProtectedError, Q
from django.utils import timezone

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.recording import check_event_day
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.assessments import assign_reviewers, clear_assessment, entries_about
from evaluation.cycle.plan.actions.choosing import report_in_year
from evaluation.cycle.plan.actions.editing import as_logged, checked_stages, with_holder
from evaluation.cycle.plan.errors import (
    InUse,
    InvalidPlan,
    LeftOffWithoutReason,
    NobodyReports,
    NotApproved,
    NotConfirmed,
    NotDecidedYet,
    NotForTowns,
)
from evaluation.cycle.plan.from_above import can_go_down
from evaluation.cycle.plan.models import Approval, Plan, SchemeText
from evaluation.cycle.plan.parties import holder_is_open
from evaluation.cycle.plan.queries import draft_fingerprint, frozen_facts, lacks_approval, schedule_of, taking_part
from evaluation.cycle.plan.selection.proposal import left_off
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.plan.steps import write_steps
from evaluation.cycle.plan.transitions import PUBLISH, RECORD_APPROVAL, SEND_DOWN, UNPUBLISH
from evaluation.cycle.plan.validation import find_errors

# -- The approval of a draft by the body that its rules name.


@action(RECORD_APPROVAL)
def record_approval(
    *, plan: Plan, body: str, decided_on: date, by: Membership, number: int | None = None, seen: str | None = None
) -> Logged[Approval]:
    """Write down which meeting approved the draft, and when. A draft that changes afterwards needs another approval.

    `seen`: the `draft_fingerprint` of the draft that the page showed; None where nobody looked at one.
    Raises ChangedMeanwhile, NotDecidedYet.
    """
    draft = draft_fingerprint(plan)
    if seen is not None and seen != draft:
        raise ChangedMeanwhile
    check_event_day(decided_on, ahead=NotDecidedYet)
    facts = {"body": clean_text(body, 120), "number": number, "decided_on": decided_on}
    approval = Approval.objects.create(plan=plan, draft=draft, recorded_by=by, **facts)
    return Logged(approval, {"meeting": approval.meeting, "decided_on": decided_on.isoformat()})


def check_approved(plan: Plan) -> None:
    """Raise NotApproved while the draft lacks an approval that its rules ask for."""
    if lacks_approval(plan):
        raise NotApproved


# -- Publishing freezes what must not change later.


@action(PUBLISH)
def publish_plan(
    *,
    plan: Plan,
    by: Membership,
    reason: str = "",
    seen: str | None = None,
    reviewer: Membership | None = None,
    on_paper: Mapping[str, date] | None = None,
    held_by: str = "",
) -> Logged[Plan]:
    """Put the plan under way: its steps are written, reviewers are named and the digest of what is frozen is kept.

    `reason`: why people do not report who must, where any are left off without a leave on record.
    `seen`: the `draft_fingerprint` of the draft that the publisher saw; None where nobody looked at one.
    `reviewer`: who reviews those for whom the plan's rule finds nobody.
    `on_paper`: the stages that are done already, with their days.
    `held_by`: who holds the meeting, where `parties.holder_is_open`.
    Raises ChangedMeanwhile, NobodyReports, InvalidPlan, NotApproved, LeftOffWithoutReason, ReportsTwice, NobodyReviews,
    UnfitReviewer, WrongPaperStages.
    """
    if seen is not None and seen != draft_fingerprint(plan):
        raise ChangedMeanwhile
    check_complete(plan)
    check_approved(plan)
    if held_by and holder_is_open(plan):
        plan.parameters = with_holder(plan, held_by)
        check_complete(plan)
    names = join_words(missing.mandate.deputy.distinct_name for missing in left_off(plan) if not missing.leave)
    if names and not reason.strip():
        raise LeftOffWithoutReason(names=names)
    plan.left_off, plan.left_off_reason = names, clean_text(reason, 200) if names else ""
    plan.on_paper = checked_stages(plan, on_paper) if on_paper else {}
    report_in_year(plan, list(taking_part(plan)))
    assign_reviewers(plan, others=reviewer)
    plan.published_at, plan.published_by = timezone.now(), by
    plan.frozen_digest = digest(plan)
    plan.lock_version += 1
    plan.save()
    write_steps(plan)
    missing = {"left_off": plan.left_off, "reason": plan.left_off_reason} if names else {}
    done = {"on_paper": as_logged(plan.on_paper)} if plan.on_paper else {}
    return Logged(plan, {"digest": plan.frozen_digest, **missing, **done})


@action(SEND_DOWN)
def send_plan_down(*, plan: Plan, by: Membership) -> Logged[Plan]:
    """Put the plan under way in the towns. They choose the deputies, so a list that the draft has is dropped.

    Raises NotForTowns, NotConfirmed, InvalidPlan, NotApproved.
    """
    if not can_go_down(plan):
        raise NotForTowns
    check_rules(plan)
    check_approved(plan)
    plan.assessments.all().delete()
    plan.published_at, plan.published_by = timezone.now(), by
    plan.frozen_digest = digest(plan)
    plan.lock_version += 1
    plan.save()
    return Logged(plan, {"digest": plan.frozen_digest})


def check_complete(plan: Plan) -> None:
    """Raise NobodyReports, NotConfirmed or InvalidPlan while the draft lacks something that publishing needs."""
    if not plan.assessments.exists():
        raise NobodyReports
    check_rules(plan)


def check_rules(plan: Plan) -> None:
    """Raise NotConfirmed or InvalidPlan."""
    if SchemeText.objects.filter(plan=plan, confirmed_at=None).exists():
        raise NotConfirmed
    items = [item.text for item in plan.content_items.all()]
    if errors := find_errors(plan.parameters, items, schedule_of(plan), process=plan.process):
        raise InvalidPlan(errors, what=NobodyReports.what)


def digest(plan: Plan) -> str:
    """SHA-256 of the canonical JSON (sorted keys, no blanks, UTF-8) of what publishing freezes."""
    facts = json.dumps(frozen_facts(plan), sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return hashlib.sha256(facts.encode()).hexdigest()


# -- A plan that was published too early becomes a draft again.


# later stages are reached by their relations only
WORKED_ON = (
    Q(letters__number__isnull=False, letters__withdrawn_because=""),
    Q(joined__isnull=False),
    Q(upward_report__isnull=False),
    Q(own_steps__records__isnull=False),
    Q(posters__isnull=False, posters__closed_at=None),
    Q(opinions_about_nobody__isnull=False),
    Q(assessments__result__isnull=False),
    Q(assessments__review_steps__isnull=False),
    Q(assessments__report__draft__gt=""),
    Q(assessments__participation__in=set(Participation) - {Participation.ACTIVE}),
)


@action(UNPUBLISH)
def unpublish_plan(*, plan: Plan, reason: str, by: Membership) -> Logged[Plan]:
    """Possible while nothing has been done under the plan. Raises ReasonMissing, InUse."""
    why, listed, this = given_reason(reason), list(plan.assessments.all()), Plan.objects.filter(pk=plan.pk)
    if any(this.filter(rows).exists() for rows in WORKED_ON) or any(any(entries_about(about)) for about in listed):
        raise InUse
    try:
        for about in listed:
            clear_assessment(about)
    except ProtectedError:
        raise InUse from None
    plan.assessments.update(reports_in=None)
    plan.steps.all().delete()
    plan.published_at = plan.published_by = None
    plan.frozen_digest, plan.left_off, plan.left_off_reason, plan.on_paper = "", "", "", {}
    plan.lock_version += 1
    plan.save()
    return Logged(plan, {"reason": why})
