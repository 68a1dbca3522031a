"""Refusals of the roster."""

from typing import TYPE_CHECKING

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.sandbox.limits import MEGABYTE

if TYPE_CHECKING:
    from evaluation.base.table_reader.sheets import UnreadableFile
from evaluation.base.core.errors import NotAllowed, NotYourself

__all__ = ["NotAllowed", "NotYourself"]


class LinkUnknown(Refusal):
    code = "roster.link_unknown"
    what = _("You cannot sign in with this card.")
    why = _(
        "It has been revoked or has expired, its holder now has an office role and must use a password, or the code "
        "was mistyped."
    )
    now = _("Check the code on your card, or ask your office for a new card.")


class OwnEntry(NotYourself):
    code = "roster.own_entry"
    what = _("Nothing was saved: the entry for %(name)s is taken to be you.")
    why = _("After this change of name, telephone number or link, you would no longer stand aside from that case.")
    now = _("Ask a colleague to make the change.")


class NameTaken(Refusal):
    code = "roster.name_taken"
    what = _("The username %(username)s is already in use.")
    why = _("Two people cannot have the same username.")
    now = _("Choose another username.")


class RoleHeld(Refusal):
    code = "roster.role_held"
    what = _("%(name)s already has this role.")
    why = _("A person cannot hold the same role twice in one congress.")
    now = _("You do not need to do anything.")


class RoleWithoutSeat(Refusal):
    code = "roster.role_without_seat"
    what = _("%(name)s cannot be given this role.")
    why = _("The roster shows that their mandate, or their time as leader of this group, has ended.")
    now = _("Enter the new mandate, or make them leader or assistant leader on the roster. Then give the role.")


class RoleIncomplete(Refusal):
    code = "roster.invalid"
    status = 422
    what = _("The “%(role)s” role was not granted.")
    why = _("A group leader needs a group in this congress, and a deputy must be on its roster.")
    now = _("Select the missing details and try again.")


class LastAdministrator(Refusal):
    code = "roster.last_administrator"
    what = _("The role was not ended.")
    why = _("This is the last administrator. Without one, no one could grant roles.")
    now = _("Make someone else an administrator first.")


class CodeTaken(Refusal):
    code = "roster.code_taken"
    what = _("There is already a congress with the code %(congress)s.")
    why = _("The code is used in commands and links, so it must be unique.")
    now = _("Choose another code.")


class NameInUse(Refusal):
    code = "roster.name_in_use"
    what = _("The name “%(name)s” is already in use.")
    why = _("Lists and imports could not tell the two apart.")
    now = _("Choose another name, or rename the other one first.")


class TermOpen(Refusal):
    code = "roster.term_open"
    what = _("The new term was not started.")
    why = _("Term %(number)s has not ended and its mandates are still active.")
    now = _("Close the current term first.")


class TermClosed(Refusal):
    code = "roster.term_closed"
    what = _("Nothing was changed. This term is already closed.")
    why = _("Mandates in a closed term stay unchanged.")
    now = _("Start a new term.")


class TermNotLast(Refusal):
    code = "roster.term_not_last"
    what = _("Nothing was changed.")
    why = _("A later term follows this one.")
    now = _("Correct the start date of that term, or take it back first.")


class TermNotClosed(Refusal):
    code = "roster.term_not_closed"
    what = _("Nothing was changed.")
    why = _("This term is not closed.")
    now = _("Open the list of terms again.")


class TermInUse(Refusal):
    code = "roster.term_in_use"
    what = _("Term %(number)s was not taken back.")
    why = _("It already has attendance, duty records, points, suggestions, a plan or an appraisal.")
    now = _("If only the day is wrong, correct its start date. Otherwise take those entries back first.")


class MandateEndsEarlier(Refusal):
    code = "roster.mandate_ends_earlier"
    status = 422
    what = _("The start date was not changed.")
    why = _("The mandate of %(name)s ends before it, on %(day)s.")
    now = _("Check the date, or restore that mandate first.")


class SeatBackwards(Refusal):
    code = "roster.seat_backwards"
    status = 422
    what = _("These dates were not saved.")
    why = _("The mandate of %(name)s would end on %(last)s, before it begins on %(first)s.")
    now = _("Check the date. If the first day in office is wrong, correct it in the deputy's details.")


class TermBackwards(Refusal):
    code = "roster.invalid"
    status = 422
    what = _("The term dates or number are not valid.")
    why = _(
        "A term must end after it starts. A new term must start after the previous one ends and have a higher number."
    )
    now = _("Correct the date or the number.")


class NoTerm(Refusal):
    code = "roster.no_term"
    what = _("%(congress)s has no current term.")
    why = _("Deputies are elected for a term. You cannot record mandates without one.")
    now = _("Start a term first.")


class TableErrors(Refusal):
    code = "roster.errors"
    status = 422
    what = _("The spreadsheet was not imported. Nothing was saved.")
    why = _("Errors found: %(count)s. Each is listed with its row, column and reason.")
    now = _("Correct the spreadsheet and upload it again.")


class OpenQuestions(Refusal):
    code = "roster.open_questions"
    what = _("The spreadsheet was not imported. Nothing was saved.")
    why = _("Unanswered questions about who votes, namesakes or renamed groups: %(count)s.")
    now = _("Answer each one in the preview.")


class ImportInUse(Refusal):
    code = "roster.import_in_use"
    what = _("The import was not undone. Nothing was changed.")
    why = _("Other records already rest on people, groups or constituencies that this import added.")
    now = _("Correct each person on their own page.")


