"""History labels, CSS classes for states, and labels for rules."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _
from django.utils.translation import gettext_noop

from evaluation.work.station.states import State

STEPS = {
    "station.answer": _("Replied"),
    "station.pass_on": _("Forwarded"),
    "station.refer": _("Referred to petition office"),
    "station.set_aside": _("Declined"),
    "station.restore": _("Reopened by the office"),
    "station.take_up": _("Taken up by a deputy as a suggestion"),
    "station.release": _("Back at the station: the suggestion was not pursued"),
    "station.lengthen": _("Extend reply deadline"),
    "station.take_back_step": _("Step taken back"),
    "station.new_slip": _("New receipt issued"),
    "station.confirm_solved": _("Voter feedback: resolved"),
    "station.reopen": _("Voter feedback: not resolved"),
}
ENDED_AT_STATION = gettext_noop("%(name)s declined or referred %(concern)s. Check it, and reopen it if necessary.")
# Status wording for the voter.
FOR_VOTERS: dict[str, str | Promise] = {
    State.HEARD: _("Received. The station is looking into it"),
    State.PASSED_ON: _("Forwarded to the relevant organisation"),
}
MARKS: dict[str, str] = {
    State.HEARD: "now",
    State.PASSED_ON: "now",
    State.TAKEN_UP: "now",
    State.REFERRED: "later",
    State.SET_ASIDE: "later",
    State.ANSWERED: "done",
    State.SOLVED: "done",
}
DOUBTS = {
    "address": _("It contains a web address."),
    "repetition": _("It repeats one character many times."),
    "no words": _("It contains no words."),
    "flood": _("Many messages came from the same network that day."),
}
LIMIT_WORDS = {
    "announce_days": _("Notice of a reception day (working days)"),
    "receptions": _("Minimum receptions per deputy per year"),
    "sort_days": _("Time to triage (working days)"),
    "answer_days": _("Time to reply (working days)"),
    "longest_days": _("Extended time to reply (working days)"),
}
