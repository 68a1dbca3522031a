"""A process that works on a vote and that a test can kill: `python -m tests.voting.vote_process COMMAND …`.

It uses the settings of the product, and the database and data folder of the environment. It prints one line of JSON for
each committed step. The command `serve` reads further commands from standard input, which saves starting Django each
time.
"""

import json
import os
import sys
from typing import TYPE_CHECKING, Any

import django
from django.conf import settings

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
if sys.argv[1] != "serve":  # one that is started to be killed calls no other app, and starts in half the time
    settings.INSTALLED_APPS = ["voting"]
django.setup()

from django.core.management import call_command  # noqa: E402 - Django first
from django.db import connection  # noqa: E402 - Django first

from tests.voting.hall import PIN, Hall, make_poll, make_tables  # noqa: E402 - Django first
from voting.actions import close_poll as closing  # noqa: E402 - Django first
from voting.actions.cast_ballot import complete_trackers, id_of, seal_here, store_envelope  # noqa: E402 - Django first
from voting.actions.certify_poll import certify_poll  # noqa: E402 - Django first
from voting.actions.count_poll import count_poll  # noqa: E402 - Django first
from voting.actions.end_casting import end_casting  # noqa: E402 - Django first
from voting.box.sealing import SignedEnvelope  # noqa: E402 - Django first
from voting.box.store import find_slip  # noqa: E402 - Django first
from voting.codes import new_tracker, tracker_parts  # noqa: E402 - Django first
from voting.key_errors import KeyMissing, KeysUnreachable  # noqa: E402 - Django first
from voting.keys import folder as key_folder  # noqa: E402 - Django first
from voting.keys import store as keys  # noqa: E402 - Django first
from voting.models import Poll  # noqa: E402 - Django first
from voting.models.ballot import Envelope  # noqa: E402 - Django first
from voting.queries.figures import turnout  # noqa: E402 - Django first
from voting.queries.results import book_bytes, totals_bytes  # noqa: E402 - Django first
from voting.specs import Actor, SecondOfficer  # noqa: E402 - Django first
from voting.states import BEFORE_CLOSING, Role  # noqa: E402 - Django first
from voting.verify import verify  # noqa: E402 - Django first

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable


settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]  # fast hashes


def report(**facts: Any) -> None:
    sys.stdout.write(json.dumps(facts) + "\n")
    sys.stdout.flush()


def officer(poll: Poll, role: Role) -> Actor:
    return poll.officers.get(role=role).actor


def two_officers(poll: Poll) -> dict[str, Any]:
    second = SecondOfficer(officer(poll, Role.SCRUTINEER).officer_id, pin=PIN)
    return {"poll": poll, "by": officer(poll, Role.CHIEF), "second": second}


def migrate() -> None:
    make_tables()


def collect() -> None:
    """The pages of the web server name their styles."""
    call_command("collectstatic", interactive=False, verbosity=0)


def prepare(voters: str, paper: str = "0") -> None:
    slips, ballots = int(voters), int(paper)
    room = Hall(make_poll(voters=slips + ballots)).enrol().print(slips, ballots).hand_out(slips, ballots).open()
    report(code=room.poll.code, ballots=[seal(room.poll, slip) for slip in room.slips])


def seal(poll: Poll, slip: str) -> dict[str, Any]:
    """What the phone of this slip's holder sends, and the trackers that it then shows."""
    own = [new_tracker() for _ in range(3)]
    envelope = seal_here(code=poll.code, secret=slip, marks="012", trackers=own)
    trackers = complete_trackers(own, tracker_parts(poll.tracker_key, envelope.slip, 3))
    return {"slip": slip, "own": own, "message": envelope.as_message(), "trackers": trackers}


def serve() -> None:
    """Each input line is a command with its arguments; after its output follows a line that names it."""
    for line in sys.stdin:
        name, *arguments = json.loads(line)
        COMMANDS[name](*arguments)
        connection.close()  # the database may be killed before the next
        report(done=name)


def cast(code: str, ballots: Iterable[dict[str, Any]] | None = None) -> None:
    """Cast ballots, given or read from standard input."""
    for ballot in ballots if ballots is not None else map(json.loads, sys.stdin):
        envelope = SignedEnvelope.from_message(ballot["message"])
        known = find_slip(envelope.slip, id_of(envelope))
        store_envelope(code=code, envelope=envelope)
        report(slip=ballot["slip"], answer="already counted" if known and known.has_envelope else "counted")


def end(code: str, paper: int) -> None:
    """End casting; returns the tellers."""
    poll = Poll.objects.get(code=code)
    end_casting(poll=poll, by=officer(poll, Role.CHIEF), paper_issued=paper, paper_returned=paper)
    report(tellers=list(poll.officers.filter(role=Role.TELLER).values_list("pk", flat=True)))


def close(code: str, point: str) -> None:
    """Close the vote, but wait at `point` to be killed, or for the database to be killed."""
    module, name = point.rsplit(".", 1)
    owner: Any = {"closing": closing, "key_folder": key_folder}[module]
    setattr(owner, name, interrupted(getattr(owner, name)))
    poll = Poll.objects.get(code=code)
    closing.close_poll(**two_officers(poll))
    report(closed=True)


def interrupted(function: Callable[..., Any]) -> Callable[..., Any]:
    def reached(*args: Any, **kwargs: Any) -> Any:
        report(reached=True)
        sys.stdin.readline()
        return function(*args, **kwargs)

    return reached


def finish(code: str) -> None:
    """What people do after a crash: close the vote if it is open, count and certify."""
    poll = Poll.objects.get(code=code)
    before = {"envelopes": Envelope.objects.filter(poll=poll).count(), "state": poll.state}
    if poll.state in BEFORE_CLOSING:
        closing.close_poll(**two_officers(poll))
    count_poll(poll=poll, by=officer(poll, Role.CHIEF))
    try:
        keys.box_key(code)
    except KeyMissing, KeysUnreachable:  # no holder that is still running has it
        key_left = False
    else:
        key_left = True
    certify_poll(**two_officers(poll))
    book = json.loads(book_bytes(poll))
    report(
        **before,
        key_left=key_left,
        files_left=[f.name for f in key_folder.folder().glob(f"{code}*")],
        errors=verify(book_bytes(poll), totals_bytes(poll)),
        box_errors=poll.box_errors,
        cast=turnout(poll).cast,
        trackers=[[row[0] for row in q["ballots"]] for q in book["questions"]],
    )


COMMANDS: dict[str, Callable[..., None]] = {
    "serve": serve,
    "migrate": migrate,
    "collect": collect,
    "prepare": prepare,
    "cast": cast,
    "end": end,
    "close": close,
    "finish": finish,
}

if __name__ == "__main__":
    COMMANDS[sys.argv[1]](*sys.argv[2:])
