"""The refusals of the vote; those about paper ballots are in `voting.paper.errors`."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class InvalidRules(Refusal):
    code = "voting.invalid_rules"
    what = _("The vote was not prepared.")
    why = "%(error)s"
    now = _("Change the rules, questions or roll and try again.")


class WrongState(Refusal):
    code = "voting.wrong_state"
    what = _("This cannot be done now.")
    why = _("The vote is at the “%(state)s” stage.")
    now = _("Check the voting steps and complete the current one.")


class WrongRole(Refusal):
    code = "voting.wrong_role"
    what = _("Nothing was changed.")
    why = _("Another member of the meeting staff must do this.")
    now = _("Ask the person in charge of this step.")


class ConflictOfInterest(Refusal):
    code = "voting.conflict_of_interest"
    status = 403
    what = _("Nothing was changed.")
    why = _("Anyone being evaluated cannot help run the vote or act as a scrutineer or teller.")
    now = _("Ask someone who is not being evaluated to do this.")


class ScrutineerNeeded(Refusal):
    code = "voting.scrutineer_needed"
    what = _("Nothing was printed.")
    why = _("Slips or paper ballots have already been printed. To print more, you need a scrutineer and a reason.")
    now = _("Print more with a scrutineer for this vote, or void the first batch and reprint them all.")


class SlipsUnaccounted(Refusal):
    code = "voting.slips_unaccounted"
    what = _("The box was not opened. All ballots are still sealed.")
    why = _(
        "%(printed)s slips and paper ballots were printed, %(issued)s issued and %(destroyed)s destroyed. The rest "
        "are unaccounted for."
    )
    now = _("Count the spares, destroy them in public and record this. If any are missing, give a reason.")


class NothingMissing(Refusal):
    code = "voting.nothing_missing"
    what = _("Nothing was changed.")
    why = _("All printed slips and paper ballots have been issued or destroyed.")
    now = _("You do not need to do anything.")


class SecondPersonNeeded(Refusal):
    code = "voting.second_person_needed"
    what = _("Nothing was changed.")
    why = _("This needs two different people, each with the right role.")
    now = _("Ask a second member of the meeting staff to confirm with their own PIN.")


class WrongPin(Refusal):
    code = "voting.wrong_pin"
    what = _("Nothing was changed.")
    why = _("This is not the correct PIN for %(name)s.")
    now = _("Enter the PIN again. After 5 failed attempts, a new PIN must be issued.")


class PinLocked(Refusal):
    code = "voting.pin_locked"
    what = _("Nothing was changed.")
    why = _("The PIN was entered incorrectly 5 times or is no longer valid.")
    now = _("Issue a new PIN for this person.")


class PinNotChosen(Refusal):
    code = "voting.pin_not_chosen"
    what = _("Nothing was changed.")
    why = _("%(name)s has no PIN yet, and cannot choose one with the account that is signed in here.")
    now = _("Take this step on the computer of the person running the meeting.")


class PinChosen(Refusal):
    code = "voting.pin_chosen"
    what = _("Nothing was changed.")
    why = _("%(name)s has already chosen a PIN.")
    now = _("Enter that PIN. If it is forgotten, issue a new one.")


class BoxNotReleased(Refusal):
    code = "voting.box_not_released"
    what = _("The box was not opened. All ballots are still sealed.")
    why = _("Two scrutineers have not yet allowed it to be opened.")
    now = _("Ask two scrutineers to confirm with their PINs on the run sheet.")


class BadPin(Refusal):
    code = "voting.bad_pin"
    what = _("The person was not enrolled.")
    why = _("A PIN must have 6 to 12 digits, not all the same.")
    now = _("Choose another PIN.")


class AlreadyEnrolled(Refusal):
    code = "voting.already_enrolled"
    what = _("The person was not enrolled.")
    why = _("This person already has a role in this vote and cannot have two.")
    now = _("Enrol someone else. If two people share a name, add something to tell them apart.")


class TooFewEntitled(Refusal):
    code = "voting.too_few_entitled"
    what = _("The vote cannot be held like this.")
    why = _("A secret vote needs at least %(k)s eligible voters. This one has %(entitled)s.")
    now = _("Complete the list of eligible voters.")


class GroupTooSmall(Refusal):
    code = "voting.group_too_small"
    what = _("The vote cannot be held like this.")
    why = _("The group “%(group)s” has fewer than %(k)s eligible voters.")
    now = _("Merge this group with another.")


class NotEntitled(Refusal):
    code = "voting.not_entitled"
    what = _("Nothing was issued.")
    why = _("This person is a non-voting guest.")
    now = _("Only issue slips and ballots to eligible voters.")


class NoSpareSlip(Refusal):
    code = "voting.no_spare_slip"
    what = _("The voter was not added.")
    why = _("No spare slip or ballot is left, and none can be printed once voting has opened.")
    now = _("Let this person attend without voting, or void the round and vote again.")


class NotPresent(Refusal):
    code = "voting.not_present"
    what = _("Nothing was issued.")
    why = _("This person has not checked in.")
    now = _("Check them in first.")


class AlreadyIssued(Refusal):
    code = "voting.already_issued"
    what = _("Nothing was issued.")
    why = _("This person already has a slip or paper ballot. Each voter gets only one.")
    now = _("If the entry was a mistake, undo it first.")


class FrozenDataChanged(Refusal):
    code = "voting.frozen_data_changed"
    what = _("The vote was not opened.")
    why = _("The questions, rules, roll or slips have changed since they were locked at printing.")
    now = _("Void this vote and prepare a new round.")


class BoxNotEmpty(Refusal):
    code = "voting.box_not_empty"
    what = _("The vote was not opened.")
    why = _("The ballot box is not empty (items found: %(found)s), but no one should have voted yet.")
    now = _("Void this vote and prepare a new round. Ask whoever manages this computer to investigate.")


class BatchUnconfirmed(Refusal):
    code = "voting.batch_unconfirmed"
    what = _("This cannot be done now.")
    why = _("A batch of slips was created, but no one has confirmed that it printed in full.")
    now = _("Confirm the batch or void it.")


class NothingPrinted(Refusal):
    code = "voting.nothing_printed"
    what = _("This cannot be done now.")
    why = _("There are no slips or paper ballots.")
    now = _("Print slips or paper ballots first.")


class BadCount(Refusal):
    code = "voting.bad_count"
    what = _("Nothing was changed.")
    why = _("%(count)s is not a valid number here.")
    now = _("Count again and enter the number.")


class ReasonMissing(Refusal):
    code = "voting.reason_missing"
    what = _("Nothing was changed.")
    why = _("This action must be recorded with a reason, but none was given.")
    now = _("Enter the reason in one sentence.")


class BadBallot(Refusal):
    code = "voting.bad_ballot"
    status = 422
    what = _("Your ballot was not counted. You can still use your slip.")
    why = _("The ballot received does not match the questions in this vote.")
    now = _("Scan the slip again and fill in the ballot from the start.")


class RemarkTooLong(Refusal):
    code = "voting.remark_too_long"
    status = 422
    what = _("Your ballot was not counted. You can still use your slip.")
    why = _("A comment is longer than %(limit)s characters.")
    now = _("Shorten your comment and submit the ballot again.")


class NoSuchVote(Refusal):
    code = "voting.no_such_vote"
    status = 404
    what = _("This vote does not exist.")
    why = _("This link is not for a vote in this hall.")
    now = _("Scan the code on your slip again, or ask a scrutineer.")


class SpentSlip(Refusal):
    code = "voting.spent_slip"
    what = _("These marks were not counted.")
    why = _("This slip has already been used, and only the first ballot cast with it counts.")
    now = _(
        "If you have just submitted it yourself, nothing is wrong. If not, raise your hand now and tell a scrutineer."
        " This will be recorded before the box is opened, and the meeting will decide whether to vote again."
    )


class ForeignSlip(Refusal):
    code = "voting.foreign_slip"
    what = _("The ballot was not counted.")
    why = _("This slip is for another vote.")
    now = _("Use the slip issued for this vote, or ask a scrutineer.")


class UnknownSlip(Refusal):
    code = "voting.unknown_slip"
    what = _("The ballot was not counted.")
    why = _("This is not a valid slip code.")
    now = _(
        "Scan the slip again or check the code for lookalikes: B and 8, S and 5, Z and 2. If that does not work, ask "
        "a scrutineer."
    )


class SlipNotOpen(Refusal):
    code = "voting.slip_not_open"
    what = _("Your ballot was not counted. Your slip has not been used.")
    why = _("Voting has not opened yet.")
    now = _("Wait for the chair to open voting, then submit your ballot again.")


class BoxReplaced(Refusal):
    """The device sealed the ballot for another box, as before opening. `key`: the public key of the right one."""

    code = "voting.box_replaced"
    what = _("Your ballot was not counted. Your slip has not been used.")
    why = _("Voting opened after you loaded this page.")
    now = _("Submit your ballot again.")


class SlipClosed(Refusal):
    code = "voting.slip_closed"
    what = _("The ballot was not counted.")
    why = _("Voting has ended.")
    now = _("Ask a scrutineer if you believe this is a mistake.")


class RoundVoid(Refusal):
    code = "voting.round_void"
    what = _("This round has been declared void.")
    why = _("None of its ballots will count, even those already submitted.")
    now = _("Collect a new slip for the next round.")


class Unreconciled(Refusal):
    code = "voting.unreconciled"
    what = _("The result cannot be certified.")
    why = "%(discrepancies)s"
    now = _("Correct the paper ballot entries and give a reason, or void this round and hold a new one.")


class CountChanged(Refusal):
    code = "voting.count_changed"
    what = _("The result cannot be certified.")
    why = _("A recount of the ballot book does not match the original count.")
    now = _("Count again. If it still does not match, void this round.")


class ResultAltered(Refusal):
    code = "voting.result_altered"
    what = _("The result was not announced.")
    why = _("Someone changed it in the database after two scrutineers certified it.")
    now = _("Rely on the paper result sheet they signed. Contact whoever manages the server.")


class NotPublished(Refusal):
    code = "voting.not_published"
    what = _("The ballot book has not been published.")
    why = _("The result has not been announced.")
    now = _("Ask the scrutineers.")


class InvalidAddress(Refusal):
    code = "voting.invalid_address"
    what = _("The address was not saved.")
    why = _("“%(address)s” is not a web address that phones can open.")
    now = _("Enter this computer's address in the format http://192.168.1.5:8000.")


class NoRoomForBallot(Refusal):
    code = "voting.no_room_for_ballot"
    status = 507
    what = _("Your ballot was not counted. If your slip is unused, you can still use it.")
    why = _("The disk of the computer that runs the vote is full.")
    now = _("Tell the staff. Keep this page open, and submit the ballot again when they have made room.")


class TooManyAttempts(Refusal):
    code = "voting.too_many_attempts"
    status = 429
    what = _("Your ballot was not counted. If your slip is unused, you can still use it.")
    why = _("Too many ballots in a row from this device were rejected.")
    now = _("Wait a minute, check your slip and submit the ballot again, or ask a scrutineer.")
