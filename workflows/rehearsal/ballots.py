"""The slips of a rehearsed vote: printed, handed out, cast through the voters' own page, counted, written out."""

import json
from collections import Counter
from collections.abc import Sequence
from http import HTTPStatus
from random import Random
from typing import TYPE_CHECKING

from django.test import Client
from django.urls import reverse

from evaluation.cycle.meeting.actions.roll import organiser
from voting.actions.cast_ballot import seal_here
from voting.actions.end_casting import destroy_surplus
from voting.actions.enter_paper import enter_paper, enter_totals, resolve_paper_difference
from voting.actions.print_slips import confirm_batch, print_slips
from voting.actions.update_roll import hand_out_ballots
from voting.codes import new_tracker
from voting.paper.entries import PaperTotals
from voting.queries.figures import surplus
from voting.queries.results import book_bytes, book_name, totals_bytes, totals_name

if TYPE_CHECKING:
    from evaluation.cycle.meeting.models import Meeting
    from voting.models import Poll
    from voting.specs import Actor
    from workflows.rehearsal.world import World

# how often each place of the scale is marked, best first; what is left over is a blank
LIKELY, RARE = (0.62, 0.25, 0.09), 0.02
RETURNED = 0.97  # the rest stays in the pocket
PAPER_FROM = 4  # times k people in the hall: then k of them want paper
MISTYPED = 0.3


def print_for(world: World, meeting: Meeting, poll: Poll) -> list[str]:
    """One slip for everybody entitled, and paper ballots. The secrets stay in this process, as they would on paper."""
    by = organiser(world.organiser)
    voters = meeting.attendees.filter(votes=True).count()
    slips = print_slips(poll=poll, by=by, count=voters, paper=poll.vote_rules.k)
    secrets = list(slips.secrets)
    confirm_batch(poll=poll, by=by, batch_id=slips.batch_id)
    return secrets


def hand_out(world: World, poll: Poll) -> None:
    """Everybody present draws one; which one, nobody notes."""
    present = poll.roll.filter(may_vote=True, attendance="present").values_list("pk", flat=True)
    hand_out_ballots(poll=poll, by=organiser(world.organiser), entry_ids=list(present))


def on_paper(poll: Poll, *, by_hand: bool = False) -> int:
    """How many took paper: as many as its secrecy needs, or in a small hall nobody, unless it is counted `by_hand`."""
    k, drawn = poll.vote_rules.k, poll.roll.filter(drawn=True).count()
    return k if by_hand or drawn >= PAPER_FROM * k else 0


def cast_all(world: World, poll: Poll, slips: list[str], *, by_hand: bool = False, lost: int = 0) -> None:
    """Most cast; now and then somebody keeps the slip in the pocket. The marks and remarks follow the seed.

    `lost`: exactly so many slips do not come back.
    """
    likely, scale = _likely(world, poll), len(poll.vote_rules.grades)
    phone = Client()
    for secret in slips[: poll.roll.filter(drawn=True).count() - on_paper(poll, by_hand=by_hand) - lost]:
        marks = "".join(_mark(world.chance, scale, chances) for chances in likely)
        remarks = [world.chance.choice(world.remarks) if world.chance.random() < RARE else "" for _ in marks]
        if lost or world.chance.random() < RETURNED:
            _cast(phone, poll.code, secret, marks, dict(enumerate(remarks)))


def type_in(world: World, poll: Poll, tellers: tuple[Actor, Actor], chief: Actor) -> None:
    """The paper ballots, each typed by two tellers; where one of them slips, the chief scrutineer settles it."""
    likely, scale = _likely(world, poll), len(poll.vote_rules.grades)
    for number in range(1, on_paper(poll) + 1):
        marks = "".join(_mark(world.chance, scale, chances) for chances in likely)
        slipped = world.chance.random() < MISTYPED
        typed = ("-" if marks[0] != "-" else "0") + marks[1:] if slipped else marks
        for teller, keys in zip(tellers, (marks, typed), strict=True):
            enter_paper(poll=poll, by=teller, number=number, marks=keys)
        if slipped:
            resolve_paper_difference(poll=poll, by=chief, number=number, content=marks, reason="按原票更正")


def count_by_hand(world: World, ballots: int, questions: int, scale: int) -> tuple[tuple[int, ...], ...]:
    """The 正 strokes of so many ballots: for each question the marks by grade, then the blanks."""
    rows = [Counter(_mark(world.chance, scale) for _ in range(ballots)) for _ in range(questions)]
    return tuple((*(row[str(place)] for place in range(scale)), row["-"]) for row in rows)


def type_in_totals(world: World, poll: Poll, tellers: tuple[Actor, Actor]) -> None:
    """The paper ballots are counted in 正 strokes, and each of two tellers types the totals."""
    paper = on_paper(poll, by_hand=True)
    rows = count_by_hand(world, paper, poll.questions.count(), len(poll.vote_rules.grades))
    for teller in tellers:
        enter_totals(poll=poll, by=teller, totals=PaperTotals(paper, 0, tuple((*row, 0) for row in rows)))


def destroy_the_rest(world: World, poll: Poll) -> None:
    """In front of everybody, before the box is opened."""
    if left := surplus(poll):
        destroy_surplus(poll=poll, by=organiser(world.organiser), count=left)


def _cast(phone: Client, code: str, secret: str, marks: str, remarks: dict[int, str]) -> None:
    """Through the voters' own address, with the message that their page sends. Raises NotCounted."""
    trackers = [new_tracker() for _ in marks]
    envelope = seal_here(code=code, secret=secret, marks=marks, trackers=trackers, remarks=remarks)
    message = json.dumps(envelope.as_message())
    answer = phone.post(reverse("cast_ballot", args=[code]), message, content_type="application/json")
    if answer.status_code != HTTPStatus.OK:
        raise NotCounted(answer.content.decode())


class NotCounted(RuntimeError):  # noqa: N818 - what happened, for the person at the shell
    """The booth refused a ballot of the rehearsal."""


def _likely(world: World, poll: Poll) -> list[Sequence[float]]:
    return [world.chances.get(question.title, LIKELY) for question in poll.questions.all()]


def _mark(chance: Random, scale: int, likely: Sequence[float] = LIKELY) -> str:
    drawn, passed = chance.random(), 0.0
    for place in range(scale):
        passed += likely[place] if place < len(likely) else RARE
        if drawn < passed:
            return str(place)
    return "-"


def write_books(world: World, poll: Poll) -> None:
    """The ballot book and the totals beside the papers, as they are published."""
    (world.out / book_name(poll)).write_bytes(book_bytes(poll))
    (world.out / totals_name(poll)).write_bytes(totals_bytes(poll))
