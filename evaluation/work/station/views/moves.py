"""The actions offered on a concern's page, most common first."""

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.moves import Move
from evaluation.work.station import forms, transitions
from evaluation.work.station.actions.concerns import (
    answer,
    confirm_solved,
    lengthen,
    pass_on,
    refer,
    reopen,
    restore,
    set_aside,
    take_up,
)

_ALL = (
    Move("answer", transitions.ANSWER, answer, forms.WordsForm, _("Reply to voter")),
    Move(
        "pass-on",
        transitions.PASS_ON,
        pass_on,
        forms.PassOnForm,
        _("Forward concern"),
        _("The voter will see who will reply and by when."),
    ),
    Move(
        "take-up",
        transitions.TAKE_UP,
        take_up,
        forms.TakeUpForm,
        _("Turn into a suggestion"),
        _("For issues that affect many people and need action from a department at your level."),
    ),
    Move(
        "refer",
        transitions.REFER,
        refer,
        forms.WordsForm,
        _("Refer to petition office"),
        _(
            "For personal complaints and matters in court, review or arbitration. Give the office's address and "
            "opening hours."
        ),
    ),
    Move(
        "set-aside",
        transitions.SET_ASIDE_IT,
        set_aside,
        forms.WordsForm,
        _("Decline concern"),
        _("For duplicates, abuse, advertising or meaningless messages. The reason is kept on record."),
    ),
    Move(
        "longer",
        transitions.LENGTHEN,
        lengthen,
        forms.WordsForm,
        _("Extend reply deadline"),
        _("You can only extend once. The voter will see the reason."),
    ),
    Move(
        "restore",
        transitions.RESTORE,
        restore,
        forms.WordsForm,
        _("Reopen concern"),
        _("It goes back to triage with a new deadline. The voter will see the reason."),
        is_aside=True,
    ),
    # The voter's answer, which only the office records here
    Move("solved", transitions.CONFIRM, confirm_solved, forms.MoveForm, _("The voter says it is resolved")),
    Move(
        "not-solved",
        transitions.REOPEN,
        reopen,
        forms.UnresolvedForm,
        _("The voter says it is not resolved"),
    ),
)
MOVES = {move.name: move for move in _ALL}
