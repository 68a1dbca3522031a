"""A simulated meeting of thirty voters, and what an insider can copy during it.

The insider knows the exact order of casting, which is the best case for the attack. `truth` is used only for scoring.
"""

import logging
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from django.db import connection

from tests.voting.hall import Hall, make_poll
from tests.voting.kinds import RULES
from voting.actions.cast_ballot import complete_trackers, seal_here, store_envelope
from voting.box.contents import envelope_layout
from voting.codes import new_tracker
from voting.count.marks import score_marks
from voting.models import Credential, Poll
from voting.models.ballot import Ballot, Envelope

if TYPE_CHECKING:
    import random

    from tests.voting.linkage.leaks import Leak
    from voting.box.envelope import Layout

VOTERS, QUESTIONS = 30, 3
KINDS = (  # taken in turn, each with three lines: subjects, rules, and the marks of one voter
    (3, {}, lambda dice: "".join(dice.choices("012-", weights=(6, 3, 1, 1), k=QUESTIONS))),
    (1, RULES["criteria"], lambda dice: "".join(dice.choices("012-", k=QUESTIONS))),
    (
        1,
        RULES["score"] | {"ballot": replace(RULES["score"]["ballot"], void_all_same=False)},
        lambda dice: score_marks(dice.choices(range(41), k=2)),
    ),
    (3, RULES["for_against"], lambda dice: "".join(dice.choices("01-", k=QUESTIONS))),
    (3, RULES["choose"], lambda dice: "".join(dice.sample("00--", QUESTIONS))),
)
PLACE = {"sqlite": "rowid", "postgresql": "ctid"}

log = logging.getLogger("linkage.meeting")


@dataclass(slots=True)
class Copied:
    """Envelopes and used slips in physical order, as in a backup just before closing."""

    envelopes: list[bytes] = field(default_factory=list)
    spent: list[str] = field(default_factory=list)
    tracker_key: str = ""


@dataclass(slots=True)
class Meeting:
    code: str
    truth: list[list[str]]  # voter in the order of casting → tracker by question
    remarks: list[str]  # voter in the order of casting → the remark, whose author everybody recognises
    copied: Copied
    layout: Layout

    @property
    def trackers(self) -> set[str]:
        return {tracker for voter in self.truth for tracker in voter}


def hold(leak: Leak, dice: random.Random) -> Meeting:
    """Hold one vote from preparation to certification, with one planted leak or none."""
    subjects, rules, any_marks = KINDS[Poll.objects.count() % len(KINDS)]
    room = Hall(make_poll(voters=VOTERS, questions=subjects, remarks=True, remark_chars=20, **rules)).enrol()
    room.print(VOTERS).hand_out_singly(VOTERS).open()
    drawn = dice.sample(room.slips, VOTERS)
    truth, remarks = [], []
    for place, slip in enumerate(drawn):
        marks = any_marks(dice)
        remark = f"{room.poll.code}-{place}"
        trackers = cast_through_a_proxy(room.poll.code, slip, marks, remark)
        leak.after_cast(trackers)
        truth.append(trackers)
        remarks.append(remark)
    copied = copy_the_box()
    with leak.around_closing(truth, drawn, remarks):
        room.close()
    room.count()
    copy_the_ballots()
    room.certify()
    return Meeting(room.poll.code, truth, remarks, copied, envelope_layout(room.poll))


def cast_through_a_proxy(code: str, slip: str, marks: str, remark: str) -> list[str]:
    """A proxy that writes down every request and every answer, one after the other. Returns the voter's trackers."""
    own = [new_tracker() for _ in range(QUESTIONS)]
    envelope = seal_here(code=code, secret=slip, marks=marks, trackers=own, remarks={0: remark})
    parts = store_envelope(code=code, envelope=envelope)
    log.info("192.168.1.23 sent %s and got %s", envelope.as_message(), parts)
    return complete_trackers(own, parts)


def copy_the_ballots() -> None:
    """Certifying replaces them by the book: an insider keeps them as they lay, with what the database knows of each."""
    place = PLACE[connection.vendor]
    known = {"sqlite": "rowid", "postgresql": "xmin::text::bigint"}[connection.vendor]
    ballots = f"SELECT tracker, grade, {known} FROM {Ballot._meta.db_table} ORDER BY {place}"  # noqa: S608
    with connection.cursor() as cursor:
        cursor.execute(
            "CREATE TABLE IF NOT EXISTS copy_of_voting_ballot (tracker VARCHAR(16), grade INT, known BIGINT)"
        )
        cursor.execute(f"INSERT INTO copy_of_voting_ballot {ballots}")


def copy_the_box() -> Copied:
    place = PLACE[connection.vendor]
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT sealed FROM {Envelope._meta.db_table} ORDER BY {place}")  # noqa: S608
        envelopes = [bytes(row[0]) for row in cursor.fetchall()]
        cursor.execute(f"SELECT public_key FROM {Credential._meta.db_table} WHERE status = 2 ORDER BY {place}")  # noqa: S608
        spent = [row[0] for row in cursor.fetchall()]
        cursor.execute(f"SELECT tracker_key FROM {Poll._meta.db_table} WHERE tracker_key <> ''")  # noqa: S608
        return Copied(envelopes, spent, cursor.fetchone()[0])
