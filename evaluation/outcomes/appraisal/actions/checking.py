"""Actions on one deputy's appraisal: exemption, checking, objection and reply."""

from collections.abc import Mapping
from datetime import date, timedelta

from django.db.models import F
from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.models import Notice
from evaluation.base.core.recording import backdate
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.outcomes.appraisal.actions.appraising import count_afresh
from evaluation.outcomes.appraisal.disclosure import check_disclosure
from evaluation.outcomes.appraisal.errors import CheckKnown, CheckTooShort
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, DeputyAppraisal
from evaluation.outcomes.appraisal.states import Unreported
from evaluation.outcomes.appraisal.telling import CHECK, CHECK_ENDED, REPLIED, tell_deputies
from evaluation.outcomes.appraisal.transitions import (
    ASK_TO_CHECK,
    DECIDE,
    END_CHECK,
    EXEMPT,
    OBJECT,
    REPLY,
    WITHDRAW_CHECK,
)
from evaluation.outcomes.appraisal.working_out import work_out

TIME_TO_CHECK = timedelta(days=7)


@action(EXEMPT)
def set_exemption(*, row: DeputyAppraisal, is_exempt: bool, reason: str, by: Membership) -> Logged[DeputyAppraisal]:
    """Leave a deputy out, as after a long illness, or appraise them however short the service. Raises ReasonMissing."""
    if is_exempt and not reason.strip():
        raise ReasonMissing
    values = {"is_exempt": is_exempt, "reason": clean_text(reason, 200)}
    row.appraisal.exemptions.update_or_create(mandate=row.mandate, defaults=values)
    count_afresh(row.appraisal)
    return Logged(row, {"mandate": row.mandate_id, "is_exempt": is_exempt}, row.appraisal)


@action(DECIDE)
def decide_cases(*, appraisal: Appraisal, unreported: Mapping[int, str], by: Membership) -> Logged[Appraisal]:
    """Record, by mandate ID, how a missed report counts. As with an exemption, nobody decides their own case."""
    changes = {}
    for row in appraisal.deputy_appraisals.filter(mandate__in=unreported).exclude(unreported=""):
        if unreported[row.mandate_id] != row.unreported:
            EXEMPT.permit(by, row)
            changes[str(row.mandate_id)] = Unreported(unreported[row.mandate_id]).value
    appraisal.decisions.setdefault("unreported", {}).update(changes)
    work_out(appraisal)
    return Logged(appraisal, {"deputies": len(changes)})


@action(ASK_TO_CHECK)
def ask_to_check(
    *, appraisal: Appraisal, check_until: date, by: Membership, readers_may_know: bool = False
) -> Logged[Appraisal]:
    """Count afresh, and show each deputy their own row. The deadline can only be put off.

    Raises CheckTooShort, RevealsResults.
    """
    earliest = max(timezone.localdate(), appraisal.check_until or date.min)
    if check_until < earliest:
        raise CheckTooShort(day=date_format(earliest))
    appraisal.check_until, appraisal.check_ended_on = check_until, None
    appraisal.save(update_fields=["check_until", "check_ended_on"])
    count_afresh(appraisal)
    consent = check_disclosure(appraisal, readers_may_know=readers_may_know)
    appraisal.deputy_appraisals.update(checked_total=F("total"), checked_band=F("band"))
    tell_deputies(appraisal, CHECK, f"check:{appraisal.reopenings.count()}:{check_until}", until=check_until)
    return Logged(appraisal, {"until": check_until.isoformat(), **consent})


def usual_deadline(appraisal: Appraisal) -> date:
    """A week, or less where that lets the appraisal be finalised on the last day of its year."""
    today = timezone.localdate()
    day, last = today + TIME_TO_CHECK, date(appraisal.year, 12, 30)
    return max(min(day, last) if today < last else day, appraisal.check_until or date.min)


@action(END_CHECK)
def end_check(*, appraisal: Appraisal, reason: str, by: Membership) -> Logged[Appraisal]:
    """Record that every deputy has answered, and how. They can still object afterwards. Raises ReasonMissing."""
    if not reason.strip():
        raise ReasonMissing
    if not appraisal.is_being_checked:
        return Logged(appraisal, None)
    appraisal.check_ended_on, appraisal.check_answers = timezone.localdate(), clean_text(reason, 300)
    appraisal.save(update_fields=["check_ended_on", "check_answers"])
    tell_deputies(appraisal, CHECK_ENDED, f"checked:{appraisal.reopenings.count()}:{appraisal.check_until}")
    return Logged(appraisal, {"reason": appraisal.check_answers})


def is_check_known(appraisal: Appraisal) -> bool:
    """Whether a deputy was notified of the running check, or has objected since the appraisal was last opened."""
    reopened = list(appraisal.reopenings.values_list("made_at", flat=True))
    key = f"appraisal:{appraisal.pk}:check:{len(reopened)}:"
    objections = (
        appraisal.objections.filter(made_at__date__gte=timezone.localdate(reopened[-1]))
        if reopened
        else appraisal.objections
    )
    return Notice.objects.filter(congress=appraisal.congress_id, about__startswith=key).exists() or objections.exists()


@action(WITHDRAW_CHECK)
def withdraw_check(*, appraisal: Appraisal, reason: str, by: Membership) -> Logged[Appraisal]:
    """Take back a check that nobody was told of. It then counts as never asked. Raises ReasonMissing, CheckKnown."""
    if not reason.strip():
        raise ReasonMissing
    if not appraisal.is_being_checked:
        return Logged(appraisal, None)
    if is_check_known(appraisal):
        raise CheckKnown
    appraisal.check_until = None
    appraisal.save(update_fields=["check_until"])
    return Logged(appraisal, {"reason": clean_text(reason, 300)})


@action(OBJECT)
def object_to_appraisal(*, row: DeputyAppraisal, words: str, by: Membership) -> Logged[AppraisalObjection]:
    """Object to one's own row, also once it is final. Raises ReasonMissing."""
    if not words.strip():
        raise ReasonMissing
    objection = AppraisalObjection.objects.create(
        appraisal=row.appraisal, mandate=row.mandate, words=clean_text(words, 500)
    )
    backdate(objection, by)
    return Logged(objection, {"year": row.appraisal.year}, objection)


@action(REPLY)
def reply_to_objection(*, objection: AppraisalObjection, reply: str, by: Membership) -> Logged[AppraisalObjection]:
    """A reply changes no score: the office corrects the records, or reopens. Raises ReasonMissing."""
    objection.reply, objection.replied_at, objection.replied_by = clean_text(reply, 500), timezone.now(), by
    if not objection.reply.strip():
        raise ReasonMissing
    objection.save(update_fields=["reply", "replied_at", "replied_by"])
    tell_deputies(objection.appraisal, REPLIED, f"reply:{objection.pk}", deputies=[objection.mandate.deputy_id])
    return Logged(objection)
