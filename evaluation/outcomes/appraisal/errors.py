"""Refusals raised by appraisal actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class AlreadyFinal(Refusal):
    code = "appraisal.already_final"
    what = _("This year's appraisal is final.")
    why = _("Deputies have seen the results.")
    now = _("To correct it, reopen it and give the reason.")


class AppraisalExists(Refusal):
    code = "appraisal.exists"
    what = _("There is already an appraisal for %(year)s.")
    why = _("There is only one appraisal a year for each term.")
    now = _("Open it from the list.")


class CommendationIssued(Refusal):
    code = "appraisal.commendation_issued"
    what = _("The choice cannot be taken back.")
    why = _("A document that names these deputies has been issued.")
    now = _("Change the ticks and save them as a correction, or withdraw that document first.")


class Incomplete(Refusal):
    code = "appraisal.incomplete"
    what = _("The appraisal cannot be finalised yet.")
    why = _("These deputies are missing a score from one source: %(names)s.")
    now = _("Import the missing scores from a spreadsheet, then finalise it.")


class IncompleteAfterLeaving(Incomplete):
    code = "appraisal.incomplete_after_leaving"
    now = _("These are deputies no more: %(left)s. Exempt them from the appraisal, or import the missing scores.")


class Undecided(Incomplete):
    code = "appraisal.undecided"
    why = _("These deputies were due to report and did not: %(names)s.")
    now = _("Select “Decide these cases”, then finalise it.")


class SourcesUnanswered(Incomplete):
    code = "appraisal.sources_unanswered"
    why = _("Some duty records do not count yet, because the ledger may already include them.")
    now = _("Answer “Ledger or records” on the home page, then finalise it.")


class RevealsResults(Refusal):
    code = "appraisal.reveals_results"
    what = _("The totals would reveal private results.")
    why = _("Fewer than three private results are in the average, which others can work out from their own total.")
    now = _("In the appraisal rules, appraise deputies without a turn by the other sources, or say that they may know.")


class TotalHeldBack(Refusal):
    code = "appraisal.total_held_back"
    what = _("Your scores cannot be shown yet.")
    why = _("The office has yet to decide how deputies without a turn to report are appraised.")
    now = _("Ask the office, or look again later.")


class BadTable(Refusal):
    code = "appraisal.bad_table"
    status = 422
    what = _("Nothing was imported from the spreadsheet.")
    why = _("%(findings)s")
    now = _("Correct the spreadsheet and choose it again.")


class NotFinal(Refusal):
    code = "appraisal.not_final"
    what = _("This appraisal is not final.")
    why = _("It has not been finalised, or somebody has just reopened it.")
    now = _("Open it and make your corrections.")


class BuiltOn(Refusal):
    code = "appraisal.built_on"
    what = _("This appraisal cannot be reopened yet.")
    why = _("The final appraisal for %(year)s has counted poor years in a row with it.")
    now = _("Reopen the later appraisal first.")


class NoSuchTerm(Refusal):
    code = "appraisal.no_such_term"
    what = _("The appraisal was not started.")
    why = _("That term did not run in %(year)s.")
    now = _("Choose another term or year.")


class DeputiesChecking(Refusal):
    code = "appraisal.deputies_checking"
    what = _("The appraisal cannot be finalised yet.")
    why = _("Deputies were told that they can check their scores until %(day)s.")
    now = _("Finalise it after that day. If all have answered, or nobody was told, end the check early.")


class CheckTooShort(Refusal):
    code = "appraisal.check_too_short"
    what = _("Deputies were not asked to check.")
    why = _("The deadline cannot be in the past, or earlier than the one that they were given.")
    now = _("Choose %(day)s or a later day.")


class CheckKnown(Refusal):
    code = "appraisal.check_known"
    what = _("The check was not withdrawn.")
    why = _("Deputies were notified of it, or one has objected.")
    now = _("Wait for the deadline, or end the check once all have answered.")


class ObjectionsOpen(Refusal):
    code = "appraisal.objections_open"
    what = _("The appraisal cannot be finalised yet.")
    why = _("These deputies have objected and have had no reply: %(names)s.")
    now = _("Reply to each objection, then finalise it.")


class NotShown(Refusal):
    code = "appraisal.not_shown"
    what = _("There is nothing to object to yet.")
    why = _("Deputies have not been asked to check this appraisal.")
    now = _("Wait until they are asked.")


class ObjectionWaiting(Refusal):
    code = "appraisal.objection_waiting"
    what = _("An objection is already waiting for a reply.")
    why = _("The office replies to one at a time.")
    now = _("Object again after the reply, if need be.")


class RepliedBefore(Refusal):
    code = "appraisal.replied_before"
    what = _("This objection has already had a reply.")
    why = _("The deputy has been sent it.")
    now = _("Reload the page to read it.")


class NotTheLatestReply(Refusal):
    code = "appraisal.not_the_latest_reply"
    what = _("The reply was not taken back.")
    why = _("There is no reply, or the deputy has objected again since.")
    now = _("Reply to the objection that is waiting.")


class NoCheckAsked(Refusal):
    code = "appraisal.no_check_asked"
    what = _("The check was not withdrawn.")
    why = _("The deputies have not been asked to check this appraisal.")
    now = _("Go back and reload the page.")
