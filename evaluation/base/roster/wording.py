"""Findings in words: what a clerk reads beside the row and the column."""

from django.utils.functional import Promise
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.speaking import term_in_words
from evaluation.base.roster.parsing import Entitlement, Finding
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.rows import SHEET

REASONS: dict[str, Promise] = {
    "no_header": _("No header row was found. One column must be headed “姓名”."),
    "kind_unknown": _("It is not clear whether these are deputies, voter representatives or expected attendees."),
    "columns_missing": _("No header row was found. It must include %(columns)s."),
    "no_people": _("No one is listed below the header row."),
    "sheet_unread": _("The “%(sheet)s” sheet was skipped because it has no list of this kind."),
    "columns_lacking": _("This list has no column for %(columns)s. The usual columns are %(usual)s."),
    "no_rows": _("Nothing is filled in below the header row."),
    "sheet_hidden": _("The “%(sheet)s” sheet was skipped because it is hidden."),
    "sheets_of_other_years": _(
        "This import is for %(year)s only. These sheets are of other years and were left: %(sheets)s. "
        "For each of them, choose its year and send the same file again."
    ),
    "list_unread": _("The list that begins here was skipped because it has other columns."),
    "cells_stray": _("These cells are far from the table and were not read: %(cells)s."),
    "names_alone": _("There is no header row, so the text was read as a list of names."),
    "names_split": _("This cell was read as several people: %(names)s."),
    "names_several": _("This cell has several names, but the row has one person's details. Give each a row."),
    "name_variant": _("%(name)s and %(other)s are counted as two people. Correct the name if they are one."),
    "row_skipped": _("This row was taken for a heading or a total, not for a person: %(value)s"),
    "rows_struck": _("These rows are struck out in the spreadsheet but were still read: %(rows)s."),
    "ditto_alone": _("“%(value)s” refers to an empty cell, so it was read as empty."),
    "column_twice": _("Several columns are headed “%(word)s”. Only the first was read."),
    "column_unclear": _("The “%(word)s” column (%(values)s) may change the result. Say what it contains."),
    "value_unknown": _("It is not clear what “%(value)s” means."),
    "value_blank": _("It is not clear what an empty cell means here."),
    "value_missing": _("This cell must be filled in."),
    "content_missing": _("This cell is empty, so the row was skipped."),
    "day_unreadable": _("“%(value)s” is not a date. Use the format 2026-03-27."),
    "day_unclear": _("“%(value)s” may have been %(value)s0: Excel drops the nought. Write the day like 6月10日."),
    "year_missing": _("“%(value)s” has no year."),
    "count_unreadable": _("“%(value)s” is not a number of votes. Enter a whole number, 0 or more."),
    "figure_unreadable": _(
        "“%(value)s” is not a figure. Ask the office, write a whole number in the file or leave the cell blank, and "
        "upload it again."
    ),
    "grades_unreadable": _(
        "“%(value)s” does not give each grade with its count. Write it in the file like 优秀：2人；称职：1人 or leave "
        "the cell blank, and upload it again."
    ),
    "quantity_unreadable": _("“%(value)s” is not a quantity. Enter a number, or leave blank for 1."),
    "item_unknown": _("“%(value)s” is not in the points table. Enter an item name or code from the table."),
    "points_unreadable": _("“%(value)s” is not a score. Enter a number."),
    "rating_unreadable": _("“%(value)s” is not a number between 0 and 100."),
    "fraction_unclear": _("%(value)s may be a percentage (0.9 for 90 points) or a score. Say which this column holds."),
    "level_unclear": _("“%(value)s” may mean the county-level city (县级) or the city above it (市级). Say which."),
    "year_unreadable": _("“%(value)s” is not a year. Enter a year like 2025."),
    "person_unknown": _("%(value)s is not on the roster, or several people have that name."),
    "person_absent": _("%(value)s is not on the roster."),
    "person_similar": _("%(value)s is not on the roster. Similar names: %(names)s."),
    "person_several": _(
        "Several people on the roster are called %(value)s. Enter the name as the roster distinguishes it."
    ),
    "outcome_kept": _("%(name)s's result for %(year)s comes from an appraisal and will not be changed."),
    "all_present": _("The list gives no attendance, so everyone without a remark is taken as present."),
    "marks_conflicting": _("These entries contradict each other: %(words)s. Enter what happened."),
    "identity_rounded": _("Excel rounded this ID number, so the sex cannot be read from it. Enter the sex."),
    "birth_implausible": _("%(value)s is not a likely month of birth. Enter it again, or it will be left blank."),
    "repeat_differing": _("%(name)s is listed twice with different details (first in row %(first)s). Skip one row."),
    "namesake_told": _("Several people are called %(value)s. Beside “%(words)s” this is read as %(name)s."),
    "rows_continued": _("Rows without a name were read as belonging to the person above them: %(count)s."),
    "blanks_unclear": _("Some cells are empty. What does an empty cell mean in this spreadsheet?"),
    "rows_hidden": _("These rows are hidden in the spreadsheet but were still read: %(rows)s."),
    "column_unread": _("The “%(word)s” column will not be imported."),
    "remark_unread": _("This text was not recognised and will not be imported: %(words)s"),
    "group_missing": _(
        "People with no group in the spreadsheet: %(people)s. They will not be invited to group meetings."
    ),
    "name_missing": _("This row has no name."),
    "number_for_name": _("“%(value)s” is a number, not a name."),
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
    "term_elsewhere": _("The title suggests this roster is for term %(term)s. The current term is %(running)s."),
    "level_missing": _("Neither the row nor the title shows this deputy's congress level."),
    "column_unsaid": _("The list has no such column, and its title does not say. Enter the value for all its rows."),
    "value_for_all": _("The list has no such column. All its rows are read as %(value)s."),
    "year_from_title": _("Dates without a year are read as %(year)s, the year in the title."),
    "number_unclear": _(
        "In “%(value)s” the mark could be a decimal point or separate thousands. Write it like 1.2 or 1200."
    ),
    "points_implausible": _("%(value)s is not a likely score in this list. Check it, or it will be saved as it is."),
    "day_early": _("%(value)s is long before the collection began. Check the year, or it will be saved as it is."),
    "votes_exceed": _("The votes add up to %(votes)s, but only %(voters)s people voted. Check the row's figures."),
    "report_denied": _("The row says that there was no report, yet gives a result. Correct it, or skip the row."),
    "problem_stays_open": _("The list does not say that this problem was rectified, so it stays open."),
    "year_outside": _(
        "%(value)s is outside the time in office of %(name)s (%(span)s). Correct the row, or the dates on the roster."
    ),
    "day_not_kept": _("“%(value)s” is not a whole date, so only the year of such a report is kept."),
    "report_kept": _("The system has its own record of %(name)s for %(year)s, which stays. This row is not imported."),
    "report_undated": _("%(name)s has several reports in %(year)s. Enter the day of this one, or skip the row."),
    "grade_against_votes": _("%(name)s is graded “%(value)s”, but your plan's rule gives “%(due)s” for these votes."),
    "grade_above_votes": _("%(name)s is graded “%(value)s”, but most votes are for worse grades. Check the row."),
    "problem_reopens": _("%(name)s's problem “%(before)s” was settled here. Is “%(value)s” the same problem?"),
    "problems_as_one": _("The problems in this cell count as one item, which is done when all of them are."),
    "day_ahead": _("%(value)s is still to come. Enter the day of the report."),
    "year_ahead": _("The year %(value)s has not begun. Enter the year of the result."),
    "source_unused": _("This appraisal's rules take no “%(word)s” scores from a spreadsheet. They take: %(sources)s."),
    "content_none": _("This cell says “%(value)s”, so nothing is imported for it."),
    "row_continued": _("This row has no name. It was read as continuing the row of %(name)s above."),
    "row_nameless": _("This row has no name, so it is about nobody."),
    "rows_nameless": _("Whom are the rows without a name about?"),
    "name_not_in_plan": _("It is not clear whom in this plan “%(value)s” means."),
    "rows_imported": _("Answers that were imported before, and are not added again: %(count)s."),
    "phone_several": _("This cell has several numbers. Only %(value)s will be kept."),
    "phone_missing": _("%(name)s has no phone number."),
    "phone_odd": _("“%(value)s” does not look like a phone number. It will be kept as it is."),
    "repeat_identical": _(
        "%(name)s is listed twice with the same details (first in row %(first)s). The duplicate will be skipped."
    ),
    "repeat_joined": _(
        "This is the same %(name)s as in row %(first)s. That row's details are imported, with both rows' years."
    ),
    "repeat_conflicting": _(
        "%(name)s is listed twice (first in row %(first)s) with the same phone number or birth date, but these "
        "details differ: %(columns)s. Correct or remove one of the rows."
    ),
    "end_undated": _("“%(words)s” has no date. %(name)s's mandate will continue unless you enter an end date."),
    "start_undated": _("“%(words)s” has no date. %(name)s counts from the start of the term unless you enter a day."),
    "start_impossible": _("%(name)s cannot have taken office on %(day)s: that is after today or after the end."),
    "end_impossible": _("%(name)s left on %(day)s, before this term began. Correct the date, or skip the row."),
    "mandate_ended": _("%(name)s's mandate for this term has ended and will not be changed."),
    "left_early": _("%(name)s left the previous term early, on %(day)s. Check that they were elected again."),
    "re_elected_unknown": _("%(name)s is marked as re-elected but is not on the previous roster. Check the name."),
    "like_former": _("%(name)s will be a new person, but looks like %(suggested)s of the previous term."),
    "respelt": _(
        "%(name)s will be added beside %(stored)s, who is not in the file. "
        "If they are one person, delete the mistyped one from the roster."
    ),
    "second_mandate": _("%(name)s already has a mandate at another level this term. A second will be added."),
}

