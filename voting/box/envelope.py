"""The content of an envelope: a ballot as a message whose length depends on the poll alone.

It holds the marks (`voting.count.marks`), a tracker for each line, and room for a remark about each subject.
`voting.box.sealing` seals the message; seal.js does the same on a phone.
"""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from voting.codes import KEY, TRACKER_LENGTH, is_tracker
from voting.count.kinds import PLAIN_BALLOT, BallotSpec
from voting.count.marks import BLANK, SPOILT, is_number, mark_width, mistakes_in, split_marks
from voting.errors import BadBallot, RemarkTooLong

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


_MAGIC = b"E2"
_SIZE = 2
_BYTES_PER_CHARACTER = 3  # of Chinese in UTF-8


@dataclass(frozen=True, slots=True)
class Layout:
    """The sizes that all envelopes of one poll have in common. `questions`: the lines of all subjects."""

    questions: int
    grades: int
    remark_chars: int = 0  # 0: no remarks
    ballot: BallotSpec = PLAIN_BALLOT

    @property
    def subjects(self) -> int:
        return self.questions // len(self.ballot.line_names)

    @property
    def marks_length(self) -> int:
        return self.subjects * len(self.ballot.marked_names) * mark_width(self.ballot)

    @property
    def remark_bytes(self) -> int:
        return self.remark_chars * _BYTES_PER_CHARACTER

    @property
    def length(self) -> int:
        """Bytes of the unsealed message."""
        remark = _SIZE + self.remark_bytes if self.remark_chars else 0
        return len(_MAGIC) + KEY + self.marks_length + self.questions * TRACKER_LENGTH + self.subjects * remark


@dataclass(frozen=True, slots=True)
class OpenBallot:
    """One voter's unsealed ballot. `trackers`: the device's parts of them (voting.codes.add_part)."""

    marks: str = field(repr=False)
    trackers: tuple[str, ...] = field(repr=False)
    remarks: tuple[tuple[int, str], ...] = field(default=(), repr=False)
    """(index of the subject, text)"""


def check_marks(layout: Layout, marks: str, *, paper: bool = False) -> None:
    """Raises BadBallot unless each line has a mark. Only on paper may they contain a `voting.count.marks.Mistake`."""
    spec, width = layout.ballot, mark_width(layout.ballot)
    allowed = {*"0123456789"[: layout.grades], BLANK * width} | ({SPOILT * width} if paper else set())
    others = set(split_marks(spec, marks)) - allowed
    if len(marks) != layout.marks_length or not all(spec.is_scored and is_number(mark) for mark in others):
        raise BadBallot
    if not paper and mistakes_in(spec, marks):
        raise BadBallot


def make_ballot(
    layout: Layout,
    marks: str,
    trackers: Sequence[str],
    remarks: Mapping[int, str] | None = None,
    *,
    paper: bool = False,
) -> OpenBallot:
    """Validate a ballot. `remarks`: text by index of the subject. Raises BadBallot or RemarkTooLong.

    `paper`: it may be the copy of a paper ballot, with its mistakes.
    """
    check_marks(layout, marks, paper=paper)
    if len(trackers) != layout.questions or not all(is_tracker(tracker) for tracker in trackers):
        raise BadBallot
    texts = {index: text.strip() for index, text in (remarks or {}).items() if text.strip()}
    if texts and (not layout.remark_chars or not all(0 <= index < layout.subjects for index in texts)):
        raise BadBallot
    for text in texts.values():
        if not _is_storable(text):
            raise BadBallot
        if len(text) > layout.remark_chars or len(text.encode()) > layout.remark_bytes:
            raise RemarkTooLong(limit=layout.remark_chars)
    return OpenBallot(marks, tuple(trackers), tuple(sorted(texts.items())))


def _is_storable(text: str) -> bool:
    """No NUL, which PostgreSQL rejects, and no lone surrogate, which JSON can contain."""
    return not any(c == "\0" or "\ud800" <= c <= "\udfff" for c in text)


def pack(layout: Layout, slip: bytes, ballot: OpenBallot) -> bytes:
    """The message: always `layout.length` bytes. `slip`: the public key of the slip that signs it."""
    parts = [_MAGIC, slip, ballot.marks.encode(), "".join(ballot.trackers).encode()]
    if layout.remark_chars:
        remarks = dict(ballot.remarks)
        for index in range(layout.subjects):
            encoded = remarks.get(index, "").encode()
            parts += [len(encoded).to_bytes(_SIZE, "big"), encoded.ljust(layout.remark_bytes, b"\0")]
    return b"".join(parts)


def unpack(layout: Layout, message: bytes) -> tuple[str, OpenBallot]:
    """The slip's public key in hex, and the ballot. Raises ValueError for what is no ballot of this poll.

    The message was written by a device that the voter controls: nothing in it is trusted.
    """
    if len(message) != layout.length or not message.startswith(_MAGIC):
        raise ValueError("foreign envelope")
    marks_at = len(_MAGIC) + KEY
    trackers_at = marks_at + layout.marks_length
    remarks_at = trackers_at + layout.questions * TRACKER_LENGTH
    marks, joined = message[marks_at:trackers_at].decode("ascii"), message[trackers_at:remarks_at].decode("ascii")
    trackers = [joined[i : i + TRACKER_LENGTH] for i in range(0, len(joined), TRACKER_LENGTH)]
    try:
        ballot = make_ballot(layout, marks, trackers, _unpack_remarks(layout, message[remarks_at:]), paper=True)
    except (BadBallot, RemarkTooLong) as refusal:
        raise ValueError(refusal.code) from None
    return message[len(_MAGIC) : marks_at].hex(), ballot


def _unpack_remarks(layout: Layout, body: bytes) -> dict[int, str]:
    if not layout.remark_chars:
        return {}
    length = _SIZE + layout.remark_bytes
    parts = [body[start : start + length] for start in range(0, len(body), length)]
    sizes = [int.from_bytes(part[:_SIZE], "big") for part in parts]
    return {index: part[_SIZE : _SIZE + sizes[index]].decode() for index, part in enumerate(parts)}
