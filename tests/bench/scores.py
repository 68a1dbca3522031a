"""300 voters, 37 subjects, 5 criteria: casting against a ballot of 12 grades in one interleaved run, then closing.

    python -m tests.bench.scores

One client, through the real endpoint, on SQLite in a folder of its own. `tests.bench.casting` has the ratio of the
ballot of 12 grades to the database's limit.
"""

import json
import os
import random
import statistics
import sys
import tempfile
import time

VOTERS, SUBJECTS, CRITERIA = 300, 37, 5


def measure() -> None:
    from django.test import Client  # noqa: PLC0415

    from tests.voting.hall import GRADES, Hall, make_poll, make_tables  # noqa: PLC0415
    from voting.actions.cast_ballot import seal_here  # noqa: PLC0415
    from voting.codes import new_tracker  # noqa: PLC0415
    from voting.count.kinds import BallotSpec, Criterion  # noqa: PLC0415
    from voting.count.marks import score_marks  # noqa: PLC0415
    from voting.queries.results import book_bytes, totals_bytes  # noqa: PLC0415
    from voting.verify import verify  # noqa: PLC0415

    make_tables()
    dice, client = random.Random(37), Client(HTTP_HOST="localhost")  # noqa: S311 - made-up votes
    criteria, size = tuple(Criterion(f"项目{n}", 20) for n in range(CRITERIA)), SUBJECTS * CRITERIA
    kinds = {
        "12 grades": (12, GRADES, BallotSpec(), lambda: "".join(dice.choices("012", k=12))),
        "criteria": (
            SUBJECTS,
            GRADES,
            BallotSpec(kind="criteria", criteria=criteria),
            lambda: "".join(dice.choices("012", k=size)),
        ),
        "scores": (
            SUBJECTS,
            (),
            BallotSpec(kind="score", criteria=criteria, trim=5),
            lambda: score_marks(dice.choices(range(21), k=size)),
        ),
    }
    rooms, bodies, casts = {}, {}, {name: [] for name in kinds}
    for name, (subjects, grades, ballot, marks) in kinds.items():
        room = Hall(make_poll(voters=VOTERS, questions=subjects, grades=grades, ballot=ballot)).enrol()
        rooms[name] = room.print(VOTERS).hand_out(VOTERS).open()
        own = [new_tracker() for _ in range(room.poll.questions.count())]
        sealed = [seal_here(code=room.poll.code, secret=slip, marks=marks(), trackers=own) for slip in room.slips]
        bodies[name] = [json.dumps(envelope.as_message()) for envelope in sealed]
    for voter in range(VOTERS):
        for name, room in rooms.items():
            start = time.perf_counter()
            answer = client.post(f"/v/{room.poll.code}/cast/", bodies[name][voter], content_type="application/json")
            casts[name].append(1000 * (time.perf_counter() - start))
            assert answer.json()["counted"]
    for name, room in rooms.items():
        median, slowest = statistics.median(casts[name]), statistics.quantiles(casts[name], n=100)[-1]
        figures = [
            f"cast {median:.1f} ms (x{median / statistics.median(casts['12 grades']):.2f}), p99 {slowest:.0f} ms"
        ]
        for step in (room.close, room.count, room.certify):
            start = time.process_time()
            step()
            figures.append(f"{step.__name__} {time.process_time() - start:.2f} s")
        book = book_bytes(room.poll)
        assert verify(book, totals_bytes(room.poll)) == []
        sys.stdout.write(f"{name}: {', '.join(figures)}, book {len(book) // 1024} KB\n")


if __name__ == "__main__":
    import django

    with tempfile.TemporaryDirectory() as folder:
        os.environ.pop("DATABASE_URL", None)
        os.environ.update(DATA_DIR=folder, DJANGO_SETTINGS_MODULE="config.settings")
        django.setup()
        measure()
