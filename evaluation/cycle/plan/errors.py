"""Refusals raised by plan actions."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal, Words


class ListedErrors(Refusal):
    """`errors` names everything that is wrong, not only the first thing."""

    def __init__(self, errors: list[str], **words: Words) -> None:
        self.errors = errors
        super().__init__(why=" ".join(errors), **words)


class UnknownScheme(Refusal):
    code = "plan.unknown_scheme"
    what = _("There is no scheme named “%(scheme)s”.")
    why = _("A plan must start from one of the saved schemes.")
    now = _("Choose a scheme from the list.")


class NotADraft(Refusal):
    code = "plan.not_a_draft"
    what = _("This plan can no longer be edited.")
    why = _("Published plans are frozen so that everyone follows the same rules.")
    now = _("Record an amendment with a reason instead.")


class NotUnderWay(Refusal):
    code = "plan.not_under_way"
    what = _("You cannot do this to the plan at the moment.")
    why = _("The plan is not under way. It is still a draft, or its year has been sealed, completed or cancelled.")
    now = _("Check the status on the plan page. Once a year is sealed, you can only add corrections.")


class VoteOpen(Refusal):
    code = "plan.vote_open"
    what = _("The plan was not cancelled.")
    why = _(
        "A vote is in progress at one of this plan's meetings. Phone voting is open or ballots are still to be counted."
    )
    now = _("On the meeting's run sheet, end the practice or void the vote, giving a reason. Then cancel the plan.")


class NotSealed(Refusal):
    code = "plan.not_sealed"
    what = _("The year cannot be ended now.")
    why = _("A year ends once, when it has been both sealed and reported to the higher level.")
    now = _("Open the year's archive to see the next step.")


class NobodyReviews(Refusal):
    code = "plan.nobody_reviews"
    what = _("No reviewer is available for: %(names)s.")
    why = _("No one can review their own report or, under this plan, that of anyone evaluated at the same meeting.")
    now = _("Appoint a substitute for them first.")


class InvalidPlan(ListedErrors):
    code = "plan.invalid"
    status = 422
    what = _("The plan was not saved.")
    now = _("Fix the problems shown and save again.")


class NobodyReports(Refusal):
    code = "plan.nobody_reports"
    what = _("The plan cannot be published yet.")
    why = _("No deputy has been chosen to report this year.")
    now = _("Choose the deputies first.")


class NotForTowns(Refusal):
    code = "plan.not_for_towns"
    what = _("The plan was not sent down.")
    why = _("Towns carry out only a county's yearly plan in which voters evaluate or town deputies report.")
    now = _("Choose the deputies, and publish the plan instead.")


class NoScheme(Refusal):
    code = "plan.no_scheme"
    status = 422
    what = _("The plan was not created.")
    why = _("This does not look like a duty report plan. No content items or rules were found.")
    now = _("Choose last year's plan (实施方案) or start from one of the schemes below.")


class NotConfirmed(Refusal):
    code = "plan.not_confirmed"
    what = _("The plan cannot be published yet.")
    why = _("Its rules were taken from an uploaded document and have not been checked.")
    now = _("Open “Check rules against original” and confirm each one.")


class NotApproved(Refusal):
    code = "plan.not_approved"
    what = _("The plan cannot be published yet.")
    why = _("The plan's rules require approval first. No approval has been recorded for this draft.")
    now = _("Submit the draft to the meeting as a Word file, then record the approval date.")


class NotDecidedYet(Refusal):
    code = "plan.not_decided_yet"
    status = 422
    what = _("The approval was not recorded.")
    why = _("The meeting date is in the future.")
    now = _("Record it when the meeting has approved the plan.")


class LeftOffWithoutReason(Refusal):
    code = "plan.left_off_without_reason"
    what = _("The plan was not published.")
    why = _("These deputies must report this year but are not on the list: %(names)s.")
    now = _("Add them to the list, record their leave on the roster or explain why they are not reporting.")


class WrongDeputies(ListedErrors):
    code = "plan.wrong_deputies"
    what = _("The list of reporting deputies was not saved.")
    now = _("Remove these deputies from the list or correct the roster.")


class WrongSubjects(ListedErrors):
    code = "plan.wrong_subjects"
    what = _("The list was not saved.")
    now = _("Correct these lines and save again.")


class OtherSubjects(Refusal):
    code = "plan.other_subjects"
    what = _("This cannot be done in this plan.")
    why = _("The plan evaluates another kind of subject.")
    now = _("Open the plan and change its list there.")


class WrongTies(ListedErrors):
    code = "plan.wrong_ties"
    what = _("No name was linked.")
    now = _("Choose another deputy, or leave that name unlinked.")


class NotMerged(Refusal):
    code = "plan.not_merged"
    what = _("%(name)s is on the plan's list already.")
    why = _("What was entered for this deputy would be lost if the two entries became one.")
    now = _(
        "Withdraw the tally, if there is one. Under “Change the meeting”, enter %(name)s in place of %(typed)s. "
        "Then open the page of %(typed)s: “Ticked by mistake?”, “Take off the list”. "
        "A name that was ever in a tally stays on record: withdraw it under “The mandate has ended”, with the reason."
    )


class NothingToTie(Refusal):
    code = "plan.nothing_to_tie"
    what = _("No name was linked.")
    why = _("Names are linked to the roster only in a plan that is published and was not cancelled.")
    now = _("In a draft, choose the deputies from the roster instead.")


class NotTied(Refusal):
    code = "plan.not_tied"
    what = _("There is no link to undo.")
    why = _("%(name)s was chosen from the roster, or the link was undone already.")
    now = _("Reload the page to see the present links.")


class ReportsTwice(ListedErrors):
    code = "plan.reports_twice"
    what = _("Nothing was changed. A deputy can only report once a year.")
    now = _("Remove them from one of the lists or cancel the other plan.")


class FrozenRule(Refusal):
    code = "plan.frozen_rule"
    what = _("“%(names)s” cannot be amended.")
    why = _("It was frozen on publication.")
    now = _("Take back the publication on the plan's page. If work has begun, cancel the plan and publish a new one.")


class NothingAmended(Refusal):
    code = "plan.nothing_amended"
    what = _("No amendment was recorded.")
    why = _("What you entered is the same as the current plan.")
    now = _("Change a date or a rule first.")


class CannotRejoin(Refusal):
    code = "plan.cannot_rejoin"
    what = _("%(name)s cannot be reinstated.")
    why = _("Only a deferred or withdrawn deputy with a current mandate can be reinstated.")
    now = _("Check the deputy's page for this round. Use the roster to end or resume a mandate.")


class RoundVoted(Refusal):
    code = "plan.round_voted"
    what = _("%(name)s can no longer take part in this round.")
    why = _("The vote has already been prepared without this deputy.")
    now = _("To hear them at a further meeting, select “Add to the list” on the plan's page.")


class NotTakingPart(Refusal):
    code = "plan.not_taking_part"
    what = _("The deputy is no longer taking part in this round.")
    why = _("The deputy has already been deferred, replaced or withdrawn.")
    now = _("Check the plan's list of deputies.")


class UnfitReviewer(Refusal):
    code = "plan.unfit_reviewer"
    what = _("%(name)s cannot be appointed to do this.")
    why = _(
        "This congress's organisers and group leaders review and give feedback. They cannot do so for themselves or, "
        "unless the plan allows it, for anyone evaluated at the same meeting."
    )
    now = _("Appoint someone else.")


class NothingToHandOver(Refusal):
    code = "plan.nothing_to_hand_over"
    what = _("This role cannot be handed over.")
    why = _("It has ended or is personal to its holder, like the deputy role.")
    now = _("Check the person's roles again.")


class UnknownDelivery(Refusal):
    code = "plan.unknown_delivery"
    status = 422
    what = _("The form of report was not changed.")
    why = _("A deputy reports either orally or in writing.")
    now = _("Choose one of the two.")


class WrongPaperStages(ListedErrors):
    code = "plan.wrong_paper_stages"
    what = _("The stages done on paper were not saved.")
    now = _("Correct the ticks or the dates.")


class StillReferredTo(Refusal):
    code = "plan.still_referred_to"
    what = _("%(name)s was not taken off the list.")
    why = _("There are entries about this deputy: %(entries)s.")
    now = _("If they are mistakes too, take them back first. Otherwise defer or replace the deputy.")


class AlreadyRated(Refusal):
    code = "plan.already_rated"
    what = _("%(name)s was not taken off the list.")
    why = _("This deputy has a result.")
    now = _("If the votes were entered for the wrong deputy, correct the tally.")


class LastDeputy(Refusal):
    code = "plan.last_deputy"
    what = _("Nothing was changed.")
    why = _("The plan would have no deputy left.")
    now = _("Choose the deputy who was meant, or cancel the plan.")


class NoSuchStep(Refusal):
    code = "plan.no_such_step"
    what = _("This step is not part of the procedure.")
    why = _("The plan leaves it out, or it has not been added to this meeting yet.")
    now = _("For a single meeting, add the step on the meeting's page.")


class NotItsTurn(Refusal):
    code = "plan.not_its_turn"
    what = _("This step cannot begin yet.")
    why = _("It waits for an earlier step that is not finished.")
    now = _("Finish the earlier step first. The home page shows what is left to do.")


class StepNotOffered(Refusal):
    code = "plan.step_not_offered"
    what = _("This step cannot be added.")
    why = _("The procedure does not offer it, or the archive is already sealed.")
    now = _("Open the meeting's page to see what can still be added.")


class OnlyForAYear(Refusal):
    code = "plan.only_for_a_year"
    what = _("This can only be done with a year's plan.")
    why = _("A single meeting has no plan to copy or amend.")
    now = _("Change or repeat the meeting on its own page.")


class OnlyForAMeeting(Refusal):
    code = "plan.only_for_a_meeting"
    what = _("This can only be done with a single meeting.")
    why = _("A year's plan is changed by an amendment with a reason.")
    now = _("Open the plan and amend it.")


class VoteFixesRules(Refusal):
    code = "plan.vote_fixes_rules"
    what = _("The rules of this vote can no longer be changed.")
    why = _("The vote has been prepared or counted under them.")
    now = _("If voting has not begun, withdraw the vote, change the rules and print again.")


class InUse(Refusal):
    code = "plan.in_use"
    what = _("The plan stays published.")
    why = _("It has been amended, a document has been issued, or a meeting or other work has been entered under it.")
    now = _("Amend the plan, or add and remove deputies on its page. If it is wrong as a whole, cancel the round.")


class StepInUse(Refusal):
    code = "plan.step_in_use"
    what = _("The step was not dropped.")
    why = _("Work has been entered under it, or the sealed archive includes it.")
    now = _("If those entries are mistakes too, take them back first.")


class NotAdded(ListedErrors):
    code = "plan.not_added"
    status = 422
    what = _("Nobody was added to the plan.")
    now = _("Choose someone else, or correct the roster.")


class CannotJoin(Refusal):
    code = "plan.cannot_join"
    what = _("The meeting was not joined to the year.")
    why = _("Only a single meeting about deputies that has its results can be joined, to a running plan of its year.")
    now = _("Record the tally first, and check the date of the meeting.")


class ReportedInBoth(ListedErrors):
    code = "plan.reported_in_both"
    what = _("The meeting was not joined to the year.")
    now = _("Take them off the other meeting, or correct the name, and try again.")
