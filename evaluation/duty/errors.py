"""Refusals of activities and records."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotNow(Refusal):
    code = "duty.not_now"
    what = _("This cannot be done now: “%(name)s” is %(state)s.")
    why = _("Activities are planned, then held or cancelled; attendance is recorded once they have begun.")
    now = _("Reload the page to see how it stands.")


class Begun(Refusal):
    code = "duty.begun"
    what = _("Your answer was not saved.")
    why = _("“%(name)s” has begun already.")
    now = _("Telephone the office if something came up.")


class NotBegun(Refusal):
    code = "duty.not_begun"
    what = _("Nobody was recorded as present.")
    why = _("“%(name)s” is still to come.")
    now = _("Come back on the day itself.")


class NoLeaveAsked(Refusal):
    code = "duty.no_leave_asked"
    what = _("Nothing was decided.")
    why = _("The deputy does not ask for leave any more, or somebody has decided already.")
    now = _("Reload the page to see the answer.")


class ListOpen(Refusal):
    code = "duty.list_open"
    what = _("Your objection was not saved.")
    why = _("Who was there is not on record yet.")
    now = _("Wait until the office has put it down.")


class NothingObjected(Refusal):
    code = "duty.nothing_objected"
    what = _("Nothing was decided.")
    why = _("Somebody has answered this objection already.")
    now = _("Reload the page to see the list.")


class ReasonNeeded(Refusal):
    code = "duty.reason_needed"
    status = 422
    what = _("Nothing was saved: the reason is missing.")
    why = _("Whoever reads it later has to understand it.")
    now = _("Write the reason in a few words.")


class EditedElsewhere(Refusal):
    code = "duty.edited_elsewhere"
    what = _("Somebody changed this activity after you opened it; your change was not saved over theirs.")
    why = _("Two people are working on the same activity.")
    now = _("Open it again, look at it, and enter your change once more.")


class NobodyInvited(Refusal):
    code = "duty.nobody_invited"
    status = 422
    what = _("The activity was not saved.")
    why = _("No deputy of the running term belongs to whom it is for.")
    now = _("Choose other groups, or take the roster over first.")


class NotUnderstood(Refusal):
    """`faults`: each with its place and the reason."""

    code = "duty.not_understood"
    status = 422
    what = _("Nobody was recorded; nothing was saved.")
    why = _("Not understood: %(faults)s.")
    now = _("Write the names as they stand on the list of those invited, correct it and send it again.")


class RecordNotNow(Refusal):
    code = "duty.record_not_now"
    what = _("Nothing was changed: “%(name)s” is at another point now (%(state)s).")
    why = _("An entry is checked, checked again by somebody else, and then counts; or it does not, and says why.")
    now = _("Reload the page to see where it stands.")


class SecondPerson(Refusal):
    code = "duty.second_person"
    status = 403
    what = _("Somebody else has to look at this entry.")
    why = _("You decided about it before, and a second pair of eyes is the point of the recheck.")
    now = _("Leave it to a colleague of the office.")


class ObjectedBefore(Refusal):
    code = "duty.objected_before"
    what = _("Your objection was not saved.")
    why = _("You objected to this entry once, and it was looked at again.")
    now = _("Talk to the office.")


class DayAhead(Refusal):
    code = "duty.day_ahead"
    status = 422
    what = _("Nothing was saved.")
    why = _("The day is still to come.")
    now = _("Enter what has already been done.")


class NothingPlanned(Refusal):
    code = "duty.nothing_planned"
    what = _("The plan for %(year)s was not published.")
    why = _("No activity of that year is marked for it.")
    now = _("Plan the year's activities first.")
