"""What the collation screen sends. It is one form, so that no button loses what was typed elsewhere on it."""

import re
from dataclasses import dataclass
from zlib import crc32

from django.http import QueryDict

from evaluation.cycle.opinion.states import Nature

_NUMBER = re.compile(r"[0-9]{1,18}")


def numbers_in(text: str) -> list[int]:
    return [int(number) for number in _NUMBER.findall(text)]


def fingerprint(*texts: str) -> str:
    """Sent beside a field. It tells what somebody changed from what a colleague has changed since."""
    return str(crc32("".join("".join(texts).split()).encode()))


def proof_of_reading(number: int, text: str) -> str:
    """The screen sends it for each opinion that it showed. Words that have changed since then are not released."""
    return fingerprint(f"{number}:", text)


@dataclass(frozen=True, slots=True)
class SentGroup:
    """A group with the opinions that it had on the screen."""

    key: str
    title: str
    nature: Nature
    numbers: list[int]
    is_changed: bool

    @property
    def topic(self) -> int | None:
        return next(iter(numbers_in(self.key)), None) if self.key.startswith("t") else None


class CollationForm:
    """`step` is the button that was pressed, and `about` the opinion or group at which it stands."""

    def __init__(self, data: QueryDict) -> None:
        self.data = data
        self.step, _colon, self.about = data.get("do", "save").partition(":")
        self.ticked = list(dict.fromkeys(numbers_in(",".join(data.getlist("ticked")))))
        self.singles = numbers_in(",".join(data.getlist("singles")))
        self.read = set(self.text("read").split(","))
        self.groups = {key: self._group(key) for key in data.getlist("group")}

    def _group(self, key: str) -> SentGroup:
        title, nature = self.text(f"title-{key}"), self.text(f"nature-{key}")
        return SentGroup(
            key,
            title,
            Nature(nature) if nature in Nature.values else Nature.OTHER,
            numbers_in(self.text(f"members-{key}")),
            is_changed=fingerprint(title, nature) != self.text(f"shown-{key}"),
        )

    def text(self, name: str) -> str:
        return self.data.get(name, "").replace("\0", "").strip()

    def wording(self, number: int) -> str | None:
        """The new wording of an opinion, if it was changed, or ticked as one that can stand."""
        if f"wording-{number}" not in self.data:
            return None
        typed = self.text(f"wording-{number}")
        if str(number) in self.about.split(",") and self.step in {"restore", "refer", "set_aside"}:
            return None
        is_changed = fingerprint(typed) != self.text(f"shown-{number}")
        return typed if is_changed or f"stands-{number}" in self.data else None
