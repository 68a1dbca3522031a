"""Those who attend without a vote (列席): whom the plan invites, and a typed list of them."""

import re
from collections.abc import Iterator

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import HAN, LONGEST_NAME
from evaluation.base.table_reader.names import looks_like_name
from evaluation.cycle.meeting.attendees.invitees import LINKS, Invitee
from evaluation.cycle.meeting.models import Attendee, Meeting, on_agenda, stayed_away
from evaluation.cycle.plan.parameters import Rules

LONGEST_TITLE = 120
_USUAL_NAME = 3  # characters
# a name of two characters is often written with a blank between them, to be as wide as the others
_SHORT_NAME = re.compile(rf"^([{HAN}])\s+([{HAN}])(?=\s|$)")
_BETWEEN_GUESTS = re.compile("(?<![国省市州县区乡镇])[、，,；;]")  # 省、市、县代表 are one body of guests


def invited_by_plan(rules: Rules) -> str:
    """Return the guests that the plan names, one a line."""
    return "\n".join(filter(None, map(str.strip, _BETWEEN_GUESTS.split(rules.invited))))


def guests_of(meeting: Meeting) -> QuerySet[Attendee]:
    return meeting.attendees.filter(votes=False, staff=False).exclude(on_agenda()).exclude(stayed_away())


def typed_guests(meeting: Meeting) -> QuerySet[Attendee]:
    """Return the guests who stand on no list of the roster."""
    return guests_of(meeting).filter(**dict.fromkeys(LINKS))


def as_typed(meeting: Meeting) -> str:
    """Return the text that `guests_in` reads as the meeting's typed guests."""
    return "\n".join(guest.name + f"：{guest.title}" * bool(guest.title) for guest in typed_guests(meeting))


def guests_in(text: str) -> list[Invitee]:
    """Read a name and a post from each line. A line without a name stands for a body of guests: 乡镇人大主席.

    Raises ValidationError for a line that is too long.
    """
    lines = (_SHORT_NAME.sub(r"\1\2", line.strip()) for line in text.splitlines())
    guests = [guest for line in lines if line for guest in _in_line(line)]
    for guest in guests:
        if len(guest.name) > LONGEST_NAME or len(guest.title) > LONGEST_TITLE:
            raise forms.ValidationError(
                _("“%(name)s…” is too long. Put a space between the name and post.") % {"name": guest.name[:10]}
            )
    return guests


def _in_line(line: str) -> Iterator[Invitee]:
    names = [name.strip() for name in re.split("[、，,]", line)]
    if all(map(looks_like_name, names)) and not re.search(r"[\s：:]", "".join(names)):
        yield from map(Invitee, names)
        return
    first, *rest = re.split(r"\s*[：:]\s*", line, maxsplit=1) if re.search("[：:]", line) else line.split(maxsplit=1)
    second = "".join(rest)
    if looks_like_name(second) and len(first) > _USUAL_NAME and not looks_like_name(first):
        first, second = second, first
    is_body = not second and len(first) > _USUAL_NAME and not first.isascii()
    yield Invitee(first or second, second if first else "", is_body=is_body)
