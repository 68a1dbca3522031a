"""What the archive refuses, each worded once."""

from typing import Any

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.templates import InvalidTemplate
from evaluation.base.core.errors import NotYourself
from evaluation.cycle.plan.errors import NotItsTurn


class NotFinished(NotItsTurn):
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
    now = _("Upload a final version, which is sealed as a supplement, or seal a correction and give the reason.")


class TooEarly(Refusal):
    code = "archive.too_early"
    what = _("This material must be kept until the end of %(until)s.")
    why = _("The retention period set in the plan has not ended.")
    now = _("Try again after that year.")


class BundleDamaged(Refusal):
    code = "archive.bundle_damaged"
    what = _("Nothing was destroyed.")
    why = _("The sealed bundle %(name)s no longer matches its checksum, so it cannot be replaced.")
    now = _("Put a sound copy in its place in the data folder, or move the file out of that folder. Then try again.")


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


class NoSuchSection(Refusal):
    code = "archive.no_such_section"
    what = _("Nothing was saved.")
    why = _("This document no longer has such a section.")
    now = _("Copy your text, and open the document again from the list.")


class NamesBarred(Refusal):
    code = "archive.names_barred"
    what = _("Nothing was saved.")
    why = _("“%(section)s” names %(names)s. A news brief names no one with a poor result, and no private result.")
    now = _("Take out the name and save again.")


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


class NoSuchPaper(Refusal):
    status = 404
    code = "archive.no_such_paper"
    what = _("The final version was not saved.")
    why = _("This document cannot be created now.")
    now = _("Open it from this year's documents.")


class NoFinalVersion(Refusal):
    code = "archive.no_final_version"
    what = _("Nothing was withdrawn.")
    why = _("This document has no final version.")
    now = _("Open it from this year's documents.")


class NotClean(Refusal):
    status = 422
    code = "archive.not_clean"
    what = _("The file was not taken as the final version.")
    why = _("Its readers would find tracked changes, comments, or hidden or struck-out text. %(found)s")
    now = _("In Word or WPS, accept all changes under Review, delete the comments and such text, and upload again.")


class FinalIssued(Refusal):
    code = "archive.final_issued"
    what = _("Nothing was withdrawn.")
    why = _("This version was issued as a letter.")
    now = _("Withdraw the letter, or upload a new version.")


class NothingToSupplement(Refusal):
    code = "archive.nothing_to_supplement"
    what = _("No supplement was sealed.")
    why = _("The year is not sealed, or nothing has been filed since.")
    now = _("Open the year's archive to see the next step.")


class NotReportable(Refusal):
    code = "archive.not_reportable"
    what = _("The report to the higher level cannot be recorded yet.")
    why = _("Some deputies who take part have no result.")
    now = _("Hold or record their meeting, or defer them with a reason. You do not need to seal the year first.")


class AlreadyReported(Refusal):
    code = "archive.already_reported"
    what = _("The report to the higher level has already been recorded.")
    why = _("A year is reported once.")
    now = _("Open the year's archive to see the next step.")


NAMES_DEPUTIES = _("It has hardly any placeholders and names deputies: %(names)s. Every later year would print them.")


class TakesNoTemplate(Refusal):
    code = "archive.takes_no_template"
    what = _("This document cannot use your own template.")
    why = _("It belongs to work reviews, which use the standard wording.")
    now = _("To change it, upload a final version among the documents of the review.")


class FinishedPaper(InvalidTemplate):
    code = "archive.finished_paper"
    what = _("This file is a finished document, not a template.")
    why = _("It has no placeholders. Every later year would print the same names and figures.")
    now = _("To make it this year's document, use “Upload final version”.")

    def __init__(self, **words: Any) -> None:
        Refusal.__init__(self, **words)
        self.errors = []


class NotReportedYet(Refusal):
    code = "archive.not_reported_yet"
    what = _("There is nothing to correct.")
    why = _("No report to the higher level has been recorded for this year.")
    now = _("Record the report on the archive page first.")


class NotOutdated(Refusal):
    code = "archive.not_outdated"
    what = _("There is nothing to decide about this copy.")
    why = _("It was not sent, a later one has taken its place, or it matches the facts.")
    now = _("Reload the page to see how it stands.")


class ChangedAgain(Refusal):
    code = "archive.changed_again"
    what = _("The reason was not saved.")
    why = _("The facts changed again while this page was open.")
    now = _("Read the differences, then decide again.")


class NothingToCorrect(Refusal):
    code = "archive.nothing_to_correct"
    what = _("No correction was sealed.")
    why = _("It would hold the same files as the bundle that it corrects.")
    now = _(
        "First correct the tally on the meeting's page, or upload the right final version. Then seal the correction."
    )


class OwnCase(NotYourself):
    code = "archive.own_case"
    what = _("This document concerns your own evaluation, so a colleague must handle it.")
    why = _("Nobody reads their own result before they are told it, or replaces a document about themselves.")
    now = _("These people can do it: %(others)s.")


class OwnReturnedResult(OwnCase):
    code = "archive.own_returned_result"
    what = _("A lower office's return for this year holds your own result.")
    why = _("A return does not say whether you were told. So you cannot change it, or open files made from it.")
    now = _("Leave this to a colleague.")
