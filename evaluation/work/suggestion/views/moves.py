"""The actions offered on a suggestion's page, in workflow order."""

from dataclasses import replace

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.moves import Move, possible, recordable
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion import transitions
from evaluation.work.suggestion.actions.departments import (
    answer,
    ask_for_time,
    give_back,
    give_opinion,
    receive,
    record_contact,
)
from evaluation.work.suggestion.actions.motions import advise, conclude, decide, register, take_name_off
from evaluation.work.suggestion.actions.office import (
    accept,
    close_rating,
    confine,
    explain,
    extend,
    hand_over,
    handle_again,
    merge,
    name_key,
    publish,
    return_to_change,
    take_back,
    treat_as_letter,
)
from evaluation.work.suggestion.actions.promises import keep_promise, move_promise, postpone, refuse_postponement
from evaluation.work.suggestion.actions.raisers import rate, reopen, sign, sign_as_delegation, submit, withdraw
from evaluation.work.suggestion.forms import moves as forms
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State

NOTHING, REASON, TEXT = forms.MoveForm, forms.ReasonForm, forms.TextForm

_ALL = (
    # Deputies
    Move(
        "sign",
        transitions.SIGN,
        sign,
        NOTHING,
        _("Co-sign"),
    ),
    Move(
        "submit",
        transitions.SUBMIT,
        submit,
        NOTHING,
        _("Submit suggestion"),
    ),
    Move(
        "rate",
        transitions.RATE,
        rate,
        forms.RateForm,
        _("Rate the handling"),
        _("It is only complete when the deputies who raised it say it is resolved."),
    ),
    Move(
        "reopen",
        transitions.REOPEN,
        reopen,
        REASON,
        _("Reopen as unresolved"),
        _("The office will look into it and return it for further handling."),
        is_aside=True,
    ),
    Move(
        "agree",
        transitions.SIGN_AS_DELEGATION,
        sign_as_delegation,
        NOTHING,
        _("The delegation agrees"),
        _("You confirm that the delegation has discussed this and agreed to raise it."),
    ),
    Move(
        "take-name-off",
        transitions.TAKE_NAME_OFF,
        take_name_off,
        NOTHING,
        _("Withdraw signature"),
        _("If too few signatures remain, the motion will go no further."),
        is_aside=True,
    ),
    # The office
    Move(
        "register",
        transitions.REGISTER,
        register,
        forms.RegisterForm,
        _("Register motion"),
    ),
    Move(
        "decide",
        transitions.DECIDE,
        decide,
        forms.DecideForm,
        _("Record presidium's decision"),
    ),
    Move(
        "advise",
        transitions.ADVISE,
        advise,
        TEXT,
        _("Record committee's opinion"),
    ),
    Move(
        "conclude",
        transitions.CONCLUDE,
        conclude,
        TEXT,
        _("Record resolution"),
        _("The resolution or decision of the congress or its standing committee, with the date."),
    ),
    Move(
        "accept",
        transitions.ACCEPT,
        accept,
        forms.AcceptForm,
        _("Accept and number"),
    ),
    Move(
        "return",
        transitions.RETURN,
        return_to_change,
        REASON,
        _("Return for changes"),
        _("Say what is unclear, such as several issues in one, no specific request or no location."),
    ),
    Move(
        "letter",
        transitions.TREAT_AS_LETTER,
        treat_as_letter,
        REASON,
        _("Treat as a letter"),
        _(
            "For matters that do not qualify: the affairs of the deputy, their family or employer, pending court "
            "cases, forwarded letters, accusations, enquiries, product promotion or views on a tender."
        ),
    ),
    Move(
        "hand-over",
        transitions.HAND_OVER,
        hand_over,
        forms.HandOverForm,
        _("Assign"),
        _("The reply period starts on the day of assignment."),
    ),
    Move(
        "extend",
        transitions.EXTEND,
        extend,
        forms.UntilForm,
        _("Grant extension"),
        _("You can only extend once. The deputies will be notified."),
        is_aside=True,
    ),
    Move(
        "take-back",
        transitions.TAKE_BACK,
        take_back,
        REASON,
        _("Recall for reassignment"),
        _("You can then assign it to another unit."),
        is_aside=True,
    ),
    Move(
        "merge",
        transitions.MERGE,
        merge,
        forms.MergeForm,
        _("Merge with another suggestion"),
        _("Those who signed will receive and rate the reply to the other suggestion."),
        is_aside=True,
    ),
    Move(
        "key",
        transitions.NAME_KEY,
        name_key,
        forms.KeyForm,
        _("Mark as key suggestion"),
        _("A congress leader or committee will supervise its handling."),
        is_aside=True,
    ),
    Move(
        "confidential",
        transitions.CONFINE,
        confine,
        forms.ConfineForm,
        _("Change visibility"),
        is_aside=True,
    ),
    Move(
        "publish",
        transitions.PUBLISH,
        publish,
        NOTHING,
        _("Mark reply as published"),
        _("Record this once the reply is on another website. For this site, approve it under “Public pages”."),
        is_aside=True,
    ),
    Move(
        "postpone",
        transitions.POSTPONE,
        postpone,
        forms.NewDayForm,
        _("Grant postponement"),
        _("The deputies are told. The reply stays as it was issued, and the figures count from the date in it."),
        is_aside=True,
    ),
    Move(
        "refuse-postponement",
        transitions.REFUSE_POSTPONEMENT,
        refuse_postponement,
        REASON,
        _("Refuse postponement"),
    ),
    Move(
        "again",
        transitions.HANDLE_AGAIN,
        handle_again,
        REASON,
        _("Return for further handling"),
        _("Say what is missing. The unit will reply again."),
    ),
    Move(
        "explain",
        transitions.EXPLAIN,
        explain,
        REASON,
        _("Close with an explanation"),
        _("For requests that cannot be met. This does not count as resolved."),
    ),
    Move(
        "close-rating",
        transitions.CLOSE_RATING,
        close_rating,
        NOTHING,
        _("Continue without remaining ratings"),
        _("Only the ratings received will count."),
        is_aside=True,
    ),
    # Handling units
    Move(
        "receive",
        transitions.RECEIVE,
        receive,
        NOTHING,
        _("Acknowledge receipt"),
    ),
    Move(
        "give-back",
        transitions.GIVE_BACK,
        give_back,
        REASON,
        _("Return as outside our remit"),
        _("Say why, and which unit should handle it."),
    ),
    Move(
        "answer",
        transitions.ANSWER,
        answer,
        forms.AnswerForm,
        _("Reply to suggestion"),
    ),
    Move(
        "opinion",
        transitions.GIVE_OPINION,
        give_opinion,
        TEXT,
        _("Send comments to lead unit"),
    ),
    Move(
        "contact",
        transitions.RECORD_CONTACT,
        record_contact,
        forms.ContactForm,
        _("Record contact with deputy"),
        _("Say when and how you spoke, and what was said."),
        is_aside=True,
    ),
    Move(
        "ask-for-time",
        transitions.ASK_FOR_TIME,
        ask_for_time,
        forms.AskForTimeForm,
        _("Request extension"),
        is_aside=True,
    ),
    Move(
        "keep",
        transitions.KEEP_PROMISE,
        keep_promise,
        forms.KeepPromiseForm,
        _("Mark promise as kept"),
        _("Say what was done, so deputies can see it for themselves."),
    ),
    Move(
        "new-day",
        transitions.MOVE_PROMISE,
        move_promise,
        forms.NewDayForm,
        _("Report a delay"),
        _("Give the reason and ask for a new date. The promised date holds until the office agrees."),
    ),
    Move(
        "withdraw",
        transitions.WITHDRAW,
        withdraw,
        forms.WithdrawForm,
        _("Withdraw"),
        _("Handling will stop, and it no longer counts on duty records."),
        is_aside=True,
    ),
)
MOVES = {move.name: move for move in _ALL}
OBJECT = replace(MOVES["reopen"], button=_("Object to the delay"), is_aside=False)


def moves_for(suggestion: Suggestion) -> dict[str, Move[Suggestion]]:
    """`MOVES`, worded for the suggestion's state."""
    return MOVES | {OBJECT.name: OBJECT} if suggestion.state == State.PROMISED else MOVES


def offered(suggestion: Suggestion, by: Membership) -> dict[str, list[Move[Suggestion]]]:
    """The member's available actions: `moves` are awaited, most common first; `asides` are optional.

    `recorded_moves` are those of signers and units, which the office can record for them.
    """
    moves = moves_for(suggestion).values()
    found = possible(moves, suggestion, by)
    asked = {"extend"} if suggestion.longer_until else set()
    asked |= {"postpone"} if MOVES["refuse-postponement"] in found else set()
    asides = [move for move in found if move.is_aside and move.name not in asked]
    return {
        "moves": [move for move in found if move not in asides],
        "asides": asides,
        "recorded_moves": recordable(moves, suggestion, by),
    }
