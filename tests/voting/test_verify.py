"""The verifier with the sheet rejects every changed book, whatever the attacker recomputes."""

import copy
import hashlib
import json
import random
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from tests.replay import replayed
from tests.voting.hall import Hall, more_than_half
from voting.book import book_text, verifier
from voting.count.rules import count, result_facts
from voting.queries.results import book_bytes, totals_bytes
from voting.verify import MAX_SIZE, main, verify

pytestmark = [pytest.mark.django_db, pytest.mark.once]  # the verifier reads files, no database

Book = dict[str, Any]


def drop(book: Book) -> None:
    for question in book["questions"]:
        question["ballots"].pop(3)


def change(book: Book) -> None:
    row = book["questions"][1]["ballots"][0]
    row[1] = (row[1] + 1) % 3


def add(book: Book) -> None:
    for question in book["questions"]:
        question["ballots"].append(["ZZZZZZZZZZ", 0])
        question["ballots"].sort()


def double(book: Book) -> None:
    for question in book["questions"]:
        tracker, grade = question["ballots"][0]
        question["ballots"].insert(1, [tracker[:-1] + ("Y" if tracker.endswith("Z") else "Z"), grade])
        question["ballots"].sort()


def swap_two_voters(book: Book) -> None:
    """The totals stay the same: only the digest of the book shows it."""
    rows = book["questions"][0]["ballots"]
    other = next(place for place, row in enumerate(rows) if row[1] != rows[0][1])
    rows[0][1], rows[other][1] = rows[other][1], rows[0][1]


def rename(book: Book) -> None:
    book["questions"][0]["title"] = "另一位代表"


ATTACKS = [drop, change, add, double, swap_two_voters, rename]


def recompute(book: Book) -> bytes:
    """What an attacker does who has this program, too."""
    for question in book["questions"]:
        with suppress(ValueError, TypeError, LookupError, AttributeError):  # not a ballot, or not on this scale
            counted = count((row[1] for row in question["ballots"]), len(book["scale"]))
            question.update(result_facts(book, question["recused"], counted))
        body = json.dumps(question["ballots"], separators=(",", ":")).encode()
        question["sha256"] = hashlib.sha256(body).hexdigest()
    return book_text(book)


@pytest.fixture
@replayed
def files(hall: Callable[..., Hall], dice: random.Random) -> tuple[bytes, bytes]:
    room = hall().print().hand_out(30).open()
    for slip in room.slips:
        room.cast(slip, "".join(dice.choice("012-") for _ in range(3)))
    room.close().count().certify()
    return book_bytes(room.poll), totals_bytes(room.poll)


@pytest.mark.slow
def test_an_attacker_who_recomputes_every_hash_is_caught(files: tuple[bytes, bytes]) -> None:
    book, sheet = files
    assert verify(book, sheet) == []
    assert recompute(json.loads(book)) == book, "the attacker writes the same format as we do"
    for attack in ATTACKS:
        forged = json.loads(book)
        attack(forged)
        raw = recompute(forged)
        assert verify(raw) == [], f"{attack.__name__}: the book alone must look sound, or the test shows nothing"
        assert verify(raw, sheet), f"{attack.__name__} was not noticed"


