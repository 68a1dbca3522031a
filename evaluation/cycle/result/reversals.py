"""The ways back on a result's page."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, register
from evaluation.cycle.result import taking_back
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.own_steps.actions import delete_step_record
from evaluation.cycle.result.second_report.actions import take_back_waiver
from evaluation.cycle.result.telling.actions import reopen_corrected_result, take_back_handover


def _page(result: Result) -> str:
    return reverse("result", args=[result.assessment.code])


def _name(result: Result) -> str:
    return result.assessment.subject.name


register(
    Reversal(
        taking_back.withdraw_acknowledgement,
        _("Take back my acknowledgement"),
        _("The result waits for your reply again. The last day to object stays the same."),
        page=_page,
        about=_name,
    ),
    Reversal(
        taking_back.withdraw_objection,
        _("Withdraw my objection"),
        _("Your objection is deleted. You can object again until the last day."),
        page=_page,
        about=_name,
    ),
    Reversal(
        taking_back.withdraw_feedback,
        _("Withdraw the feedback"),
        _("The result counts as not yet given, and the person concerned is notified. Your text is kept."),
        page=_page,
        about=_name,
    ),
    Reversal(
        take_back_handover,
        _("Take back the handing over of the letter"),
        _("The last letter counts as not yet handed over, and takes in what was passed on since."),
        page=_page,
        about=_name,
    ),
    Reversal(
        reopen_corrected_result,
        _("Mark the corrected result as not yet given"),
        _("It returns to the office's to-dos. A supplement that was sealed for it stays."),
        page=_page,
        about=_name,
    ),
    Reversal(
        take_back_waiver,
        _("Ask for the second report again"),
        _("The reason for doing without it is deleted, and the to-do returns."),
        page=_page,
        about=_name,
    ),
    Reversal(
        taking_back.withdraw_answer,
        _("Withdraw the answer"),
        _("The objection waits for a new answer, and the person concerned is notified. The history keeps this one."),
        page=_page,
        about=_name,
    ),
)

register(
    Reversal(
        delete_step_record,
        _("Delete a record made by mistake"),
        _("The record goes with its note and files. The office is asked for it again."),
        page=lambda record: reverse("own_step", args=[record.step.code]),
    )
)
