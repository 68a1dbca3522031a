"""What a meeting refuses, each worded once: what happened, why, what to do now."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from evaluation.base.core.errors import NotYourself


class WrongState(Refusal):
    code = "meeting.wrong_state"
    what = _("You cannot do this while the meeting status is “%(state)s”.")
    why = _("Meeting steps follow a set order, so that the record matches what happened.")
    now = _("Open the run sheet and follow the current step.")


class BeingEvaluated(NotYourself):
    code = "meeting.not_yourself"
    what = _("You are being evaluated at this meeting, so you cannot run it or its vote.")
    why = _("Anyone being evaluated must stand aside, whatever other role they hold.")
    now = _("These people can do it: %(others)s.")


class WrongAgenda(Refusal):
    code = "meeting.wrong_agenda"
    what = _("The agenda was not saved.")
    why = _("%(name)s is not reporting under this plan and group, or is on another meeting's agenda.")
    now = _("Choose only deputies who are still reporting under this plan and have no other meeting.")


class BallotDoesNotFit(Refusal):
    code = "meeting.ballot_does_not_fit"
    status = 422
    what = _("The agenda was not saved.")
    why = "%(error)s"


class ResultNotRead(Refusal):
    code = "meeting.result_not_read"
    what = _("The run-off cannot begin yet.")
    why = _("The chair has not read out the result of the vote before it.")
    now = _("Finish that step on the run sheet. The run-off is offered next.")


class NothingToAdd(Refusal):
    code = "meeting.nothing_to_add"
    what = _("No further vote was added.")
    why = _("It has been added already, or there is nothing for it to decide yet.")
    now = _("Open the meeting again to see where it stands.")


class VotesAdded(Refusal):
    code = "meeting.votes_added"
    what = _("The meeting was not changed.")
    why = _("It is counted together with other halls or groups, which must have the same names and ballot.")
    now = _("Cancel the others first, and add them again afterwards.")


class OthersNotCounted(Refusal):
    code = "meeting.others_not_counted"
    what = _("There is no result yet.")
    why = _("The signed count of %(names)s is missing, or lacks some of the names.")
    now = _("Finish or record it from this meeting's page, then try again.")


class NotTakenBack(Refusal):
    code = "meeting.not_taken_back"
    what = _("Nothing was changed.")
    why = "%(reason)s"


class InTheMinutes(Refusal):
    code = "meeting.in_the_minutes"
    what = _("The agenda was not saved.")
    why = _("The minutes already hold something about %(name)s.")
    now = _("Keep them on the agenda, or begin the meeting again and remove those entries first.")


class NotReady(Refusal):
    code = "meeting.not_ready"
    what = _("The meeting is not ready yet.")
    why = _("Still missing: %(missing)s.")
    now = _("Add what is missing, then try again.")


class AlreadySignedIn(Refusal):
    code = "meeting.already_signed_in"
    what = _("%(name)s already checked in at %(time)s.")
    why = _("Each person checks in once.")
    now = _("You do not need to do anything.")


class BallotsInBox(Refusal):
    code = "meeting.ballots_in_box"
    what = _("The meeting was not cancelled.")
    why = _("Voting is open, or there are ballots in the box.")
    now = _("First end the trial, or void the round with a reason.")


class HasMinutes(Refusal):
    code = "meeting.has_minutes"
    what = _("The meeting was not cancelled.")
    why = _("Questions or comments have already been recorded at this meeting.")
    now = _("Close the meeting instead. The comments stay on each deputy's record.")


class HasVoted(Refusal):
    code = "meeting.has_slip"
    what = _("You cannot undo the check-in for %(name)s.")
    why = _("Slips are being issued, so the number present cannot be reduced.")
    now = _("If they leave early, record them as excused.")


class SheetErrors(Refusal):
    code = "meeting.sheet_errors"
    what = _("The paper check-in sheet was not saved.")
    why = "%(errors)s"
    now = _("Correct these rows and save again. Nothing was changed.")


class ClockBusy(Refusal):
    code = "meeting.clock_busy"
    what = _("The timer was not started.")
    why = _("%(name)s is still speaking. Only one timer can run at once.")
    now = _("Pause or stop that timer first.")


class ClockWrong(Refusal):
    code = "meeting.clock_wrong"
    what = _("The timer was not changed.")
    why = _("Its status is “%(clock)s”. Someone else may have just changed it.")
    now = _("Check the timer before you try again.")


class StepUnknown(Refusal):
    code = "meeting.step_unknown"
    what = _("This step is not on the run sheet.")
    why = _("The run sheet is based on the plan and agenda, and one of them has changed.")
    now = _("Reload the run sheet.")


class StepOutOfTurn(Refusal):
    code = "meeting.step_out_of_turn"
    what = _("This is not the current step.")
    why = _("Either “%(open)s” comes first, or someone has completed this step on another computer.")
    now = _("Reload the run sheet and continue from the current step.")


class StepUnmet(Refusal):
    code = "meeting.step_unmet"
    what = _("The step was not completed.")
    why = _("Conditions not met: %(unmet)s.")
    now = _("Deal with these first. The run sheet updates automatically.")


class CannotUndo(Refusal):
    code = "meeting.cannot_undo"
    what = _("This step cannot be undone.")
    why = _("You can only undo the latest step. Voting steps witnessed by the hall cannot be undone.")
    now = _("If the vote itself went wrong, void it with a reason and hold a new round.")


class EmptyRemark(Refusal):
    code = "meeting.empty_remark"
    what = _("The remark was not saved.")
    why = _("No text was entered.")
    now = _("Enter what was said.")


class ScrutineersUnfit(Refusal):
    code = "meeting.scrutineers_unfit"
    what = _("The scrutineers were not enrolled.")
    why = _("%(error)s")
    now = _("Choose at least two people present, other than the deputies being evaluated and their close relatives.")


class VoteNotCalled(Refusal):
    code = "meeting.vote_not_called"
    what = _("Nothing was changed.")
    why = _("This meeting's vote has not been prepared yet.")
    now = _("Prepare the vote first.")


class VoteCalled(Refusal):
    code = "meeting.vote_called"
    what = _("The vote has already been prepared.")
    why = _("A meeting has one vote at a time. A new round can only start once the previous one is void.")
    now = _("Continue with the prepared vote, or void it first.")


class SlipsPrinted(Refusal):
    code = "meeting.slips_printed"
    what = _("The voter list was not changed.")
    why = _("Slips have been printed, so the voter list is locked.")
    now = _(
        "Add a further voter on the run sheet, who takes a spare slip. For other changes, void this round and change "
        "the list, then prepare a new round and print again."
    )


class VotesAlready(Refusal):
    code = "meeting.votes_already"
    what = _("The voter was not added.")
    why = _("%(name)s is on the voter list already.")
    now = _("Check them in at the desk. For another person of that name, add a village or unit in brackets.")


class NamesakesOpen(Refusal):
    code = "meeting.namesakes_open"
    what = _("You cannot print slips yet.")
    why = _("%(name)s is listed more than once, and no one has confirmed whether this is the same person.")
    now = _("Answer the question on the “Attendees” page.")


class NamesakesResolved(Refusal):
    code = "meeting.namesakes_resolved"
    what = _("Nothing was changed.")
    why = _("This question has already been answered, possibly on another computer.")
    now = _("Check the current list.")


class OnTheAgenda(Refusal):
    code = "meeting.on_the_agenda"
    what = _("%(name)s was not removed from the list.")
    why = _("%(name)s is reporting at this meeting.")
    now = _("Change the agenda first, or record leave with a reason.")


class VoteUnfinished(Refusal):
    code = "meeting.vote_unfinished"
    what = _("The meeting was not closed.")
    why = _("The vote has not been certified or voided.")
    now = _("Finish the count, ask two scrutineers to certify it, then close the meeting.")


class MeetingOver(Refusal):
    code = "meeting.over"
    what = _("This round was not voided.")
    why = _("The meeting has closed and the voters have left, so they cannot vote again.")
    now = _("The certified result stands. A deputy who disputes it can object, and the response is recorded.")


class PracticeOnly(Refusal):
    code = "meeting.practice"
    what = _("This is a practice meeting.")
    why = _("Practice data is deleted and never counts as a result.")
    now = _("End the practice, then hold the meeting.")


class NotInPractice(Refusal):
    code = "meeting.not_practice"
    what = _("There is no practice to end.")
    why = _("This is the real meeting.")
    now = _("You do not need to do anything.")


class UnknownPlaceholder(Refusal):
    code = "meeting.unknown_placeholder"
    what = _("The chair's lines were not saved.")
    why = _("The step “%(step)s” does not have these placeholders in double braces: %(places)s.")
    now = _("Use only the placeholders in the text above the field.")


class OtherConstituency(Refusal):
    code = "meeting.other_constituency"
    what = _("Voters would rate deputies of another constituency.")
    why = _("Under this plan, voters rate only the deputies of their own constituency.")
    now = _("On the meeting's page, select “Vote by constituency”.")


class NothingToSplit(Refusal):
    code = "meeting.nothing_to_split"
    what = _("Nothing was changed.")
    why = _("No voter at this meeting is known to be of another constituency than its deputies.")
    now = _("Check the constituencies of deputies and voters on the roster.")


class NobodyRated(Refusal):
    code = "meeting.nobody_rated"
    what = _("The vote was not prepared.")
    why = _("No deputy on this agenda is on the ballot.")
    now = _("Set the agenda again, or cancel the meeting.")


class VotingBegun(Refusal):
    code = "meeting.voting_begun"
    what = _("The vote was not withdrawn.")
    why = _("Voting has been opened, or the round is void already.")
    now = _("Two scrutineers can void a round on the run sheet. Then prepare a new round.")


class AlreadyBegun(Refusal):
    code = "meeting.already_begun"
    what = _("The meeting was not moved.")
    why = _("It is under way, and its papers carry the day on which it is held.")
    now = _("Undo the steps on the run sheet, check-in last. Then move the meeting.")


class PartOfTheCount(Refusal):
    code = "meeting.part_of_the_count"
    what = _("The meeting was not changed.")
    why = _("It has ended, and its signed count rests on its day, name and number of voters.")
    now = _("Leave these as they are. If the vote was counted by hand, you can correct the tally.")


class ReportsInWriting(Refusal):
    code = "meeting.reports_in_writing"
    what = _("The timer was not started.")
    why = _("%(name)s reports in writing.")
    now = _("If they speak after all, change to an oral report first.")


class UnknownName(Refusal):
    code = "meeting.unknown_name"
    what = _("The name was not corrected.")
    why = _("No one at this meeting is called “%(name)s”. Someone may have just corrected it.")
    now = _("Choose the name again.")


class NameInUse(Refusal):
    code = "meeting.name_in_use"
    what = _("The name was not corrected.")
    why = _("The new spelling is empty, unchanged, or the name of someone else at this meeting.")
    now = _("Enter the correct name. For a namesake, add a note in brackets.")


class BallotsHandedOut(Refusal):
    code = "meeting.ballots_handed_out"
    what = _("The meeting was not moved.")
    why = _("Ballots have been issued already, and they must not be used on another day.")
    now = _("Withdraw the vote on the meeting's page. Then move the meeting.")


class RatingOutOfOrder(Refusal):
    code = "meeting.rating_out_of_order"
    what = _("The date of the meeting was not changed.")
    now = _("Enter another date.")
