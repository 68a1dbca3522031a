"""Deleting an appraisal, and taking back its check, an objection or its reply."""

from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core import todos
from evaluation.base.core.models import Notice
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_notices
from evaluation.base.roster.models import Membership
from evaluation.outcomes.appraisal.actions.checking import is_check_known
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection
from evaluation.outcomes.appraisal.telling import tell_deputies
from evaluation.outcomes.appraisal.transitions import CALL_OFF_CHECK, DELETE, TAKE_BACK_REPLY, WITHDRAW_OBJECTION

WITHDRAWN = gettext_noop("The %(year)s appraisal has been withdrawn and counts nowhere: %(reason)s")
CALLED_OFF = gettext_noop("You need not check your %(year)s appraisal for now: %(reason)s")
REPLY_TAKEN_BACK = gettext_noop("The office has taken back its reply on your %(year)s appraisal: %(reason)s")


@action(DELETE)
def delete_appraisal(*, appraisal: Appraisal, by: Membership, reason: str = "") -> Logged[None]:
    """Delete an open appraisal. Once deputies have seen it, they are told why. Raises ReasonMissing."""
    was_shown = bool(appraisal.check_until) or appraisal.reopenings.exists() or is_check_known(appraisal)
    words, objections = given_reason(reason, is_needed=was_shown), list(appraisal.objections.all())
    delete_notices(appraisal.congress_id, appraisal.code)
    if was_shown:
        tell_deputies(appraisal, WITHDRAWN, "withdrawn", reason=words)
    withdraw_recordings(recordings_of(appraisal.objections.all()))
    appraisal.objections.all().delete()
    appraisal.reopenings.all().delete()
    Appraisal.objects.filter(pk=appraisal.pk).delete()
    todos.refresh(AppraisalObjection, [objection.pk for objection in objections])
    todos.refresh(Appraisal, [appraisal.pk])
    return Logged(None, {"year": appraisal.year, "reason": words, "objections": len(objections)})


@action(CALL_OFF_CHECK)
def call_off_check(*, appraisal: Appraisal, by: Membership, reason: str) -> Logged[Appraisal]:
    """The deputies no longer see their rows, and are told why. Their objections still need a reply."""
    words, asked = given_reason(reason), f"appraisal:{appraisal.pk}:check"
    Notice.objects.filter(congress=appraisal.congress_id, about__startswith=asked).delete()
    once = f"called_off:{timezone.now():%Y%m%d%H%M%S}"
    tell_deputies(appraisal, CALLED_OFF, once, reason=words)
    appraisal.check_until, appraisal.check_ended_on, appraisal.check_answers = None, None, ""
    appraisal.save(update_fields=["check_until", "check_ended_on", "check_answers"])
    appraisal.deputy_appraisals.update(checked_total=None, checked_band=None)
    return Logged(appraisal, {"reason": words})


@action(WITHDRAW_OBJECTION)
def withdraw_objection(*, objection: AppraisalObjection, by: Membership, reason: str) -> Logged[None]:
    """An objection that has no reply yet goes. The deputy can object again."""
    facts: Facts = {"reason": given_reason(reason), "year": objection.appraisal.year, "mandate": objection.mandate_id}
    withdraw_recordings(recordings_of(objection))
    AppraisalObjection.objects.filter(pk=objection.pk).delete()
    return Logged(None, facts)


@action(TAKE_BACK_REPLY)
def take_back_reply(*, objection: AppraisalObjection, by: Membership, reason: str) -> Logged[AppraisalObjection]:
    """The objection waits for a reply again, and the deputy is told why."""
    appraisal, words = objection.appraisal, given_reason(reason)
    key = f"reply:{objection.pk}"
    Notice.objects.filter(congress=appraisal.congress_id, about=f"appraisal:{appraisal.pk}:{key}").delete()
    once = f"{key}:{objection.replied_at:%Y%m%d%H%M%S}"
    tell_deputies(appraisal, REPLY_TAKEN_BACK, once, deputies=[objection.mandate.deputy_id], reason=words)
    objection.reply, objection.replied_at, objection.replied_by = "", None, None
    objection.save(update_fields=["reply", "replied_at", "replied_by"])
    return Logged(objection, {"reason": words})
