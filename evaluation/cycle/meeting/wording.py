"""The kinds of steps in words: what each is called, what its button does, and what the wall shows."""

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, cast

from django.utils.functional import Promise, lazy
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.samples import sample
from documents.statements import chair, own_lines
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.steps import RunSheetStep

if TYPE_CHECKING:
    from documents.facts import HostScript

PLACEHOLDERS, fill, unknown_placeholders = own_lines.PLACEHOLDERS, own_lines.fill, own_lines.unknown_placeholders


def _example(kind: chair.StepKind) -> str:
    """The usual words at a made-up meeting that votes on paper."""
    script = cast("HostScript", sample("host_script"))
    speaker = script.reporting[0] if kind == steps.REPORT else None
    return chair.words_at(kind, replace(script, by_phone=False, guests=""), speaker)


_usual = lazy(_example, str)


@dataclass(frozen=True, slots=True)
class Wording:
    """`host`: an example of the words that an office may replace; `wall` is "" where more than words is shown."""

    label: Promise
    button: Promise
    host: Promise | str
    wall: Promise | str = ""


WORDING = {
    steps.SIGN_IN: Wording(_("Check-in"), _("End check-in and start meeting"), _usual("sign_in"), _("Check in now")),
    steps.QUORUM: Wording(_("Quorum"), _("Declare quorum"), _usual("quorum"), _("Quorum")),
    steps.SCRUTINEERS: Wording(
        _("Scrutineers and tellers"),
        _("Scrutineers approved"),
        _usual("scrutineers"),
        _("Approving scrutineers and tellers"),
    ),
    steps.BOX: Wording(
        _("Box inspected and sealed"), _("Box shown and sealed"), _usual("box"), _("Inspecting and sealing the box")
    ),
    steps.INVESTIGATION: Wording(
        _("Investigation report"), _("Report heard: continue"), _usual("investigation"), _("Investigation report")
    ),
    steps.REPORT: Wording(_("Deputy's report"), _("%(name)s has finished: continue"), _usual("report")),
    steps.QUESTIONS: Wording(
        _("Questions and comments"), _("No more questions: continue"), _usual("questions"), _("Questions and comments")
    ),
    steps.SLIPS: Wording(_("Issuing slips"), _("Finish issuing slips"), _usual("slips"), _("Slips are being issued")),
    steps.OPEN_VOTE: Wording(
        _("Vote opened"), _("Open voting"), _usual("open_vote"), _("Voting is about to open. Have your slip ready.")
    ),
    steps.CLOSE_VOTE: Wording(_("Voting ended"), _("End voting"), _usual("close_vote")),
    steps.COUNT: Wording(
        _("Box opened and counted"),
        _("Open box and count"),
        _usual("count"),
        _("Voting has ended. Ballots are being counted."),
    ),
    steps.CERTIFY: Wording(
        _("Count certified"), _("Certify count"), _usual("certify"), _("The scrutineers are checking the count.")
    ),
    steps.ANNOUNCE: Wording(
        _("Result announced"),
        _("Results announced: continue"),
        _usual("announce"),
        _("The count is certified. Results will follow."),
    ),
    steps.PRIVATE: Wording(
        _("Result kept for private feedback"), _("Hold results for private feedback"), _usual("private")
    ),
    steps.PLEDGE: Wording(
        _("Response of those evaluated"),
        _("Responses heard: continue"),
        _usual("pledge"),
        _("Response of those evaluated"),
    ),
    steps.LEADERSHIP: Wording(
        _("Leaders' remarks"), _("Remarks finished: continue"), _usual("leadership"), _("Leaders' remarks")
    ),
    steps.CLOSE: Wording(_("Meeting closed"), _("Close meeting"), _usual("close"), _("The meeting is about to end.")),
}


def step_label(step: RunSheetStep, name: str = "") -> str:
    """The step in words; `name` is the deputy's where one is meant."""
    if step.kind == steps.REPORT:
        return gettext("Report: %(name)s") % {"name": name or step.order}
    return str(WORDING[step.kind].label)


def default_sentence(kind: str) -> SafeString:
    """An example of the usual words, and the places that an office may write into its own; in HTML."""
    places = ((f"{{{{{PLACEHOLDERS[name]}}}}}",) for name in own_lines.PLACES_AT.get(kind, ()))
    return format_html(
        '<span lang="zh-Hans">{}</span> {}', WORDING[kind].host, format_html_join(" ", "<code>{}</code>", places)
    )
