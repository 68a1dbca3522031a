"""Refusals about results."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotCertified(Refusal):
    code = "result.not_certified"
    what = _("No result was generated.")
    why = _("The count for this meeting has not been certified.")
    now = _("Two scrutineers must certify the count first.")


class PracticeHasNoResult(Refusal):
    code = "result.practice"
    what = _("No result was generated.")
    why = _("This is a practice. Practice ballots do not produce a result.")
    now = _("End the practice, then hold the meeting.")


class AlreadyNotified(Refusal):
    code = "result.already_notified"
    what = _("The results were not regenerated.")
    why = _("Deputies have already been given results based on a different round of voting.")
    now = _("Answer any objection in writing. A result cannot be replaced once it is shared.")


class NotOnTheSpot(Refusal):
    code = "result.not_on_the_spot"
    what = _("The results were not announced.")
    why = _("Under the plan, results are given to each deputy in private, not announced at the meeting.")
    now = _("Read out the statement on the run sheet instead.")


class OnTheSpot(Refusal):
    code = "result.on_the_spot"
    what = _("The results were not withheld.")
    why = _("The plan says they must be announced at the meeting.")
    now = _("Announce them.")


class NoResultYet(Refusal):
    code = "result.no_result_yet"
    what = _("There is no result to share yet.")
    why = _("Results have not been generated from the count.")
    now = _("Finish the meeting's vote first.")


class LateObjection(Refusal):
    code = "result.late_objection"
    what = _("The objection was not submitted.")
    why = _("The plan's deadline for objections was %(day)s.")
    now = _("Contact the office. It can extend the deadline by amending the plan.")


class ObjectionTyped(Refusal):
    code = "result.objection_typed"
    status = 422
    what = _("The result was not acknowledged.")
    why = _("You have typed an objection, which an acknowledgement would discard.")
    now = _("Select “Raise objection”, or empty the field and acknowledge again.")


class WrongState(Refusal):
    code = "result.wrong_state"
    what = _("You cannot do this while the result's status is “%(state)s”.")
    why = _("Once notified, the deputy acknowledges the result or objects. Any objection must be answered.")
    now = _("Reload the page to see the result's status.")


class NoText(Refusal):
    code = "result.no_text"
    what = _("Nothing was saved.")
    why = _("The text is empty.")
    now = _("Explain in at least one sentence.")


class DecisionNeeded(Refusal):
    code = "result.decision_needed"
    what = _("There is no result until the officers have decided.")
    why = "%(shortfalls)s"
    now = _("Record their decision from this meeting's page, then try again.")


class DecisionRefused(Refusal):
    code = "result.decision_refused"
    status = 422
    what = _("The decision was not recorded.")
    why = "%(reason)s"


class NoBallotComments(Refusal):
    code = "result.no_ballot_comments"
    what = _("No comment on a ballot can be entered for this deputy.")
    why = _("The vote must be counted, its ballots must allow comments, and at least %(least)s people must have voted.")
    now = _("Record the count first, or empty this row.")


class NotHeard(Refusal):
    code = "result.not_heard"
    what = _("This cannot be recorded about %(name)s.")
    why = _("Their meeting has not taken place yet.")
    now = _("Check the name and the source.")


class NoCorrectionOwed(Refusal):
    code = "result.no_correction_owed"
    what = _("No corrected result is waiting to be given.")
    why = _("The result was not corrected, or this has been dealt with.")
    now = _("Reload the page.")


class NotHandedOver(Refusal):
    code = "result.not_handed_over"
    what = _("There is nothing to take back.")
    why = _("No letter is recorded as handed over.")
    now = _("Reload the page.")
