"""Calendar files as telephones subscribe to them (iCalendar, RFC 5545). Facts in, bytes out."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime

from documents.characters import printable

MEDIA_TYPE = "text/calendar; charset=utf-8"


@dataclass(frozen=True, slots=True)
class Event:
    """`key` is the same for good, and `version` grows with every change: telephones then replace the event."""

    key: str
    version: int
    title: str
    begins_at: datetime
    ends_at: datetime
    place: str = ""
    notes: str = ""
    address: str = ""
    cancelled: bool = False


def to_ics(name: str, events: Iterable[Event], changed_at: datetime) -> bytes:
    """The calendar `name`. `changed_at` is when it was written."""
    import icalendar  # noqa: PLC0415 - slow to import, and only the feeds need it
    from icalendar.prop import vInline, vText  # noqa: PLC0415 - the same

    def as_text(typed: str) -> vInline:
        r"""Escape the text between backslashes: icalendar would take the `\N` of a typed path for a line break."""
        pieces = [vText(piece).to_ical().decode() for piece in printable(typed).split("\\")]
        return vInline("\\\\".join(pieces))

    calendar = icalendar.Calendar()
    calendar.add("version", "2.0")
    calendar.add("prodid", "-//duty reports//activities//ZH")
    calendar["x-wr-calname"] = as_text(name)
    for event in events:
        entry = icalendar.Event()
        entry.add("uid", event.key)
        entry.add("sequence", event.version)
        entry.add("dtstamp", changed_at.astimezone(UTC))
        entry.add("dtstart", event.begins_at.astimezone(UTC))
        entry.add("dtend", event.ends_at.astimezone(UTC))
        entry["summary"] = as_text(event.title)
        if event.place:
            entry["location"] = as_text(event.place)
        if event.notes:
            entry["description"] = as_text(event.notes)
        if event.address:
            entry.add("url", event.address)
        entry.add("status", "CANCELLED" if event.cancelled else "CONFIRMED")
        calendar.add_component(entry)
    return bytes(calendar.to_ical())