@pytest.mark.slow
def test_a_signed_book_stays_as_it_was_signed_whatever_a_later_version_writes(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    room = hall().print().hand_out(30).open()
    for slip in room.slips:
        room.cast(slip, "012")
    room.close().count().certify()
    monkeypatch.setattr("voting.book.BOOK_FORMAT", "a later format")
    assert verify(book_bytes(room.poll), totals_bytes(room.poll)) == []


@pytest.mark.slow
def test_a_count_from_before_the_new_format_number_is_certified_as_it_was_counted(hall, monkeypatch, files):
    assert [json.loads(file)["format"] for file in files] == ["ballot-book/2", "totals/2"]
    room = hall().print().hand_out(30).open()
    for slip in room.slips:
        room.cast(slip, "012")
    with monkeypatch.context() as earlier:
        earlier.setattr("voting.book.BOOK_FORMAT", "ballot-book/1")
        earlier.setattr("voting.book.SHEET_FORMAT", "totals/1")
        room.close().count()
    room.certify()
    assert json.loads(book_bytes(room.poll))["format"] == "ballot-book/1"
    assert verify(book_bytes(room.poll), totals_bytes(room.poll)) == []


def test_a_simple_change_makes_the_book_inconsistent(files: tuple[bytes, bytes]) -> None:
    for attack in ATTACKS[:-1]:
        forged = json.loads(files[0])
        attack(forged)
        assert verify(json.dumps(forged).encode())


@pytest.mark.parametrize("part", ["format", "scale", "questions"])
def test_a_book_without_a_part_is_not_a_book(files: tuple[bytes, bytes], part: str) -> None:
    book = json.loads(files[0])
    del book[part]
    assert verify(json.dumps(book).encode())
    sheet = json.loads(files[1])
    del sheet[part]
    assert verify(files[0], json.dumps(sheet).encode())


def test_errors_of_form_are_listed(files: tuple[bytes, bytes]) -> None:
    book = json.loads(files[0])
    for spoil in (
        lambda b: b["questions"].pop(0),
        lambda b: b["questions"][0]["ballots"].reverse(),
        lambda b: b["questions"][0]["ballots"].insert(1, b["questions"][0]["ballots"][0]),
        lambda b: b["questions"][0]["ballots"][0].__setitem__(1, 7),
        lambda b: b["questions"][0]["ballots"][0].__setitem__(1, "0"),
        lambda b: b["questions"][0]["ballots"].pop(),
    ):
        forged = copy.deepcopy(book)
        spoil(forged)  # type: ignore[no-untyped-call]
        assert verify(recompute(forged))
    assert verify(b"\xff")
    assert verify(b"[]")


def test_a_row_is_a_tracker_and_a_grade_and_nothing_else(files: tuple[bytes, bytes]) -> None:
    book = json.loads(files[0])
    rows = book["questions"][0]["ballots"]
    for odd in (
        [rows[0][0], True],
        [rows[0][0], 0.0],
        [rows[0][0], 10**30],
        [rows[0][0], [0]],
        [rows[0][0], 0, "and more"],
        [rows[0][0]],
        [rows[0][0].lower(), 0],
        [rows[0][0][:-1] + "Ａ", 0],
        [[rows[0][0]], 0],
        [7, 0],
        None,
    ):
        forged = copy.deepcopy(book)
        forged["questions"][0]["ballots"][0] = odd
        assert verify(recompute(forged)), odd
    for scale in ("abc", ["好", "好"], None, []):
        assert verify(recompute({**book, "scale": scale})), scale


def test_duplicate_keys_are_rejected(files: tuple[bytes, bytes]) -> None:
    """Readers of JSON disagree which of the two counts: a person would see one, and this program the other."""
    book, sheet = files
    assert verify(book.replace(b'"round":1', b'"round":2,"round":1')) == [
        "something in it is said twice / 同一内容出现两次"
    ]
    assert verify(book, sheet.replace(b'"due": 30', b'"due": 99, "due": 30'))


@pytest.mark.parametrize(
    "raw",
    [
        b"",
        b"[" * 200_000,
        b'{"format":' * 200_000,
        b'{"format": "ballot-book/1"}',
        b"\xef\xbb\xbf{}",
        b"1" * 5_000,
        b"null",
        b'{"format": "ballot-book/1", "scale": ["a"], "questions": [NaN]}',
        "{}".encode("utf-16"),
        b'{"format": "ballot-book/1", "scale": ["a"], "questions": {"\\ud800": 1}}',
    ],
    ids=lambda raw: str(raw[:20]),
)
def test_an_invalid_file_gives_one_error(raw: bytes, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    place = tmp_path / "book.json"
    place.write_bytes(raw)
    assert main([str(place), "--sheet", str(place)]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert lines[1].startswith("NOT VALID")
    assert len(lines) == 3


@pytest.mark.slow
def test_an_unreadable_file_gives_one_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    endless = tmp_path / "endless"
    with endless.open("wb") as file:
        file.truncate(MAX_SIZE + 1)
    for place in (tmp_path / "missing.json", tmp_path, endless):
        assert main([str(place)]) == 1
        lines = capsys.readouterr().out.splitlines()
        assert lines[0].startswith("NOT VALID")
        assert len(lines) == 2
    assert main([]) == main(["--what"]) == 1, "0 or 1, whatever is asked"


def test_a_sheet_that_contradicts_itself_is_rejected(files: tuple[bytes, bytes]) -> None:
    sheet = json.loads(files[1])
    for spoil in (
        lambda s: s["total"].__setitem__("issued", 3),
        lambda s: s["total"].__setitem__("valid", 3),
        lambda s: s.__setitem__("present", 3),
        lambda s: s.__setitem__("signed_by", []),
        lambda s: s.__setitem__("round", 2),
        lambda s: s["questions"].pop(),
        lambda s: s["channels"].pop(0),
        lambda s: s["questions"][0]["grades"].__setitem__(0, 0),
        lambda s: s["questions"][0].__setitem__("title", "另一位代表"),
        lambda s: s["questions"][0].__setitem__("base", 29),
        lambda s: s["questions"][0]["percent"].__setitem__(0, "99.9"),
        lambda s: s["questions"][0]["percent"].__setitem__(0, "９"),
        lambda s: s["questions"][0]["percent"].pop(),
        lambda s: s.__setitem__("discrepancies", [{"rule": "returned<=issued"}]),
        lambda s: s.__setitem__("signed_by", ["总监立", "总监立"]),
        lambda s: s.__setitem__("signed_by", "总监立、监一"),
        lambda s: s.__setitem__("signed_by", ["总监立", None]),
        lambda s: s["rules"].__setitem__("grading", more_than_half("due").as_facts()),
        lambda s: s["rules"].__setitem__("blank_is", "invalid"),
        lambda s: s["questions"][0].__setitem__("grade", "优秀"),
        lambda s: s["questions"][0].__setitem__("recused", 1),
        lambda s: s["questions"][0]["bases"].__setitem__("valid", 29),
        # figures that are none: in Python 30.0 == 30, True == 1, and nothing is more than NaN
        lambda s: s["total"].__setitem__("returned", 30.0),
        lambda s: s.__setitem__("due", float("nan")),
        lambda s: s.__setitem__("due", float("inf")),
        lambda s: s.__setitem__("due", "三十"),
        lambda s: [part.update(valid=31, invalid=-1) for part in (s["total"], s["channels"][0])],
        lambda s: [part.update(valid=29, invalid=True) for part in (s["total"], s["channels"][0])],
    ):
        forged = copy.deepcopy(sheet)
        spoil(forged)
        assert verify(files[0], json.dumps(forged).encode())


def test_the_command_ends_with_0_or_1(
    files: tuple[bytes, bytes], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    book, sheet = tmp_path / "book.json", tmp_path / "totals.json"
    book.write_bytes(files[0])
    sheet.write_bytes(files[1])
    assert main([str(book), "--sheet", str(sheet)]) == 0
    said = capsys.readouterr().out
    assert "counted again" in said
    assert "Not checked: whether the book holds what people cast" in said
    assert main([str(book)]) == 0
    assert "internally consistent only" in capsys.readouterr().out
    book.write_bytes(files[0].replace(b'"round":1', b'"round":2'))
    assert main([str(book), "--sheet", str(sheet)]) == 1
    assert "NOT VALID" in capsys.readouterr().out


def test_the_verifier_runs_alone_with_the_standard_library(files: tuple[bytes, bytes], tmp_path: Path) -> None:
    """Copied away from the product, in a Python without site packages."""
    alone = tmp_path / "verify.py"
    alone.write_bytes(verifier())
    (tmp_path / "book.json").write_bytes(files[0])
    (tmp_path / "totals.json").write_bytes(files[1])
    done = subprocess.run(
        [sys.executable, "-I", "-S", str(alone), "book.json", "--sheet", "totals.json"],
        cwd=tmp_path,
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr
