"""The ways back on the pages of a meeting."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.undoing.reversals import Reversal, page_by_code, register
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.single import counts, taking_back

PAGE = page_by_code("meeting")


def _after_deleting(meeting: Meeting) -> str:
    return PAGE(meeting.adds_to) if meeting.adds_to else reverse("meetings")


register(
    Reversal(
        taking_back.delete_meeting,
        _("Delete meeting"),
        _(
            "For a trial or a duplicate. The meeting is deleted with its lists, minutes and printed copies, "
            "and printed slips stop working. Only the audit log keeps a note of it."
        ),
        page=PAGE,
        then=_after_deleting,
    ),
    Reversal(
        taking_back.withdraw_meeting,
        _("Withdraw meeting"),
        _(
            "For a trial or a duplicate. It then counts nowhere: its results, objections, talks, minutes and the "
            "rectification items that it raised are removed, with their scans. Their text stays on this meeting's "
            "page. Whoever was told a result is notified. Tell anybody who received a document yourself."
        ),
        page=PAGE,
    ),
    Reversal(
        taking_back.restore_meeting,
        _("Restore meeting"),
        _("The meeting is back with its agenda, without anybody who has another meeting by now."),
        page=PAGE,
    ),
    Reversal(
        taking_back.resume_meeting,
        _("Reopen the ended meeting"),
        _("The run sheet is open again at its last step. Votes and results stay as they are."),
        page=PAGE,
    ),
    Reversal(
        counts.withdraw_tally,
        _("Withdraw tally"),
        _(
            "For a tally that does not belong to this meeting. Its results, objections, talks and scans are removed, "
            "and their text stays on this meeting's page. Whoever was told a result is notified. "
            "To change figures, correct the tally instead."
        ),
        page=PAGE,
    ),
    Reversal(
        counts.withdraw_announcement,
        _("Mark results as not announced"),
        _("The results count as not yet announced, and those concerned are notified. Replies that were given stay."),
        page=PAGE,
    ),
    Reversal(
        counts.withdraw_void_count,
        _("Withdraw the results of the void count"),
        _("Two officers have voided this count. Its results are removed, and their text stays on this meeting's page."),
        page=PAGE,
    ),
)
