"""Refusals about a recorded tally."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal

NOT_RECORDED = _("The tally was not recorded.")


class SheetRefused(Refusal):
    code = "result.sheet_refused"
    status = 422
    what = NOT_RECORDED
    why = "%(mistakes)s"


class VoteWasOpened(Refusal):
    code = "result.vote_was_opened"
    what = NOT_RECORDED
    why = _("A vote was opened for this meeting in the system, and only one count can stand.")
    now = _("Finish that vote on the run sheet. If it was given up, void it there first.")


class AlreadyRecorded(Refusal):
    code = "result.already_recorded"
    what = NOT_RECORDED
    why = _("This meeting already has a recorded tally.")
    now = _("Open the meeting's results. If they are wrong, correct the tally there.")


class RatedElsewhere(Refusal):
    code = "result.rated_elsewhere"
    what = NOT_RECORDED
    why = _("%(name)s is on the agenda of another meeting, or no longer took part on that day.")
    now = _("Clear that row, or record the tally on the other meeting's page.")


class CannotLeaveOut(Refusal):
    code = "result.cannot_leave_out"
    what = NOT_RECORDED
    why = _("%(name)s cannot be left out, because an objection or another step after this result is on record.")
    now = _("Enter the votes for this deputy.")


class NothingCorrected(Refusal):
    code = "result.nothing_corrected"
    status = 422
    what = _("No correction was recorded.")
    why = _("Everything is the same as before.")
    now = _("Change what is wrong, or go back to the results.")
