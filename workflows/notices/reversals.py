"""Undo buttons for the call list and the list of stuck jobs."""

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, fixed_page, register
from workflows.notices import actions

register(
    Reversal(
        actions.take_back_call,
        _("Put back on the call list"),
        _("You ticked this call off today. It is listed again as still to be made."),
        page=fixed_page("list_calls"),
        about=lambda call: call.notice.user,
    ),
    Reversal(
        actions.reopen_job,
        _("List as stuck again"),
        _("This was marked as delivered or as no longer needed. It is listed again, so that you can try it once more."),
        page=fixed_page("list_stuck"),
        about=lambda job: date_format(timezone.localtime(job.finished_at), "DATETIME_FORMAT"),
    ),
)
