"""The states of a vote, and `CHART`: who may do which action in which state, and the state it leads to.

`voting.transitions.action` enforces the chart; a test tries every action in every state as every role.
docs/reference/state-charts.md is drawn from it.
"""

from dataclasses import dataclass

from django.db.models import IntegerChoices, TextChoices
from django.utils.translation import gettext_lazy as _


class State(TextChoices):
    PREPARED = "prepared", _("Prepared")
    PRINTED = "printed", _("Printed and locked")
    TRIAL = "trial", _("Trial")
    OPEN = "open", _("Voting open")
    ENDED = "ended", _("Voting ended")
    CLOSED = "closed", _("Box opened")
    COUNTED = "counted", _("Counted")
    CERTIFIED = "certified", _("Certified")
    ANNOUNCED = "announced", _("Announced")
    PRIVATE = "private", _("Held for private feedback")
    VOID = "void", _("Void")


class Role(TextChoices):
    """The organiser has a user account; the others are officers of the poll."""

    ORGANISER = "organiser", _("Organiser")
    HOST = "host", _("Chair")
    CHIEF = "chief_scrutineer", _("Chief scrutineer")
    SCRUTINEER = "scrutineer", _("Scrutineer")
    TELLER = "teller", _("Teller")


class Attendance(TextChoices):
    ABSENT = "absent", _("Absent")
    PRESENT = "present", _("Present")
    LEFT = "left", _("Left")


class Channel(TextChoices):
    SLIP = "slip", _("Slip")
    PAPER = "paper", _("Paper ballot")


class SlipStatus(IntegerChoices):
    WAITING = 0, _("Not active yet")
    USABLE = 1, _("Usable")
    SPENT = 2, _("Used")
    UNUSED = 3, _("Not used")


@dataclass(frozen=True, slots=True)
class Rule:
    """One action: the states in which it is possible, who may do it, who may confirm it as the second person."""

    within: frozenset[State]
    roles: frozenset[Role]
    leads_to: State | None = None  # None: the state stays
    seconds: frozenset[Role] = frozenset()

    @property
    def needs_two(self) -> bool:
        return bool(self.seconds)


_S, _R = State, Role
_STAFF = frozenset({_R.ORGANISER, _R.HOST})
_SCRUTINEERS = frozenset({_R.CHIEF, _R.SCRUTINEER})
_ALL = frozenset(Role)


def _rule(
    within: set[State], roles: frozenset[Role], to: State | None = None, seconds: frozenset[Role] = frozenset()
) -> Rule:
    return Rule(frozenset(within), roles, to, seconds)


SIGNED = (_S.CERTIFIED, _S.ANNOUNCED, _S.PRIVATE)
BEFORE_OPENING = {_S.PREPARED, _S.PRINTED, _S.TRIAL}
WITH_BALLOTS = (_S.TRIAL, _S.OPEN, _S.ENDED, _S.CLOSED, _S.COUNTED)  # not certified
UNDER_WAY = (_S.OPEN, _S.ENDED, _S.CLOSED, _S.COUNTED)  # from the opening to certification or voiding
BEFORE_CLOSING = {*BEFORE_OPENING, _S.OPEN, _S.ENDED}

CHART: dict[str, Rule] = {
    "revise_poll": _rule({_S.PREPARED}, _STAFF),
    "enrol_officer": _rule(set(State) - {_S.VOID}, _STAFF),
    "renew_pin": _rule(set(State) - {_S.VOID}, _STAFF),
    "choose_pin": _rule({*BEFORE_OPENING, *WITH_BALLOTS}, _STAFF),
    "set_hall_address": _rule(set(BEFORE_OPENING), _STAFF),
    "update_roll": _rule(set(BEFORE_CLOSING), _ALL),
    "hand_out_ballots": _rule(set(BEFORE_CLOSING), _ALL),
    "print_slips": _rule({_S.PREPARED, _S.PRINTED}, _STAFF, _S.PRINTED),
    "print_more_slips": _rule({_S.PRINTED}, _STAFF, _S.PRINTED, _SCRUTINEERS),
    "make_key_cards": _rule({_S.PREPARED, _S.PRINTED}, _STAFF | _SCRUTINEERS),
    "confirm_batch": _rule({_S.PRINTED}, _STAFF | _SCRUTINEERS),
    "void_batch": _rule({_S.PRINTED}, _STAFF | _SCRUTINEERS),
    "begin_trial": _rule({_S.PRINTED}, _STAFF | _SCRUTINEERS, _S.TRIAL),
    "end_trial": _rule({_S.TRIAL}, _STAFF | _SCRUTINEERS, _S.PRINTED),
    "open_poll": _rule({_S.PRINTED}, frozenset({_R.HOST}) | _SCRUTINEERS, _S.OPEN, _SCRUTINEERS),
    "destroy_surplus": _rule({_S.OPEN, _S.ENDED}, _STAFF | _SCRUTINEERS),
    "move_paper": _rule({_S.OPEN}, _SCRUTINEERS, None, _SCRUTINEERS),
    "explain_missing_slips": _rule({_S.OPEN, _S.ENDED}, _STAFF | _SCRUTINEERS),
    "end_casting": _rule({_S.OPEN}, frozenset({_R.HOST}) | _SCRUTINEERS, _S.ENDED),
    "recount_paper": _rule({_S.ENDED}, frozenset({_R.HOST}) | _SCRUTINEERS),
    "enter_paper": _rule({_S.ENDED}, frozenset({_R.TELLER})),
    "retype_paper": _rule({_S.ENDED}, frozenset({_R.TELLER})),
    "enter_totals": _rule({_S.ENDED}, frozenset({_R.TELLER})),
    "resolve_paper_difference": _rule({_S.ENDED}, frozenset({_R.CHIEF})),
    "close_poll": _rule({_S.OPEN, _S.ENDED}, frozenset({_R.HOST}) | _SCRUTINEERS, _S.CLOSED, _SCRUTINEERS),
    "release_box": _rule({_S.ENDED}, frozenset({_R.HOST}) | _SCRUTINEERS, None, _SCRUTINEERS),
    "open_released_box": _rule({_S.ENDED}, _STAFF | _SCRUTINEERS, _S.CLOSED),
    "count_poll": _rule({_S.CLOSED}, _ALL, _S.COUNTED),
    "correct_paper": _rule({_S.CLOSED, _S.COUNTED}, frozenset({_R.CHIEF}), _S.CLOSED),
    "certify_poll": _rule({_S.COUNTED}, _SCRUTINEERS, _S.CERTIFIED, _SCRUTINEERS),
    "announce_result": _rule({_S.CERTIFIED, _S.PRIVATE}, _STAFF, _S.ANNOUNCED),
    "keep_result_private": _rule({_S.CERTIFIED}, _STAFF, _S.PRIVATE),
    "void_poll": _rule(set(State) - {_S.VOID}, frozenset({_R.HOST, _R.CHIEF}), _S.VOID, _SCRUTINEERS),
    "new_round": _rule({_S.VOID}, _STAFF),
}
"""Casting is not an action of the chart: a voter has no role, only a slip, whose SlipStatus decides."""
