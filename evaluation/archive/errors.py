"""What the archive refuses, each worded once."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotFinished(Refusal):
    code = "archive.not_finished"
    what = _("The year cannot be sealed yet.")
    why = _("Still open: %(open)s.")
    now = _("Finish what is open, or defer it with a reason, and seal again.")


class StillRunning(Refusal):
    code = "archive.still_running"
    what = _("The year was not sealed.")
    why = _("Somebody may still do something that sealing cuts off: %(open)s.")
    now = _("Wait for it, or tick that you seal the year all the same.")


class Sealed(Refusal):
    code = "archive.sealed"
    what = _("The archive of this year is sealed; it refuses change.")
    why = _("A sealed bundle proves that nothing was altered afterwards.")
    now = _("Make a correction: a second bundle that names the first and says why.")


class TooEarly(Refusal):
    code = "archive.too_early"
    what = _("This material must be kept until the end of %(until)s.")
    why = _("The plan's retention period for it has not passed.")
    now = _("Come back after that year.")


class AnotherPerson(Refusal):
    code = "archive.another_person"
    what = _("The witness must be another person.")
    why = _("Two people stand for a destruction.")
    now = _("Name a colleague as witness.")


class AtWork(Refusal):
    code = "archive.at_work"
    what = _("Nothing new was begun.")
    why = _("Work on this year's archive is still going on: %(work)s. Both at once would leave papers out.")
    now = _("Open the archive of the year: it shows how far the work is. Press again once it has finished.")


class NotALetter(Refusal):
    status = 404
    code = "archive.not_a_letter"
    what = _("There is no such letter.")
    why = _("The paper cannot be made now, or it was not issued.")
    now = _("Open it from the papers of the year.")


class LetterIssued(Refusal):
    code = "archive.letter_issued"
    what = _("The letter was issued as %(number)s and does not change.")
    why = _("Others have it in their hands.")
    now = _("Withdraw it with a reason, then issue it again.")


class NumberTaken(Refusal):
    code = "archive.number_taken"
    what = _("%(number)s is taken.")
    why = _("No number is given twice; this one was used for: %(used)s.")
    now = _("Take the number that is proposed.")


class GapUnexplained(Refusal):
    code = "archive.gap_unexplained"
    what = _("Numbers %(first)s to %(last)s would be missing from the register.")
    why = _("Whoever reads the register later has to know what became of them.")
    now = _("Say what they were used for, or take number %(first)s.")
