"""Findings in words: what a clerk reads beside the row and the column."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from evaluation.roster.parsing import Entitlement, Finding
from evaluation.roster.states import Level

REASONS: dict[str, Promise] = {
    "no_header": _("No header row was found. One column must be headed “姓名”."),
    "kind_unknown": _("It is not clear whether these are deputies, voter representatives or expected attendees."),
    "columns_missing": _("No header row was found. It must include %(columns)s."),
    "no_people": _("No one is listed below the header row."),
    "sheet_unread": _("The “%(sheet)s” sheet was skipped because it has no list of these people."),
    "rows_hidden": _("These rows are hidden in the spreadsheet but were still read: %(rows)s."),
    "column_unread": _("The “%(word)s” column will not be imported."),
    "remark_unread": _("This text was not recognised and will not be imported: %(words)s"),
    "group_missing": _(
        "People with no group in the spreadsheet: %(people)s. They will not be invited to group meetings."
    ),
    "name_missing": _("This row has no name."),
    "unreadable": _("“%(value)s” was not recognised."),
    "too_long": _("The text is longer than %(longest)s characters."),
    "filled_down": _(
        "This column is only filled in for the first row of each group. The rows below will use the same value."
    ),
    "formula_unsaved": _(
        "This cell has a formula with no result: %(value)s. Enter the value, or save the file in Excel and upload it "
        "again."
    ),
    "character_lost": _("A rare character in this name was not saved in the file: “%(value)s”. Enter the name again."),
    "month_missing": _("“%(value)s” has no month. Enter one, or the birth date will be left blank."),
    "month_unclear": _("%(value)s could be January or October. Enter the month."),
    "phone_lost": _("Excel saved the number as %(value)s and lost the last digits. Enter it again."),
    "level_unsaid": _("The spreadsheet does not give a congress level. These deputies will be imported at your level."),
    "level_elsewhere": _(
        "The title suggests these deputies are at %(level)s level. Your congress is at %(home)s level."
    ),
    "term_elsewhere": _("The title suggests this roster is for term %(term)s. The current term is %(running)s."),
    "level_missing": _("Neither the row nor the title shows this deputy's congress level."),
    "phone_missing": _("%(name)s has no phone number."),
    "phone_odd": _("“%(value)s” does not look like a phone number. It will be kept as it is."),
    "repeat_identical": _(
        "%(name)s is listed twice with the same details (first in row %(first)s). The duplicate will be skipped."
    ),
    "repeat_conflicting": _(
        "%(name)s is listed twice (first in row %(first)s) with the same phone number or birth date, but these "
        "details differ: %(columns)s. Correct or remove one of the rows."
    ),
    "end_undated": _("“%(words)s” has no date. %(name)s's mandate will continue unless you enter an end date."),
    "mandate_ended": _("%(name)s's mandate for this term has ended and will not be changed."),
    "second_mandate": _("%(name)s already has a mandate at another level this term. A second will be added."),
}


DOUBTS: dict[str, Promise] = {
    "unsaid": _("The spreadsheet marks others as voting, but not this person. %(words)s"),
    "unclear": _("It is not clear from this whether they vote: %(words)s"),
    "conflicting": _("The spreadsheet has conflicting details: %(words)s"),
}


def doubt_of(entitlement: Entitlement) -> str:
    """Why it is not clear whether somebody votes, else what the table says about it, in its own words."""
    if not entitlement.doubt:
        return entitlement.words
    return (str(DOUBTS[entitlement.doubt]) % {"words": entitlement.words}).strip()


def reason_of(finding: Finding) -> str:
    """The reason in a whole sentence."""
    levels = {name: Level(str(value)).label for name, value in finding.facts.items() if name in ("level", "home")}
    return str(REASONS[finding.code]) % {**finding.facts, **levels}
