"""Refusals of rectification."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from evaluation.cycle.plan.errors import NotUnderWay


class NotNow(Refusal):
    code = "rectification.not_now"
    what = _("You cannot do this while the item's status is “%(state)s”.")
    why = _("An item is planned, worked on, submitted and then signed off or returned.")
    now = _("Reload the page to see the item's status.")


class SignOffNeeded(Refusal):
    code = "rectification.sign_off_needed"
    what = _("The item was not marked as done.")
    why = _("Its plan has each measure confirmed and signed off.")
    now = _("Submit it for sign-off.")


class DayPassed(Refusal):
    code = "rectification.day_passed"
    what = _("The deadline was not changed.")
    why = _("The deadline was %(day)s. The person responsible cannot extend it once it has passed.")
    now = _("Ask the organiser for more time, or record your progress and submit the item.")


class WordsNeeded(Refusal):
    code = "rectification.words_needed"
    what = _("You need to fill in: %(field)s.")
    why = _("Anyone reading this later needs to understand the problem and the action taken.")
    now = _("Enter at least one sentence.")


class NotRectified(Refusal):
    code = "rectification.not_in_plan"
    what = _("This plan has no rectification stage.")
    why = _("The plan does not include this stage. It can be turned on if needed.")
    now = _("To follow up problems, have the plan amended.")


class ListClosed(Refusal):
    code = "rectification.list_closed"
    what = _("%(name)s's rectification list was closed on %(day)s.")
    why = _("No one works on a closed list, so a new problem would be missed.")
    now = _("Ask the person who signs off to reopen the list, or keep the problem for next year's list.")


class ListOpen(Refusal):
    code = "rectification.list_open"
    what = _("%(name)s's rectification list is open.")
    why = _("It has not been closed, or someone has already reopened it.")
    now = _("Reload the page to continue working on the list.")


class ClosedAtSealing(NotUnderWay):
    what = _("This cannot be reopened.")
    why = _("It was not closed after the year was sealed. What the sealed archive records as closed stays closed.")
    now = _("If the problem has come back, add it to a list that is still open.")


class StillInOffice(Refusal):
    code = "rectification.still_in_office"
    what = _("The item was not discontinued.")
    why = _("%(name)s is still a deputy.")
    now = _("Say why the item is dropped.")


class StillOpen(Refusal):
    code = "rectification.still_open"
    what = _("Items still open: %(count)s.")
    why = _("A list is closed once every item is signed off, unless you choose to keep following the open ones.")
    now = _("Sign off the items first, or tick the box to keep following them.")


class BadEvidence(Refusal):
    code = "rectification.bad_evidence"
    what = _("The file was not saved.")
    why = _("Evidence must be an image (JPEG, PNG), PDF, Word or Excel file of up to 10 MB.")
    now = _("Choose another file or describe what was done.")


class RaisedByVoter(Refusal):
    code = "rectification.raised_by_voter"
    what = _("This item cannot be deleted.")
    why = _("A voter raised it, and may be following it with a look-up code.")
    now = _("Correct its words, or record how it was dealt with and sign it off.")


class PartOfAnotherRecord(Refusal):
    code = "rectification.part_of_another_record"
    what = _("This item cannot be deleted.")
    why = _("It was carried over between years or became a suggestion, and that record refers to it.")
    now = _("Correct its words, or record how it was dealt with and sign it off.")


class SealedAsClosed(NotUnderWay):
    what = _("This item can no longer be changed.")
    why = _("The sealed archive records it as closed.")
    now = _("Upload the corrected document as its final version. It is filed as a supplement.")


class ListedTwice(Refusal):
    code = "rectification.listed_twice"
    what = _("Nothing was saved.")
    why = _("Another item on this list has the same words.")
    now = _("Use other words, or merge the two on the page of either item.")


class Undecided(Refusal):
    code = "rectification.undecided"
    what = _("%(name)s's list was not closed. Problems that await a decision: %(count)s.")
    why = _("Every problem that was raised ends as an item, as part of another, or with a reason why not.")
    now = _("Decide on each of them on the list's page, then close the list.")


class NotReleased(Refusal):
    code = "rectification.not_released"
    what = _("Nothing was saved.")
    why = _("The office has not released this opinion.")
    now = _("Read and release it on the page of opinions first.")


class DecidedAlready(Refusal):
    code = "rectification.decided_already"
    what = _("Nothing was saved.")
    why = _("This problem no longer awaits a decision.")
    now = _("Reload the page to see what became of it.")


class NotOnTheList(Refusal):
    code = "rectification.not_on_the_list"
    what = _("Nothing was saved.")
    why = _("A problem can only be part of another item that is approved on the same list.")
    now = _("Tick that one as well, or choose another.")


class OnlyForPoints(Refusal):
    code = "rectification.only_for_points"
    what = _("Nothing was saved.")
    why = _("Somebody raised this as a problem.")
    now = _("Give the reason why it is not taken up.")


class WorkBegun(Refusal):
    code = "rectification.work_begun"
    what = _("This item stays on the list.")
    why = _("Work on it has been reported, or another record refers to it.")
    now = _("Correct its words, or record how it was dealt with and sign it off.")


class NothingToApprove(Refusal):
    code = "rectification.nothing_to_approve"
    what = _("Nothing was saved.")
    why = _("Somebody has given or taken back this approval meanwhile.")
    now = _("Reload the page to see the item's status.")


class RuledAlready(Refusal):
    code = "rectification.ruled_already"
    what = _("Nothing was saved.")
    why = _("The voter's answer now has the status “%(state)s”.")
    now = _("Reload the page to see the item's status.")


class NotSignedOff(Refusal):
    code = "rectification.not_signed_off"
    what = _("There is no sign-off to uphold.")
    why = _("The item is still open.")
    now = _("Tell the voter that rectification goes on.")


class VoterUnanswered(Refusal):
    code = "rectification.voter_unanswered"
    what = _("The item was not signed off.")
    why = _("A voter says that it is not resolved, and has had no answer yet.")
    now = _("The office checks this and answers the voter first.")


class MaskInWording(Refusal):
    code = "rectification.mask_in_wording"
    what = _("Nothing was saved.")
    why = _("Papers print this wording, and it still has something masked or missing.")
    now = _("Say the problem in the office's own words, without ×××.")
