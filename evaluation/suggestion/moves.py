"""Everything that can be done with a suggestion on its page: one line each, in the order of the procedure."""

from django.utils.translation import gettext_lazy as _

from evaluation.core.moves import Move, possible
from evaluation.roster.models import Membership
from evaluation.suggestion import actions, transitions
from evaluation.suggestion.forms import moves as forms
from evaluation.suggestion.models import Suggestion

NOTHING, REASON, TEXT = forms.MoveForm, forms.ReasonForm, forms.TextForm

_ALL = (
    # those who raise it
    Move(
        "sign", transitions.SIGN, actions.sign, NOTHING, _("Sign it"),
    ),
    Move(
        "submit", transitions.SUBMIT, actions.submit, NOTHING, _("Submit the suggestion"),
    ),
    Move(
        "rate", transitions.RATE, actions.rate, forms.RateForm, _("Say whether you are satisfied"),
        _("It is over when those who made it say that it is solved."),
    ),
    Move(
        "reopen", transitions.REOPEN, actions.reopen, REASON, _("It is not solved after all"),
        _("The office looks into it and has it handled again."), is_aside=True,
    ),
    Move(
        "agree", transitions.SIGN_AS_DELEGATION, actions.sign_as_delegation, NOTHING, _("The delegation agrees"),
        _("You say that the delegation talked about it and raises it together."),
    ),
    Move(
        "take-name-off", transitions.TAKE_NAME_OFF, actions.take_name_off, NOTHING, _("Take back your signature"),
        _("If too few deputies are left, the handling of the motion ends."), is_aside=True,
    ),
    # the office
    Move(
        "register", transitions.REGISTER, actions.register, forms.RegisterForm, _("Register the motion"),
    ),
    Move(
        "decide", transitions.DECIDE, actions.decide, forms.DecideForm, _("Record the presidium's decision"),
    ),
    Move(
        "advise", transitions.ADVISE, actions.advise, TEXT, _("Record the committee's opinion"),
    ),
    Move(
        "conclude", transitions.CONCLUDE, actions.conclude, TEXT, _("Record the resolution"),
        _("What the congress or its standing committee resolved, with the day."),
    ),
    Move(
        "accept", transitions.ACCEPT, actions.accept, forms.AcceptForm, _("Accept and number it"),
    ),
    Move(
        "return", transitions.RETURN, actions.return_to_change, REASON, _("Return it to be changed"),
        _("Say what is unclear: several matters in one, no request, no place."),
    ),
    Move(
        "letter", transitions.TREAT_AS_LETTER, actions.treat_as_letter, REASON, _("Treat it as a letter"),
        _(
            "For what is no suggestion: the deputy's own affairs or unit, a pending court case, a letter passed on, an "
            "accusation, a question, a product, a bidder."
        ),
    ),
    Move(
        "hand-over", transitions.HAND_OVER, actions.hand_over, forms.HandOverForm, _("Hand it over"),
        _("The time for the answer begins today."),
    ),
    Move(
        "extend", transitions.EXTEND, actions.extend, forms.UntilForm, _("Grant more time"),
        _("Once only. Those who signed are told."), is_aside=True,
    ),
    Move(
        "take-back", transitions.TAKE_BACK, actions.take_back, REASON, _("Take it back from the department"),
        _("It can then be handed over to another one."), is_aside=True,
    ),
    Move(
        "merge", transitions.MERGE, actions.merge, forms.MergeForm, _("Handle it together with another one"),
        _("Those who signed it are answered there, and rate that answer."), is_aside=True,
    ),
    Move(
        "key", transitions.NAME_KEY, actions.name_key, forms.KeyForm, _("Name it a key suggestion"),
        _("Somebody of the congress sees to it that it is handled."), is_aside=True,
    ),
    Move(
        "confidential", transitions.CONFINE, actions.confine, forms.ConfineForm, _("Change who may read it"),
        is_aside=True,
    ),
    Move(
        "publish", transitions.PUBLISH, actions.publish, NOTHING, _("The answer is published"),
        _("Put it down when the answer stands on the public page, without telephones and addresses."), is_aside=True,
    ),
    Move(
        "again", transitions.HANDLE_AGAIN, actions.handle_again, REASON, _("Have it handled again"),
        _("Say what is missing; the department answers once more."),
    ),
    Move(
        "explain", transitions.EXPLAIN, actions.explain, REASON, _("End it with an explanation"),
        _("For what cannot be done. It does not count as solved."),
    ),
    Move(
        "close-rating", transitions.CLOSE_RATING, actions.close_rating, NOTHING, _("Go on without the missing ratings"),
        _("The ratings that are there decide."), is_aside=True,
    ),
    # departments
    Move(
        "receive", transitions.RECEIVE, actions.receive, NOTHING, _("Receive it"),
    ),
    Move(
        "give-back", transitions.GIVE_BACK, actions.give_back, REASON, _("It is not our business"),
        _("Say why, and who should answer it."),
    ),
    Move(
        "answer", transitions.ANSWER, actions.answer, forms.AnswerForm, _("Answer the suggestion"),
    ),
    Move(
        "opinion", transitions.GIVE_OPINION, actions.give_opinion, TEXT,
        _("Tell the leading department what you think"),
    ),
    Move(
        "contact", transitions.TELL_CONTACT, actions.tell_contact, forms.ContactForm,
        _("Record a talk with the deputy"),
        _("When and how you talked, and what was said."), is_aside=True,
    ),
    Move(
        "ask-for-time", transitions.ASK_FOR_TIME, actions.ask_for_time, forms.AskForTimeForm,
        _("Ask for more time"), is_aside=True,
    ),
    Move(
        "keep", transitions.KEEP_PROMISE, actions.keep_promise, forms.KeepForm, _("It is done"),
        _("Say what was done, so that the deputies can go and look."),
    ),
    Move(
        "new-day", transitions.MOVE_PROMISE, actions.move_promise, forms.NewDayForm, _("It is not done yet"),
        _("Give the reason and a new day. Both days stay on record."),
    ),
    Move(
        "withdraw", transitions.WITHDRAW, actions.withdraw, forms.WithdrawForm, _("Withdraw it"),
        _("Handling ends. This cannot be undone."), is_aside=True,
    ),
)  # fmt: skip
MOVES = {move.name: move for move in _ALL}


def offered(suggestion: Suggestion, by: Membership) -> dict[str, list[Move[Suggestion]]]:
    """What this person can do with it now: `moves`, for which somebody waits, the usual one first; and `asides`."""
    found = possible(MOVES.values(), suggestion, by)
    asked = {"extend"} if suggestion.longer_until else set()
    asides = [move for move in found if move.is_aside and move.name not in asked]
    return {"moves": [move for move in found if move not in asides], "asides": asides}
