"""What the bench of casting does inside the product, in a process of its own: `python -m tests.bench.box ACT …`."""

import json
import random
import resource
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any

import django

django.setup()

from django.core.management import call_command  # noqa: E402 - Django first
from django.utils import timezone  # noqa: E402 - Django first

from evaluation.base.roster.models import Congress  # noqa: E402 - Django first
from evaluation.cycle.meeting.live import version_of  # noqa: E402 - Django first
from evaluation.cycle.meeting.models import Meeting  # noqa: E402 - Django first
from tests.factories import make_plan  # noqa: E402 - Django first
from tests.voting.hall import ORGANISER, Hall, make_poll  # noqa: E402 - Django first
from voting.actions.print_slips import MAX_SLIPS, confirm_batch, print_more_slips  # noqa: E402 - Django first
from voting.box import store as ballot_store  # noqa: E402 - Django first
from voting.box.contents import envelope_layout  # noqa: E402 - Django first
from voting.box.envelope import OpenBallot  # noqa: E402 - Django first
from voting.box.sealing import SEALING, SIGNATURE, SignedEnvelope, seal_ballot  # noqa: E402 - Django first
from voting.codes import new_tracker  # noqa: E402 - Django first
from voting.models import Credential, Poll, PollEvent, RollEntry  # noqa: E402 - Django first
from voting.models.ballot import Envelope  # noqa: E402 - Django first
from voting.queries.results import book_bytes  # noqa: E402 - Django first
from voting.states import Attendance, SlipStatus  # noqa: E402 - Django first


def opened(voters: int, questions: int) -> Hall:
    return _handed_out(voters, questions).open()


def _handed_out(voters: int, questions: int) -> Hall:
    room = Hall(make_poll(voters=voters, questions=questions)).enrol()
    room.print(min(MAX_SLIPS, voters))
    for start in range(MAX_SLIPS, voters, MAX_SLIPS):
        count = min(MAX_SLIPS, voters - start)
        printed = print_more_slips(poll=room.poll, by=ORGANISER, second=room.second(), count=count, reason="More.")
        room.slips += list(printed.secrets)
        confirm_batch(poll=room.poll, by=room.scrutineer, batch_id=printed.batch_id)
    everybody = RollEntry.objects.filter(poll=room.poll, may_vote=True)
    everybody.update(attendance=Attendance.PRESENT, drawn=True)
    return room


def prepare(voters: str, questions: str) -> dict[str, Any]:
    """An open poll, a message for each of its slips, and the statement that casting sends."""
    call_command("collectstatic", interactive=False, verbosity=0)  # the form page names its styles
    room = opened(int(voters), int(questions))
    dice = random.Random(12)  # noqa: S311 - made-up votes
    bodies = [json.dumps(envelope.as_message()) for envelope in sealed(room, int(questions), dice)]
    return {
        "code": room.poll.code,
        "poll": room.poll.pk,
        "public_key": room.poll.public_key,
        "bodies": bodies,
        "sql": ballot_store.STORE_BALLOTS,
        "slip_table": Credential._meta.db_table,
        "box_table": Envelope._meta.db_table,
        "sealed_length": envelope_layout(room.poll).length + SEALING + SIGNATURE,
    }


def waiting(voters: str, questions: str) -> dict[str, Any]:
    """Hand out slips, and open the poll when a line of input comes. Tells the messages before and after."""
    room = _handed_out(int(voters), int(questions))

    def messages() -> dict[str, Any]:
        room.poll.refresh_from_db()
        envelopes = sealed(room, int(questions), random.Random(12))  # noqa: S311 - made-up votes
        return {"code": room.poll.code, "bodies": [json.dumps(envelope.as_message()) for envelope in envelopes]}

    print(json.dumps(messages()), flush=True)  # noqa: T201 - the bench waits for it
    sys.stdin.readline()
    room.open()
    return messages()


