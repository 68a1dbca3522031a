"""What the archive refuses, each worded once."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotFinished(Refusal):
    code = "archive.not_finished"
    what = _("The year cannot be sealed yet.")
    why = _("Outstanding: %(open)s.")
    now = _("Finish the outstanding work or defer it with a reason, then seal the year.")


class StillRunning(Refusal):
    code = "archive.still_running"
    what = _("The year was not sealed.")
    why = _("Sealing would stop work that is still in progress: %(open)s.")
    now = _("Wait for it to finish, or tick the box to seal the year anyway.")


class Sealed(Refusal):
    code = "archive.sealed"
    what = _("This year's archive is sealed and cannot be changed.")
    why = _("A sealed bundle proves that nothing was altered afterwards.")
    now = _("To correct it, create a second bundle that refers to the original and gives the reason.")


class TooEarly(Refusal):
    code = "archive.too_early"
    what = _("This material must be kept until the end of %(until)s.")
    why = _("The retention period set in the plan has not ended.")
    now = _("Try again after that year.")


class WitnessNeeded(Refusal):
    code = "archive.witness_needed"
    what = _("The witness must be someone else.")
    why = _("Two people must be present to destroy material.")
    now = _("Choose a colleague as witness.")


class JobRunning(Refusal):
    code = "archive.job_running"
    what = _("No new task was started.")
    why = _("A task is still running on this year's archive: %(work)s. Running both at once would leave documents out.")
    now = _("Check progress on the year's archive page. Try again once it has finished.")


class NotALetter(Refusal):
    status = 404
    code = "archive.not_a_letter"
    what = _("This letter does not exist.")
    why = _("The document cannot be created now, or has not been issued.")
    now = _("Open it from this year's documents.")


class LetterIssued(Refusal):
    code = "archive.letter_issued"
    what = _("The letter was issued as %(number)s and cannot be changed.")
    why = _("The recipients already have it.")
    now = _("Withdraw it with a reason, then issue it again.")


class NumberTaken(Refusal):
    code = "archive.number_taken"
    what = _("%(number)s has already been used.")
    why = _("Each number can only be used once. This one was used for: %(used)s.")
    now = _("Use the suggested number.")


class GapUnexplained(Refusal):
    code = "archive.gap_unexplained"
    what = _("Numbers %(first)s to %(last)s would be missing from the register.")
    why = _("Anyone reading the register later needs to know what happened to them.")
    now = _("Enter what they were used for, or use number %(first)s.")
