"""Refusals of the report stage."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotNow(Refusal):
    code = "report.not_now"
    what = _("You cannot do this while the report's status is “%(state)s”.")
    why = _("A report is written, submitted and then accepted or returned, in that order.")
    now = _("Reload the page to see the report's status.")


class EditedElsewhere(Refusal):
    code = "report.edited_elsewhere"
    what = _("Someone else saved this report while you were writing. Both versions have been kept.")
    why = _("The report is being edited by two people or in two windows.")
    now = _("Where they differ, choose which version to use below.")


class OverLimit(Refusal):
    code = "report.over_limit"
    status = 422
    what = _("The report has %(words)s words. The plan allows %(limit)s.")
    why = _("Words are counted as in Microsoft Word. If the count varies by font, the lower figure is used.")
    now = _("Shorten the report by at least %(excess)s words and submit it again.")


class UnderMinimum(Refusal):
    code = "report.under_minimum"
    status = 422
    what = _("The report has %(words)s words. The plan asks for at least %(minimum)s.")
    why = _("Words are counted as in Microsoft Word, but without the plan's headings in a report written here.")
    now = _("Add at least %(missing)s words and submit it again.")


class QuestionsLeft(Refusal):
    code = "report.questions_left"
    status = 422
    what = _("Questions still stand in the text (%(count)s). The first is: %(first)s")
    why = _("The questions only help you to write. They are not part of the report.")
    now = _("Write your answer in place of each question, or delete the question if you have nothing to say.")


class NoTextInScan(Refusal):
    code = "report.no_text_in_scan"
    status = 422
    what = _("This file is a photo or a PDF, so its text cannot be imported.")
    why = _("Text is imported from Word and plain text files only.")
    now = _("The office can attach it on the report's page, with “Record a paper report”.")


class NothingWritten(Refusal):
    code = "report.nothing_written"
    what = _("There is no text to submit.")
    why = _("The report is still empty.")
    now = _("Write the report here or upload a Word file.")


class RemarksNeeded(Refusal):
    code = "report.remarks_needed"
    what = _("Say what needs to change.")
    why = _("A returned report needs comments so the deputy knows what to change.")
    now = _("Enter at least one sentence or tick the missing content items.")


class NoSuchPassage(Refusal):
    code = "report.no_such_passage"
    status = 422
    what = _("The remark was not saved.")
    why = _("A comment needs a passage from the report and what you want to say about it.")
    now = _("Select the passage or choose a paragraph from the list, then enter your comment.")


class NothingToQuote(Refusal):
    code = "report.nothing_to_quote"
    status = 422
    what = _("Nothing was marked.")
    why = _("An example or a shortcoming is a passage of the report, word for word.")
    now = _("Select words in the text or choose a paragraph from the list, then mark it again.")


class NotAnExtension(Refusal):
    code = "report.not_an_extension"
    what = _("The new deadline must be after the current one (%(due_on)s).")
    why = _("An extension needs a later date and a reason.")
    now = _("Choose a later date and give a reason.")


class TooManyFiles(Refusal):
    code = "report.too_many_files"
    status = 422
    what = _("Nothing was imported because there are %(count)s files.")
    why = _("You can import up to %(limit)s files at a time.")
    now = _("Choose only this year's duty reports, or import them in batches.")


class RevisedSince(Refusal):
    code = "report.revised_since"
    what = _("The review was not taken back.")
    why = _("The text has been revised since it was returned.")
    now = _("Have it submitted again, then review it.")


class HasOriginal(Refusal):
    code = "report.has_original"
    what = _("The file was not added.")
    why = _("This report has its original already.")
    now = _("To submit another text, return the report first.")


class NoAddedOriginal(Refusal):
    code = "report.no_added_original"
    what = _("Nothing was removed.")
    why = _("Only an original that was added afterwards can be removed.")
    now = _("To submit another text, return the report first.")