def sealed(room: Hall, questions: int, dice: random.Random) -> Iterator[SignedEnvelope]:
    """What the phones send, one for each slip."""
    layout, trackers = envelope_layout(room.poll), [new_tracker() for _ in range(questions)]
    for slip in room.slips:
        ballot = OpenBallot("".join(dice.choices("012-", k=questions)), tuple(trackers))
        yield seal_ballot(slip, room.poll.public_key, layout, ballot, slip.encode())


def halls(count: str) -> dict[str, Any]:
    """So many meetings with an open vote of thirty slips each; what their walls and run sheets ask every second."""
    congress = Congress.objects.create(code="city", name="云岚市人大", level="city")
    plan, model = make_plan(congress), Poll.objects.get()
    polls = Poll.objects.bulk_create(
        Poll(title=model.title, rules=model.rules, state=model.state, public_key=model.public_key)
        for _ in range(int(count))
    )
    PollEvent.objects.bulk_create(
        PollEvent(poll=poll, action="open_poll", name="韩主持", role="host") for poll in polls
    )
    batch = model.credentials.values_list("batch_id", flat=True)[0]
    Credential.objects.bulk_create(
        Credential(public_key=f"{poll.pk:032}{slip:032}", poll=poll, batch_id=batch)
        for poll in polls
        for slip in range(30)
    )
    meetings = Meeting.objects.bulk_create(
        Meeting(plan=plan, title="述职评议会", starts_at=timezone.now(), state="open", poll_code=poll.code)
        for poll in polls
    )
    asks = [
        f"{name}/now/?version={version_of(m.code)}"
        for m in meetings
        for name in (f"/wall/{m.code}", f"/meetings/{m.code}/run")
    ]
    return {"addresses": asks}


def held(code: str) -> dict[str, Any]:
    """What lies in the box, and how many slips were used."""
    poll = Poll.objects.get(code=code)
    spent = poll.credentials.filter(status=SlipStatus.SPENT).count()
    return {"envelopes": Envelope.objects.filter(poll=poll).count(), "spent": spent}


def closing(voters: str, questions: str) -> dict[str, Any]:
    """Fill the box (not over HTTP, which is not what is measured here), then close, count and write the book."""
    room = opened(int(voters), int(questions))
    fill(room, int(questions))
    told: dict[str, Any] = {"before": peak()}
    for name, action in (("close", room.close), ("count", room.count), ("book", lambda: book_bytes(room.poll))):
        start, cpu = time.perf_counter(), time.process_time()
        made = action()
        told[name], told[f"{name}_cpu"] = time.perf_counter() - start, time.process_time() - cpu
    assert isinstance(made, bytes)
    return {**told, "bytes": len(made), "peak": peak()}


def closings(count: str) -> dict[str, Any]:
    """Fill so many boxes of thirty ballots. Then close and count one for each line of input, one a second."""
    rooms = [opened(30, 12) for _ in range(int(count))]
    for room in rooms:
        fill(room, 12)
    print("ready", flush=True)  # noqa: T201 - the bench waits for it
    for room, _line in zip(rooms, sys.stdin, strict=False):
        start = time.perf_counter()
        room.close().count()
        print(spent := time.perf_counter() - start, flush=True)  # noqa: T201 - as above
        time.sleep(max(0, 1 - spent))
    return {}


def fill(room: Hall, questions: int) -> None:
    envelopes = sealed(room, questions, random.Random(30))  # noqa: S311 - made-up votes
    Envelope.objects.bulk_create((Envelope(poll=room.poll, sealed=e.stored) for e in envelopes), batch_size=1_000)
    room.poll.credentials.update(status=SlipStatus.SPENT)


def peak() -> float:
    """Megabytes of memory at the highest so far."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    actions: dict[str, Callable[..., dict[str, Any]]] = {
        "prepare": prepare,
        "waiting": waiting,
        "held": held,
        "halls": halls,
        "closing": closing,
        "closings": closings,
    }
    sys.stdout.write(json.dumps(actions[sys.argv[1]](*sys.argv[2:])) + "\n")
