"""Refusals raised by activity and duty record actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotNow(Refusal):
    code = "duty.not_now"
    what = _("You cannot do this now. The status of “%(name)s” is “%(state)s”.")
    why = _("Activities are planned, then held or cancelled. You can record attendance once they start.")
    now = _("Reload the page to see the latest.")


class AlreadyStarted(Refusal):
    code = "duty.already_started"
    what = _("Your reply was not saved.")
    why = _("The activity has already started or was cancelled.")
    now = _("Phone the office if something has come up.")


class NotStarted(Refusal):
    code = "duty.not_started"
    what = _("No one was recorded as present.")
    why = _("“%(name)s” has not taken place yet.")
    now = _("Come back on the day.")


class NoLeaveAsked(Refusal):
    code = "duty.no_leave_asked"
    what = _("No decision was made.")
    why = _("The leave request has been withdrawn or already decided.")
    now = _("Reload the page to see the decision.")


class AttendanceNotRecorded(Refusal):
    code = "duty.attendance_not_recorded"
    what = _("Your objection was not saved.")
    why = _("Attendance has not been recorded yet.")
    now = _("Wait for the office to record it.")


class NothingObjected(Refusal):
    code = "duty.nothing_objected"
    what = _("No decision was made.")
    why = _("Someone has already replied to this objection.")
    now = _("Reload the page to see the list.")


class NobodyInvited(Refusal):
    code = "duty.nobody_invited"
    status = 422
    what = _("The activity was not saved.")
    why = _("Nobody in the selected groups is a deputy on %(day)s.")
    now = _("Check the day and the groups, or import the roster of that term first.")


class NotUnderstood(Refusal):
    """`errors` lists each error with its location and reason."""

    code = "duty.not_understood"
    status = 422
    what = _("No attendance was recorded or saved.")
    why = _("Not recognised: %(errors)s.")
    now = _("Enter the names as they appear on the invitation list, then submit again.")


class RecordNotNow(Refusal):
    code = "duty.record_not_now"
    what = _("Nothing was changed. The status of “%(name)s” is now “%(state)s”.")
    why = _("An entry counts once two different people have checked it. If it does not count, a reason is given.")
    now = _("Reload the page to see its current status.")


class SecondPerson(Refusal):
    code = "duty.second_person"
    status = 403
    what = _("Someone else must check this entry.")
    why = _("You have already checked it. The second check needs a different person.")
    now = _("Leave it to a colleague in the office.")


class ObjectedBefore(Refusal):
    code = "duty.objected_before"
    what = _("Your objection was not saved.")
    why = _("You have already objected to this entry and it has been reviewed.")
    now = _("Contact the office directly.")


class DayAhead(Refusal):
    code = "duty.day_ahead"
    status = 422
    what = _("Nothing was saved.")
    why = _("This date is in the future.")
    now = _("Only enter things already done.")


class NothingPlanned(Refusal):
    code = "duty.nothing_planned"
    what = _("The %(year)s plan was not published.")
    why = _("No activities are included in that year's plan yet.")
    now = _("Plan the year's activities first.")


class RepliedTooLate(Refusal):
    code = "duty.replied_too_late"
    status = 422
    what = _("Nothing was saved.")
    why = _("The activity was on %(day)s, so a reply cannot be later than that.")
    now = _("Enter the day on which the deputy replied, or correct the attendance instead.")


class DeputiesReplied(Refusal):
    code = "duty.deputies_replied"
    what = _("The activity was not deleted.")
    why = _("Deputies have replied to the invitation.")
    now = _("Cancel it with a reason instead.")


class NotTheOfficesEntry(Refusal):
    code = "duty.not_the_offices_entry"
    what = _("The entry was not deleted.")
    why = _("Only an entry that the office made, and that the deputy has not objected to, can be deleted.")
    now = _("Stop counting it with a reason instead.")
