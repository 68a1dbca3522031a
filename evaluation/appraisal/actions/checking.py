"""Actions on one deputy's appraisal: exemption, checking, objection and reply."""

from datetime import date

from django.utils import timezone
from django.utils.formats import date_format

from evaluation.appraisal.actions.appraising import count_afresh
from evaluation.appraisal.errors import CheckTooShort
from evaluation.appraisal.models import Appraisal, AppraisalObjection, DeputyAppraisal
from evaluation.appraisal.telling import CHECK, REPLIED, tell_deputies
from evaluation.appraisal.transitions import ASK_TO_CHECK, EXEMPT, OBJECT, REPLY
from evaluation.appraisal.working_out import work_out
from evaluation.core.errors import ReasonMissing
from evaluation.core.recording import backdate
from evaluation.core.texts import clean_text
from evaluation.core.transitions import Logged, action
from evaluation.roster.models import Membership


@action(EXEMPT)
def set_exemption(*, row: DeputyAppraisal, is_exempt: bool, reason: str, by: Membership) -> Logged[DeputyAppraisal]:
    """Leave a deputy out, as after a long illness, or appraise them however short the service. Raises ReasonMissing."""
    if is_exempt and not reason.strip():
        raise ReasonMissing
    values = {"is_exempt": is_exempt, "reason": clean_text(reason, 200)}
    row.appraisal.exemptions.update_or_create(mandate=row.mandate, defaults=values)
    work_out(row.appraisal)
    return Logged(row, {"mandate": row.mandate_id, "is_exempt": is_exempt}, row.appraisal)


@action(ASK_TO_CHECK)
def ask_to_check(*, appraisal: Appraisal, check_until: date, by: Membership) -> Logged[Appraisal]:
    """Count afresh, and show each deputy their own row. The deadline can only be put off. Raises CheckTooShort."""
    earliest = max(timezone.localdate(), appraisal.check_until or date.min)
    if check_until < earliest:
        raise CheckTooShort(day=date_format(earliest))
    appraisal.check_until = check_until
    appraisal.save(update_fields=["check_until"])
    count_afresh(appraisal)
    tell_deputies(appraisal, CHECK, f"check:{appraisal.reopenings.count()}:{check_until}", until=check_until)
    return Logged(appraisal, {"until": check_until.isoformat()})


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
