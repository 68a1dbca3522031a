"""History labels, notification texts and CSS classes for states (done, now, late or later)."""

from django.utils.translation import gettext_lazy as _
from django.utils.translation import gettext_noop

from evaluation.work.suggestion.states import State

STEPS = {
    "suggestion.sign": _("Co-signed"),
    "suggestion.sign_as_delegation": _("The delegation agrees"),
    "suggestion.submit": _("Submitted"),
    "suggestion.withdraw": _("Withdrawn"),
    "suggestion.return": _("Returned for changes"),
    "suggestion.treat_as_letter": _("Not a suggestion: treated as a letter"),
    "suggestion.accept": _("Accepted and numbered"),
    "suggestion.hand_over": _("Assigned to unit"),
    "suggestion.take_back": _("Recalled by the office"),
    "suggestion.receive": _("Acknowledged by unit"),
    "suggestion.give_back": _("Returned by unit"),
    "suggestion.record_contact": _("Spoke to deputy"),
    "suggestion.give_opinion": _("Comments for lead unit"),
    "suggestion.ask_for_time": _("Unit requested an extension"),
    "suggestion.extend": _("Extension granted"),
    "suggestion.answer": _("Replied"),
    "suggestion.undone_answer": _("Replied (taken back later)"),
    "suggestion.take_back_step": _("Step taken back"),
    "suggestion.undo_answer": _("Reply taken back"),
    "suggestion.rate": _("Rated"),
    "suggestion.close_rating": _("Continued without remaining ratings"),
    "suggestion.handle_again": _("Returned for further handling"),
    "suggestion.explain": _("Closed with an explanation"),
    "suggestion.keep_promise": _("Promise delivered"),
    "suggestion.move_promise": _("Unit reported a delay"),
    "suggestion.postpone": _("Postponement granted"),
    "suggestion.refuse_postponement": _("Postponement refused"),
    "suggestion.release": _("Handled separately again: the other suggestion was withdrawn"),
    "suggestion.reopen": _("Still unresolved"),
    "suggestion.merge": _("Merged with another suggestion"),
    "suggestion.name_key": _("Marked as key suggestion"),
    "suggestion.confine": _("Visibility changed"),
    "suggestion.publish": _("Reply marked as published"),
    "suggestion.register": _("Registered and numbered"),
    "suggestion.advise": _("Committee's opinion"),
    "suggestion.decide": _("Presidium's decision"),
    "suggestion.conclude": _("Resolution"),
    "suggestion.take_name_off": _("Signature withdrawn"),
}
# Steps shown to the voter who raised the issue.
PUBLIC_STEPS = tuple(
    f"suggestion.{name}"
    for name in (
        "submit",
        "withdraw",
        "treat_as_letter",
        "accept",
        "merge",
        "hand_over",
        "receive",
        "extend",
        "answer",
        "handle_again",
        "explain",
        "keep_promise",
        "move_promise",
        "postpone",
        "refuse_postponement",
        "reopen",
        "release",
    )
)
MARKS: dict[str, str] = {
    State.DRAFT: "later",
    State.SUBMITTED: "now",
    State.NUMBERED: "now",
    State.HANDED_OVER: "now",
    State.HANDLING: "now",
    State.ANSWERED: "now",
    State.NOT_SATISFIED: "late",
    State.PROMISED: "now",
    State.SOLVED: "done",
    State.CLOSED: "later",
    State.EXPLAINED: "later",
    State.LETTER: "later",
    State.WITHDRAWN: "later",
    State.MERGED: "later",
    State.REGISTERED: "now",
    State.ON_AGENDA: "now",
    State.STUDIED: "now",
    State.CONCLUDED: "done",
}
# Labels for `rules.PERIODS`.
PERIOD_WORDS = {
    "hand_over_days": _("Time to assign after submission (working days)"),
    "return_days": _("Time to return if outside a unit's remit (working days)"),
    "co_opinion_months": _("Time for supporting units to comment (months)"),
    "reply_months": _("Time to reply (months)"),
    "longer_months": _("Maximum extension, if approved (months)"),
    "feedback_days": _("Time for deputies to rate the reply (working days)"),
    "again_months": _("Time to reply after further handling (months)"),
    "motion_months": _("Time to report on a motion reviewed after the session (months)"),
}
# Labels for the types of body that units belong to.
SYSTEM_WORDS = {
    "government": _("Government departments"),
    "court": _("Courts"),
    "procuratorate": _("Procuratorates"),
    "congress": _("Congress bodies"),
    "party": _("Party and people's organisations"),
}
# Notifications
TO_SIGN = gettext_noop("%(name)s has asked you to co-sign a suggestion: %(title)s")
TO_AGREE = gettext_noop("%(name)s has asked your delegation to raise a suggestion or motion: %(title)s")
RETURNED = gettext_noop("Your suggestion has been returned for changes: %(title)s")
A_LETTER = gettext_noop("Your suggestion is being treated as a letter: %(title)s")
HANDED_OVER = gettext_noop("Your suggestion has been assigned to %(department)s: %(title)s")
FOR_YOU = gettext_noop("A suggestion has been assigned to your unit: %(title)s")
GIVEN_BACK = gettext_noop("%(department)s has returned a suggestion: %(title)s")
TAKEN_BACK = gettext_noop("The office has recalled a suggestion from your unit: %(title)s")
LONGER = gettext_noop("The handling deadline has been extended to %(date)s: %(title)s")
ASKS_LONGER = gettext_noop("%(department)s has requested an extension: %(title)s")
ANSWERED = gettext_noop("Your suggestion has a reply. Say whether you are satisfied: %(title)s")
STEP_TAKEN_BACK = gettext_noop("A step was taken back. Open it to see which, and why: %(title)s")
REPLY_UNDONE = gettext_noop("The unit has taken back its reply and will reply again: %(title)s")
PROMISE_KEPT = gettext_noop("A promise has been kept. Say whether the problem is resolved: %(title)s")
ASKS_POSTPONEMENT = gettext_noop("The unit reports a delay and asks to postpone its promise to %(date)s: %(title)s")
POSTPONED = gettext_noop("The office has agreed to postpone a promise to %(date)s: %(title)s")
NOT_POSTPONED = gettext_noop("The office has refused to postpone a promise, which stays due on %(date)s: %(title)s")
RECORDED_FROM_LIST = gettext_noop("The office has entered your suggestions of %(series)s. Check that they are right.")
ASSIGNED_FROM_LIST = gettext_noop("The office has entered the suggestions of %(series)s that were assigned to you.")
RELEASED = gettext_noop("The suggestion that yours was merged with was withdrawn. Yours will be assigned: %(title)s")
WITHDRAWN = gettext_noop("A suggestion was withdrawn and needs no further handling: %(title)s")
AGAIN = gettext_noop("The office has returned this suggestion to you for further handling: %(title)s")
# Stored in notices of earlier releases.
MOVED = gettext_noop("A promise was not delivered on time and is now due on %(date)s: %(title)s")
NOT_SATISFIED = gettext_noop("The deputies are not satisfied. Handle this suggestion again: %(title)s")
EXPLAINED = gettext_noop("The office has reviewed your suggestion and given an explanation: %(title)s")
DECIDED = gettext_noop("A decision has been made on your motion: %(title)s")
A_SUGGESTION = gettext_noop("Your motion will be handled as a suggestion. See its history for the reason: %(title)s")
TOGETHER = gettext_noop("Your suggestion “%(title)s” has been merged with “%(other)s”")
KEY = gettext_noop("%(name)s is supervising a suggestion: %(title)s")
CONFINED = gettext_noop("This suggestion is now only visible to those who signed it or are handling it: %(title)s")
OPENED = gettext_noop("This suggestion is visible to all deputies again: %(title)s")

DELIVERED = _("Promise kept, awaiting rating")
