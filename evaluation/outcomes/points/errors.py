"""Refusals raised by points actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from evaluation.base.roster.errors import ImportInUse, StillInUse, TermInUse


class NotADraft(Refusal):
    code = "points.not_a_draft"
    what = _("This points table can no longer be changed.")
    why = _("It is in force or has been discarded, and points awarded under it must remain traceable.")
    now = _("Draft a new table based on it, then test and adopt that.")


class DraftExists(Refusal):
    code = "points.draft_exists"
    what = _("A draft already exists.")
    why = _("An office can only draft one table at a time.")
    now = _("Continue with the draft, or discard it first.")


class NoTable(Refusal):
    code = "points.no_table"
    what = _("No points table is in force for %(year)s.")
    why = _("Points cannot be awarded without one.")
    now = _("Adopt a table first.")


class QuarterNotOver(Refusal):
    code = "points.quarter_not_over"
    what = _("This quarter does not end until %(day)s.")
    why = _("Published points must not change the next day.")
    now = _("Choose a quarter that has ended.")


class StillChecking(Refusal):
    code = "points.still_checking"
    what = _("You can publish the points from %(day)s.")
    why = _("Until then, deputies are checking their points.")
    now = _("Come back then. It will be on your to-do list.")


class QuarterPublished(Refusal):
    code = "points.quarter_published"
    what = _("This quarter's points have already been published.")
    why = _("The sheet cannot change once it is on display.")
    now = _("Corrections go into the next quarter, where those affected can see them.")


class QuarterShown(Refusal):
    code = "points.quarter_shown"
    what = _("Deputies have already been asked to check this quarter.")
    why = _("Each quarter is published once.")
    now = _("Open it from the list and publish it after the deadline.")


class NeverScores(Refusal):
    code = "points.never_scores"
    what = _("This table cannot be adopted yet.")
    why = _("These items could never score: %(titles)s.")
    now = _("Open the draft. Say which records each one counts, or tick “Entered by hand”.")


class NoSuchItem(Refusal):
    code = "points.no_such_item"
    what = _("Nothing was entered.")
    why = _("The points table for %(year)s has no such item.")
    now = _("Check the date, and choose an item of that year's table.")


class LedgerBusy(Refusal):
    code = "points.ledger_busy"
    what = _("Another ledger is still being imported.")
    why = _("Until it is in, rows that both have would count twice.")
    now = _("Wait for it to finish, or undo it. Then confirm this one.")


class NotInThatState(Refusal):
    code = "points.not_in_that_state"
    what = _("Nothing was changed.")
    why = _("It has not been adopted or published, or that was taken back already.")
    now = _("Go back and reload the page.")


class PointsSealed(TermInUse, ImportInUse, StillInUse):
    """Of every way back that deletes mandates."""

    code = "points.sealed"
    what = _("Nothing was taken back.")
    why = _("Points of these deputies are under a checksum of the ledger, and must stay: %(names)s.")
    now = _("If only the day is wrong, correct it. Otherwise end the mandates, or correct the details.")
