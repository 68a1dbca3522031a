"""Refusals of the one page, and to delete, withdraw or restore a meeting."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from evaluation.cycle.plan.errors import ListedErrors


class FixedByReview(Refusal):
    code = "single.fixed_by_review"
    what = _("The meeting was not changed.")
    why = _("A further rating has the subjects and the rules of its review.")
    now = _("To rate other subjects, cancel this meeting and set up another rating from the review.")


class NotInThisYear(ListedErrors):
    code = "single.not_in_this_year"
    status = 422
    what = _("The meeting was not saved.")
    now = _("Correct the names, or take these deputies off the other meeting first.")


class NotSeated(Refusal):
    code = "single.not_seated"
    what = _("Nobody was added to the plan.")
    why = _("That meeting is for another constituency, or its ballots have been printed.")
    now = _("Choose no meeting and hold a further one. If voting has not begun, you can withdraw the vote first.")


UNCHANGED = _("Nothing was changed.")


class MeetingIsOnRecord(Refusal):
    code = "meeting.is_on_record"
    what = _("The meeting was not deleted.")
    why = _("A vote was opened, a tally was recorded, or a document or other work on it is on record.")
    now = _("Withdraw the meeting with a reason instead.")


class CountStands(Refusal):
    code = "meeting.count_stands"
    what = UNCHANGED
    why = _("A vote of this meeting was opened or certified in the system, and only two officers can void it.")
    now = _("Have them void it with their PINs. The link is on the page of the meeting that held the vote.")


class NothingToWithdraw(Refusal):
    code = "meeting.nothing_to_withdraw"
    what = UNCHANGED
    why = _("The meeting has nothing of this kind that can be taken back now.")
    now = _("Open the meeting to see what can be done.")


class BuiltUpon(Refusal):
    code = "meeting.built_upon"
    what = UNCHANGED
    why = _("A further rating, or a rectification item that has gone on elsewhere, rests on this meeting.")
    now = _("Withdraw that rating, or take back the carrying over of that item, first.")


class RatedAgain(Refusal):
    code = "meeting.rated_again"
    what = _("The meeting was not reopened.")
    why = _("Somebody on its agenda has been put on the agenda of another meeting since.")
    now = _("Go on with that meeting, or delete it first.")
