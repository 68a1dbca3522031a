"""Refusals of an entry of holidays."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NoticeRefused(Refusal):
    status = 422
    what = _("The holidays were not saved.")
    now = _("Compare the text with the notice and the year of this page, and correct it.")


class YearClosed(NoticeRefused):
    code = "holiday.year_closed"
    why = _("The holidays of %(year)s cannot be entered or changed.")
    now = _("Choose this year or the next.")


class OtherYear(NoticeRefused):
    code = "holiday.other_year"
    why = _("This is the notice for %(named)s, not for %(year)s.")


class NoDaysOff(NoticeRefused):
    code = "holiday.no_days_off"
    why = _("No day off was found in the text.")


class NoSuchDay(NoticeRefused):
    code = "holiday.no_such_day"
    why = _("“%(words)s” is not a day or a holiday period of %(year)s.")


class OtherWeekday(NoticeRefused):
    code = "holiday.other_weekday"
    why = _("In %(year)s, “%(words)s” falls on another day of the week.")


class OtherLength(NoticeRefused):
    code = "holiday.other_length"
    why = _("The dates in “%(words)s” do not add up to the number of days it states.")


class CannotBeWorked(NoticeRefused):
    code = "holiday.cannot_be_worked"
    why = _("%(day)s is given as a worked weekend, but it is a weekday or a day off.")
