"""The ways back on the pages of an appraisal."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, page_by_code, register
from evaluation.outcomes.appraisal.actions.taking_back import (
    call_off_check,
    delete_appraisal,
    take_back_reply,
    withdraw_objection,
)
from evaluation.outcomes.appraisal.commending.actions import take_back_commendation
from evaluation.outcomes.appraisal.commending.queries import commendation_address
from evaluation.outcomes.appraisal.models import AppraisalObjection, Commendation


def _row_page(objection: AppraisalObjection) -> str:
    return reverse("deputy_appraisal", args=[objection.appraisal.code, objection.mandate_id])


def _commendation_page(commendation: Commendation) -> str:
    return commendation_address(commendation.year, commendation.term)


register(
    Reversal(
        take_back_commendation,
        _("Take back the choice"),
        _("The deputies are no longer named as outstanding in any file or document."),
        page=_commendation_page,
    ),
    Reversal(
        delete_appraisal,
        _("Delete appraisal"),
        _(
            "For the wrong year or a trial. Its imported scores, exemptions and objections are deleted; duty records "
            "and points stay. If deputies were asked to check it, give a reason: they are told."
        ),
        page=page_by_code("appraisal"),
        then=fixed_page("appraisals"),
    ),
    Reversal(
        call_off_check,
        _("Call off the check"),
        _("The deputies are told your reason and no longer see their scores. You can ask them again later."),
        page=page_by_code("appraisal"),
    ),
    Reversal(
        withdraw_objection,
        _("Withdraw objection"),
        _("The objection is removed and needs no reply. It can be made again."),
        page=_row_page,
    ),
    Reversal(
        take_back_reply,
        _("Take back the reply"),
        _("The objection waits for a reply again. The deputy is told your reason."),
        page=_row_page,
    ),
)