class ImportUndoneBefore(ImportInUse):
    code = "roster.import_undone_before"
    what = _("This import has been undone already.")
    why = _("An import can be undone only once.")
    now = _("To bring its people back, import the spreadsheet again.")


class PreviewStale(Refusal):
    code = "roster.preview_stale"
    what = _("The spreadsheet was not imported. Nothing was saved.")
    why = _("Someone has changed the roster, so the import would no longer match the preview.")
    now = _("Check the new preview, then confirm.")


UNREADABLE_WHY = {
    "too_large": _("The file needs more time or memory to open than a spreadsheet may take."),
    "locked": _("The file is password protected."),
    "not_a_table": _("The file is damaged or is not a spreadsheet (.xlsx, .xls, .ods, .csv)."),
    "empty": _("The file has no content."),
    "old_word": _("This system cannot convert this older kind of Word file."),
}
LIMIT_PASSED = {
    "file": _("The file is over %(most)s MB."),
    "unpacked": _("The file is over %(most)s MB when unzipped."),
    "rows": _("The file has more than %(most)s rows."),
    "columns": _("The file has more than %(most)s columns."),
    "cells": _("The file has more than %(most)s cells."),
    "sheets": _("The file has more than %(most)s sheets."),
}
UNREADABLE_NOW = {
    "too_large": _("Copy only the filled cells into a new file, or split it into several, and upload that."),
    "old_word": _("Save it as “.docx”, or copy its table into Excel or WPS, and upload that."),
}


class UnreadableTable(Refusal):
    code = "roster.unreadable"
    status = 422
    what = _("The file could not be read. Nothing was saved.")
    now = _("Open it in Excel or WPS, save it as “.xlsx” without a password and upload it again.")

    def __init__(self, reason: str, limit: str = "", most: int = 0) -> None:
        number = f"{most // MEGABYTE if limit in {'file', 'unpacked'} else most:,}"
        why = LIMIT_PASSED.get(limit, UNREADABLE_WHY[reason])
        super().__init__(why=why, now=UNREADABLE_NOW.get(reason, self.now), most=number)

    @classmethod
    def of(cls, unreadable: UnreadableFile) -> UnreadableTable:
        return cls(unreadable.reason, unreadable.limit, unreadable.most)


class ImportBuiltOn(Refusal):
    code = "roster.import_built_on"
    what = _("This import cannot be undone.")
    why = _("What it saved has since been changed, or used in something that was issued.")
    now = _("Correct the entries one by one, or import a corrected spreadsheet.")


class DoneBefore(Refusal):
    code = "roster.done_before"
    what = _("This spreadsheet has already been imported or discarded. Nothing was repeated.")


class PreviewGone(Refusal):
    code = "roster.preview_gone"
    status = 404
    what = _("This preview is no longer available.")
    why = _("A preview is kept for a day, or until you preview another spreadsheet of its kind.")
    now = _("Upload the spreadsheet again.")


class ParentUnknown(Refusal):
    code = "roster.parent_unknown"
    what = _("There is no congress with the code %(congress)s.")
    why = _("A higher-level congress must be set up before those below it.")
    now = _("Set up the higher-level congress first, or leave it blank.")


class NameOnRoster(Refusal):
    code = "roster.name_on_roster"
    what = _("%(name)s is already on the roster.")
    why = _("A deputy with this name is on the roster, and you have not confirmed that this is someone else.")
    now = _(
        "Tick “Different person with the same name” or “Same person, with a further mandate”, and add the deputy again."
    )


class NoSuchDeputy(Refusal):
    code = "roster.no_such_deputy"
    what = _("No mandate was added.")
    why = _("The roster has nobody called %(name)s, or several.")
    now = _("Check the name. For one of several namesakes, import a spreadsheet: it asks who is meant.")


class HasThatMandate(Refusal):
    code = "roster.has_that_mandate"
    what = _("No mandate was added.")
    why = _("%(name)s already has a mandate at this level in this term.")
    now = _("Choose another level. If that mandate was ended by mistake, restore it on the deputy's page.")


class LinkedElsewhere(Refusal):
    code = "roster.linked_elsewhere"
    what = _("Nothing was changed.")
    why = _("Deputy %(name)s is already matched to someone else on this list. Each person can only appear once.")
    now = _("If that match is wrong, first select “They are different people” in that row.")


class NotEnded(Refusal):
    code = "roster.not_ended"
    what = _("Nothing was changed.")
    why = _("%(name)s's mandate has not ended.")
    now = _("Check the mandate status on the deputy's page.")


class StillOpen(Refusal):
    code = "roster.still_open"
    what = _("Nothing was erased.")
    why = _("%(name)s's account is still open.")
    now = _("Close the account first so that no one can sign in with it.")


class MandateEnded(Refusal):
    code = "roster.mandate_ended"
    what = _("Nothing was changed.")
    why = _("%(name)s's mandate has already ended.")
    now = _("Choose a serving deputy.")


class PreviewChanged(Refusal):
    code = "roster.preview_changed"
    status = 409
    what = _("The spreadsheet was not imported.")
    why = _("Records that it refers to changed after you confirmed it.")
    now = _("Check the preview again, then confirm it.")


class StillInUse(Refusal):
    code = "roster.still_in_use"
    what = _("%(name)s stays on record.")
    why = _("Other entries refer to it, or somebody has already worked under it.")
    now = _(
        "If those are mistakes too, take them back first. Otherwise correct the details, or end the mandate or role."
    )
