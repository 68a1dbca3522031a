"""The kinds of steps in words: what each is called, what its button does, what the host says and the wall shows."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.html import escape
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.meeting import steps
from evaluation.meeting.steps import Step

# what a sentence of the host may name: in the program, and in double braces as the office writes it
PLACEHOLDERS = {
    "title": "会议名称",
    "due": "应到",
    "present": "实到",
    "names": "人员",
    "name": "姓名",
    "minutes": "时限",
    "cast": "已投",
    "count": "代表数",
}
_PLACEHOLDER = re.compile(r"[{｛]{2}\s*([^{}｛｝]*?)\s*[}｝]{2}")


@dataclass(frozen=True, slots=True)
class Wording:
    """`host` is the default sentence, which an office may replace; `wall` is "" where more than words is shown."""

    label: Promise
    button: Promise
    host: Promise
    wall: Promise | str = ""


WORDING = {
    steps.SIGN_IN: Wording(
        _("Check-in"),
        _("End check-in and start meeting"),
        _("Check in at the desk and take your seats. %(title)s will start shortly."),
        _("Check in now"),
    ),
    steps.QUORUM: Wording(
        _("Quorum"),
        _("Declare quorum"),
        _(
            "Of the %(due)s people entitled to vote, %(present)s are present. We have a quorum and can proceed. I "
            "declare %(title)s open."
        ),
        _("Quorum"),
    ),
    steps.SCRUTINEERS: Wording(
        _("Scrutineers and tellers"),
        _("Scrutineers approved"),
        _("%(names)s are proposed as scrutineers and tellers. All those in favour, raise your hands. – Carried."),
        _("Approving scrutineers and tellers"),
    ),
    steps.BOX: Wording(
        _("Box inspected and sealed"),
        _("Box shown and sealed"),
        _("The scrutineers will now inspect the ballot box and seal it in front of everyone. The box is empty."),
        _("Inspecting and sealing the box"),
    ),
    steps.REPORT: Wording(
        _("Deputy's report"),
        _("%(name)s has finished: continue"),
        _("I invite Deputy %(name)s to give their duty report, with a %(minutes)s-minute limit."),
    ),
    steps.QUESTIONS: Wording(
        _("Questions to a deputy"),
        _("No more questions for %(name)s: continue"),
        _("I now invite questions and comments for Deputy %(name)s."),
    ),
    steps.SLIPS: Wording(
        _("Issuing slips"),
        _("Finish issuing slips"),
        _(
            "We now move to the vote. Sign and take one slip each at random. Do not swap slips. Choose one grade for "
            "each deputy. No one, including staff, can find out how you voted."
        ),
        _("Slips are being issued"),
    ),
    steps.OPEN_VOTE: Wording(
        _("Vote opened"),
        _("Open voting"),
        _("The box is empty and the secret vote is now open. Scan the code on your slip, or fill in your ballot."),
        _("Voting is about to open. Have your slip ready."),
    ),
    steps.CLOSE_VOTE: Wording(
        _("Voting ended"),
        _("End voting"),
        _("Ballots cast by phone: %(cast)s. Has everyone voted? – Voting has now ended."),
    ),
    steps.COUNT: Wording(
        _("Box opened and counted"),
        _("Open box and count"),
        _("The scrutineers will now open the box for the count."),
        _("Voting has ended. Ballots are being counted."),
    ),
    steps.CERTIFY: Wording(
        _("Count certified"),
        _("Certify count"),
        _("The count is complete. The scrutineers will now check and certify the figures."),
        _("The scrutineers are checking the count."),
    ),
    steps.ANNOUNCE: Wording(
        _("Result announced"),
        _("Results announced: continue"),
        _("I will now announce the results in agenda order."),
        _("The count is certified. Results will follow."),
    ),
    steps.PRIVATE: Wording(
        _("Result kept for private feedback"),
        _("Hold results for private feedback"),
        _(
            "The vote is valid. Under the plan, the results will not be announced here. Each deputy will be told "
            "after the meeting."
        ),
    ),
    steps.LEADERSHIP: Wording(
        _("Leaders' remarks"),
        _("Remarks finished: continue"),
        _("I now invite our leaders to comment."),
        _("Leaders' remarks"),
    ),
    steps.CLOSE: Wording(
        _("Meeting closed"),
        _("Close meeting"),
        _(
            "All reporting deputies, %(count)s in total, have been evaluated. That concludes the agenda. The meeting "
            "is closed."
        ),
        _("The meeting is about to end."),
    ),
}


def step_label(step: Step, name: str = "") -> str:
    """The step in words; `name` is the deputy's where one is meant."""
    if step.kind == steps.REPORT:
        return gettext("Report: %(name)s") % {"name": name or step.order}
    if step.kind == steps.QUESTIONS:
        return gettext("Questions: %(name)s") % {"name": name or step.order}
    return str(WORDING[step.kind].label)


def default_sentence(kind: str) -> SafeString:
    """The host's default sentence, its places written as an office writes them; in HTML."""
    places = {name: f"<code>{{{{{place}}}}}</code>" for name, place in PLACEHOLDERS.items()}
    return SafeString(escape(str(WORDING[kind].host)) % places)


def unknown_placeholders(kind: str, text: str) -> list[str]:
    """What stands in braces and is not known at this step: only the places of the default sentence are."""
    known = {place for name, place in PLACEHOLDERS.items() if f"%({name})s" in str(WORDING[kind].host)}
    return [place for place in _PLACEHOLDER.findall(text) if place not in known]


def fill(text: str, facts: Mapping[str, object]) -> str:
    """The text with its places filled; "" when it names something that is not known yet."""
    known = {place: facts[name] for name, place in PLACEHOLDERS.items() if name in facts}
    if any(known.get(place) in {None, ""} for place in _PLACEHOLDER.findall(text)):
        return ""
    return _PLACEHOLDER.sub(lambda match: str(known[match[1]]), text)
