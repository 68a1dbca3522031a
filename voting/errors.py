"""The refusals of the vote; those about paper ballots are in `voting.paper_errors`."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class InvalidRules(Refusal):
    code = "voting.invalid_rules"
    what = _("The vote was not prepared.")
    why = "%(error)s"
    now = _("Change the rules, the questions or the list of people and try again.")


class WrongState(Refusal):
    code = "voting.wrong_state"
    what = _("This cannot be done now.")
    why = _("The vote is at the step “%(state)s”.")
    now = _("Look at the steps of the vote and do what is due.")


class WrongRole(Refusal):
    code = "voting.wrong_role"
    what = _("Nothing was changed.")
    why = _("This action belongs to another member of the meeting staff.")
    now = _("Ask the person in charge of this step.")


class ConflictOfInterest(Refusal):
    code = "voting.conflict_of_interest"
    status = 403
    what = _("Nothing was changed.")
    why = _("Whoever is rated in a vote does nothing for it and holds no office in it.")
    now = _("Let a person do it whom nobody rates in this vote.")


class ScrutineerNeeded(Refusal):
    code = "voting.scrutineer_needed"
    what = _("Nothing was printed.")
    why = _("There are slips or paper ballots of this vote already; more of them need a scrutineer and a reason.")
    now = _("Print them together with a scrutineer of this vote; or void the first batch and print them all again.")


class SlipsUnaccounted(Refusal):
    code = "voting.slips_unaccounted"
    what = _("The box was not opened; all ballots are still sealed.")
    why = _(
        "%(printed)s slips and paper ballots were printed, %(issued)s handed out and %(destroyed)s destroyed: the rest "
        "is unaccounted for."
    )
    now = _("Count what is left over, destroy it in public and record it; for what is not found, write the reason.")


class NothingMissing(Refusal):
    code = "voting.nothing_missing"
    what = _("Nothing was changed.")
    why = _("Every slip and paper ballot that was printed has been handed out or destroyed.")
    now = _("Nothing needs to be done.")


class SecondPersonNeeded(Refusal):
    code = "voting.second_person_needed"
    what = _("Nothing was changed.")
    why = _("This action needs two different people, each in the proper office.")
    now = _("Ask a second member of the meeting staff to confirm with their own PIN.")


class WrongPin(Refusal):
    code = "voting.wrong_pin"
    what = _("Nothing was changed.")
    why = _("The PIN is not that of %(name)s.")
    now = _("Type the PIN again; after five wrong tries a new PIN must be given out.")


class PinLocked(Refusal):
    code = "voting.pin_locked"
    what = _("Nothing was changed.")
    why = _("The PIN was typed wrongly five times or is no longer valid.")
    now = _("Give out a new PIN for this person.")


class BadPin(Refusal):
    code = "voting.bad_pin"
    what = _("The person was not enrolled.")
    why = _("A PIN has six to twelve digits, and not all alike.")
    now = _("Choose another PIN.")


class AlreadyEnrolled(Refusal):
    code = "voting.already_enrolled"
    what = _("The person was not enrolled.")
    why = _("This person already holds an office in this vote, and nobody holds two.")
    now = _("Enrol another person, or add something to the name if two people share it.")


class TooFewEntitled(Refusal):
    code = "voting.too_few_entitled"
    what = _("The vote cannot be held like this.")
    why = _("A secret vote needs at least %(k)s people who may vote; there are %(entitled)s.")
    now = _("Complete the list of people who may vote.")


class GroupTooSmall(Refusal):
    code = "voting.group_too_small"
    what = _("The vote cannot be held like this.")
    why = _("The group “%(group)s” has fewer than %(k)s people who may vote.")
    now = _("Join the group with another one.")


class NotEntitled(Refusal):
    code = "voting.not_entitled"
    what = _("Nothing was handed out.")
    why = _("This person attends without a vote.")
    now = _("Hand slips and ballots only to people who may vote.")


class NotPresent(Refusal):
    code = "voting.not_present"
    what = _("Nothing was handed out.")
    why = _("This person has not been marked as present.")
    now = _("Mark the person as present first.")


class AlreadyIssued(Refusal):
    code = "voting.already_issued"
    what = _("Nothing was handed out.")
    why = _("This person has already received a slip or a paper ballot, and each receives one.")
    now = _("If the entry was a mistake, take it back first.")


class FrozenDataChanged(Refusal):
    code = "voting.frozen_data_changed"
    what = _("The vote was not opened.")
    why = _("The questions, the rules, the list of people or the slips differ from what was frozen at printing.")
    now = _("Void this vote and prepare a new round.")


class BoxNotEmpty(Refusal):
    code = "voting.box_not_empty"
    what = _("The vote was not opened.")
    why = _("Something lies in the box already (%(found)s traces), although nobody could have voted yet.")
    now = _("Void this vote and prepare a new round; let whoever keeps this computer look into it.")


class BatchUnconfirmed(Refusal):
    code = "voting.batch_unconfirmed"
    what = _("This cannot be done now.")
    why = _("A batch of slips has been made, but nobody has confirmed that it came out of the printer whole.")
    now = _("Confirm the batch or void it.")


class NothingPrinted(Refusal):
    code = "voting.nothing_printed"
    what = _("This cannot be done now.")
    why = _("There are neither slips nor paper ballots.")
    now = _("Print slips or paper ballots first.")


class BadCount(Refusal):
    code = "voting.bad_count"
    what = _("Nothing was changed.")
    why = _("%(count)s is not a number that is possible here.")
    now = _("Count again and type the number.")


class ReasonMissing(Refusal):
    code = "voting.reason_missing"
    what = _("Nothing was changed.")
    why = _("This action goes on record with its reason, and none was given.")
    now = _("Write the reason in a sentence.")


class BadBallot(Refusal):
    code = "voting.bad_ballot"
    status = 422
    what = _("The ballot was not counted; your slip can still be used.")
    why = _("What arrived does not fit the questions of this vote.")
    now = _("Scan the slip again and fill in the ballot from the start.")


class RemarkTooLong(Refusal):
    code = "voting.remark_too_long"
    status = 422
    what = _("The ballot was not counted; your slip can still be used.")
    why = _("A remark is longer than %(limit)s characters.")
    now = _("Shorten the remark and send the ballot again.")


class NoSuchVote(Refusal):
    code = "voting.no_such_vote"
    status = 404
    what = _("There is no such vote.")
    why = _("The address does not belong to a vote in this hall.")
    now = _("Scan the code on your slip again, or ask a scrutineer.")


class SpentSlip(Refusal):
    code = "voting.spent_slip"
    what = _("Your ballot has already been counted.")
    why = _("Each slip counts once, and this one has been used.")
    now = _(
        "If you have just sent it yourself, all is well. If it was not you, raise your hand now and tell a scrutineer: "
        "it goes on record before the box is opened, and the meeting decides whether to vote again."
    )


class ForeignSlip(Refusal):
    code = "voting.foreign_slip"
    what = _("The ballot was not counted.")
    why = _("This slip belongs to another vote.")
    now = _("Take the slip that was handed out for this vote, or ask a scrutineer.")


class UnknownSlip(Refusal):
    code = "voting.unknown_slip"
    what = _("The ballot was not counted.")
    why = _("The code is not the code of a slip.")
    now = _(
        "Scan the slip again or compare the letters: B and 8, S and 5, Z and 2. If it does not help, ask a scrutineer."
    )


class SlipNotOpen(Refusal):
    code = "voting.slip_not_open"
    what = _("The ballot was not counted; your slip has not been used.")
    why = _("Voting has not been opened yet.")
    now = _("Wait until the host opens the vote, then send the ballot again.")


class BoxReplaced(Refusal):
    """The device sealed the ballot for another box, as before opening. `key`: the public key of the right one."""

    code = "voting.box_replaced"
    what = _("The ballot was not counted; your slip has not been used.")
    why = _("The vote was opened after this page had been loaded.")
    now = _("Send the ballot again.")


class SlipClosed(Refusal):
    code = "voting.slip_closed"
    what = _("The ballot was not counted.")
    why = _("Voting has ended.")
    now = _("Ask a scrutineer if you believe this is a mistake.")


class RoundVoid(Refusal):
    code = "voting.round_void"
    what = _("This round of the vote was declared void.")
    why = _("None of its ballots is counted, whether or not it was sent before.")
    now = _("Take the new slip that is handed out for the next round.")


class Unreconciled(Refusal):
    code = "voting.unreconciled"
    what = _("The result cannot be certified.")
    why = "%(discrepancies)s"
    now = _("Correct the entry of the paper ballots with a reason, or void this round and hold a new one.")


class CountChanged(Refusal):
    code = "voting.count_changed"
    what = _("The result cannot be certified.")
    why = _("A fresh count of the ballot book differs from the count that was made.")
    now = _("Count again; if it happens again, void this round.")


class ResultAltered(Refusal):
    code = "voting.result_altered"
    what = _("The result was not announced.")
    why = _("Somebody has changed it in the database since two scrutineers confirmed it.")
    now = _("The sheet on paper that they signed is right. Tell whoever looks after the server.")


class NotPublished(Refusal):
    code = "voting.not_published"
    what = _("The ballot book is not open to be read.")
    why = _("The result has not been announced.")
    now = _("Ask the scrutineers.")


class InvalidAddress(Refusal):
    code = "voting.invalid_address"
    what = _("The address was not saved.")
    why = _("“%(address)s” is not a web address that phones can open.")
    now = _("Write it as http://192.168.1.5:8000, the numbers being those of this computer.")


class TooManyAttempts(Refusal):
    code = "voting.too_many_attempts"
    status = 429
    what = _("The ballot was not counted; a slip that has not been used can still be used.")
    why = _("Many ballots in a row from this device were refused.")
    now = _("Wait a minute, look at the slip again and send the ballot once more; or ask a scrutineer.")