SKIPPED: dict[str, Promise] = {
    "title": _("Above the header row"),
    "header": _("Repeated header row"),
    "heading": _("Heading for the rows below"),
    "note": _("Note on the table"),
    "total": _("Row of totals"),
    "signature": _("Signature or date line"),
    "closing": _("Closing line"),
    "no_name": _("Nothing to import"),
    "no_report": _("No report"),
    "no_content": _("Nothing to import"),
    "waiting": _("Not read until the missing column is settled"),
    "repeat": _("Repeats an earlier row"),
    "imported": _("Imported before"),
    "guest": _("A guest who is not a deputy"),
    "left_out": _("Skipped by you"),
    "other_hall": _("Belongs to another hall or group"),
    "other_year": _("Belongs to another year"),
    "hidden": _("Hidden in the file"),
    "no_list": _("No list of this kind"),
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
    if finding.code == "refused":  # worded by the action that would save the row
        return str(finding.facts["reason"])
    if finding.code == "name_missing" and "word" in finding.facts:  # the rows are not about people
        return gettext("This row has no “%(word)s”.") % finding.facts
    levels = {name: Level(str(value)).label for name, value in finding.facts.items() if name == "level"}
    terms = ("term", "running") if finding.code == "term_elsewhere" else ()
    numbers = {name: term_in_words(int(finding.facts[name])) for name in terms}
    reason = str(REASONS[finding.code]) % {**finding.facts, **levels, **numbers}
    if "may_have_left" in finding.facts:
        return gettext(
            "%(reason)s For a deputy who has left: open the roster in another tab, select “Add a deputy”, then "
            "“End mandate”, and reload this page."
        ) % {"reason": reason}
    if finding.code == "column_unsaid" and (choices := str(finding.facts.get("choices", "")).splitlines()):
        return gettext("%(reason)s Choose from: %(choices)s.") % {"reason": reason, "choices": "、".join(choices)}
    return reason


def row_label(row: int, findings: Findings | None = None) -> int | str:
    """The row as Excel counts it, after the name of its sheet if the file has several."""
    sheet = findings.sheet_of(row) if findings else ""
    return f"{sheet} {row % SHEET}" if sheet else row % SHEET or "—"


def row_in_sentence(row: int, findings: Findings) -> int | str:
    """For 第…行: the number first, then the sheet if the file has several."""
    return f"{row % SHEET}（{sheet}）" if (sheet := findings.sheet_of(row)) else row_label(row)


def reason_on_sheet(finding: Finding, findings: Findings | None = None) -> str:
    """The reason, after the name of its sheet if the file has several."""
    return _on_sheet(reason_of(finding), finding, findings)


def reason_with_cell(finding: Finding, findings: Findings | None = None) -> str:
    """The reason with its sheet, row and column."""
    facts = {"row": finding.row % SHEET, "column": finding.column, "text": reason_of(finding)}
    text = gettext("Row %(row)s, %(column)s: %(text)s") % facts if finding.column else reason_of(finding)
    return _on_sheet(text, finding, findings)


def _on_sheet(text: str, finding: Finding, findings: Findings | None) -> str:
    sheet = findings.sheet_of(finding.row) if findings else ""
    return gettext("Sheet “%(sheet)s”: %(text)s") % {"sheet": sheet, "text": text} if sheet else text
