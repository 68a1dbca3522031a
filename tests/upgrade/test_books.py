"""Ballot books and bundles that each release wrote verify today, and a changed one does not."""

import json
import subprocess
import sys
import zipfile
from hashlib import sha256

import pytest

from documents.bundle.verify import verify as verify_bundle
from tests.upgrade.running import unpack
from tests.upgrade.stored import FIRST
from voting.book import verifier
from voting.verify import verify

SEALED = {
    FIRST: "years",
    "bc00de12": "sealed_year",
    "0.3.0": "sealed_year",
    "0.4.0": "corrected_year",
    "0.5.0": "sealed_measures",
    "0.6.0": "published_year",
    "0.7.0": "sealed_groups",
}


@pytest.fixture(scope="module", params=SEALED)
def bundles(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("sealed")
    unpack(request.param, SEALED[request.param], folder)
    return sorted(folder.glob("data/files/bundles/*/*.zip"))


@pytest.fixture(scope="module")
def signed(bundles):
    """Each book with its sheet."""
    pairs = []
    for bundle in bundles:
        with zipfile.ZipFile(bundle) as opened:
            books = (name for name in opened.namelist() if "/ballot-book-" in name)
            pairs += [(opened.read(name), opened.read(name.replace("ballot-book-", "totals-"))) for name in books]
    assert pairs
    return pairs


def test_bundles_and_books_verify(bundles, signed):
    assert not any(map(verify_bundle, bundles))
    for book, sheet in signed:
        assert json.loads(book)["format"] in {"ballot-book/1", "ballot-book/2"}
        assert verify(book) == verify(book, sheet) == []


def test_the_verifier_in_one_file_reads_them(signed, tmp_path):
    for name, content in zip(("book", "sheet", "verify.py"), (*signed[0], verifier()), strict=True):
        (tmp_path / name).write_bytes(content)
    command = [sys.executable, "-I", "-S", "verify.py", "book", "--sheet", "sheet"]
    assert b"VALID: the signed book" in subprocess.check_output(command, cwd=tmp_path)


@pytest.mark.parametrize(
    "forge",
    [
        lambda sheet: sheet["questions"][0]["grades"].reverse(),
        lambda sheet: sheet["questions"][0].update(abstain=99),
        lambda sheet: sheet["questions"][0].update(invalid=99),
        lambda sheet: sheet["questions"][0].update(base=1000),
        lambda sheet: sheet["questions"][0]["percent"].__setitem__(0, "99.9"),
        lambda sheet: sheet["questions"][0]["percent"].pop(),
        lambda sheet: sheet["questions"][0].update(title="别人"),
        lambda sheet: sheet["channels"][0].update(returned=999),
        lambda sheet: sheet["signed_by"].pop(),
        lambda sheet: sheet.update(present=0),
        lambda sheet: sheet.update(round=9),
        lambda sheet: sheet.update(book_sha256="0" * 64),
        lambda sheet: sheet.update(format="totals/2" if sheet["format"] == "totals/1" else "totals/1"),
        lambda sheet: sheet.update(breaches=["one"], discrepancies=["one"]),
    ],
)
def test_a_changed_sheet_is_noticed(signed, forge):
    book, sheet = signed[0][0], json.loads(signed[0][1])
    forge(sheet)
    assert verify(book, json.dumps(sheet).encode())


def test_a_changed_ballot_is_noticed_though_every_digest_is_made_anew(signed):
    book, sheet = map(json.loads, signed[0])
    question = book["questions"][0]
    question["ballots"][0][1] = int(not question["ballots"][0][1])
    question["sha256"] = sha256(json.dumps(question["ballots"], separators=(",", ":")).encode()).hexdigest()
    raw = json.dumps(book).encode()
    errors = verify(raw, json.dumps(sheet | {"book_sha256": sha256(raw).hexdigest()}).encode())
    assert any("a fresh count" in error for error in errors)


def test_a_book_of_a_later_version_is_not_called_damaged():
    [error] = verify(b'{"format": "ballot-book/99"}')
    assert "newer version" in error
