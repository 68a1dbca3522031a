"""The booth over HTTP: what a phone gets and sends, and what it never gets."""

import hashlib
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from django.contrib.staticfiles import finders
from django.db import OperationalError
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from tests.voting.hall import ORGANISER, Hall
from tests.voting.views.phones import form, send
from voting.actions.cast_ballot import complete_trackers
from voting.actions.certify_poll import keep_result_private
from voting.book import verifier
from voting.codes import new_secret, new_tracker
from voting.models.ballot import Envelope
from voting.queries.results import remarks

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_page_sets_no_cookie_and_no_referrer(room: Hall) -> None:
    answer = Client().get(f"/v/{room.poll.code}/")
    assert answer.status_code == 200
    assert not answer.cookies
    assert "Cookie" not in answer.headers.get("Vary", "")
    assert answer.headers["Referrer-Policy"] == "no-referrer"
    assert answer.headers["Cache-Control"] == "no-store"
    assert "csrf" not in answer.content.decode()


def test_a_phone_s_first_page_is_light_with_all_that_it_fetches(hall: Callable[..., Hall]) -> None:
    """With twelve names, nothing compressed: the page, its scripts, styles and icon; they fetch nothing more."""
    room = hall(questions=12, remarks=True).print()
    page = Client().get(f"/v/{room.poll.code}/?look=largest&contrast").content
    files = {m.decode() for m in re.findall(rb'(?:src|href)="/static/([^"]+)"', page)}
    found = [Path(str(finders.find(name))) for name in files]
    assert {file.suffix for file in found} == {".css", ".js", ".svg"}
    assert not [file for file in found if "url(" in file.read_text(encoding="utf-8")], "no font and no picture"
    assert len(page) + sum(file.stat().st_size for file in found) < 80 * 1024


def test_phones_seal_with_the_library_that_its_authors_published() -> None:
    """TweetNaCl 1.0.3, which was audited."""
    library = Path(str(finders.find("voting/tweetnacl/nacl.min.js"))).read_bytes()
    published = "973cc5733cc7432e30ee4682098f413094f494bccf76a567c23908c5035ddbbc"
    assert hashlib.sha256(library).hexdigest() == published


def test_the_page_is_cached_and_needs_one_query(room: Hall, django_assert_num_queries: DjangoAssertNumQueries) -> None:
    first = Client().get(f"/v/{room.poll.code}/")
    with django_assert_num_queries(1):
        again = Client().get(f"/v/{room.poll.code}/")
    assert again.content == first.content


def test_a_ballot_is_counted_without_cookie_or_token(room: Hall) -> None:
    answer = send(room, room.slips[0])
    assert (answer.status_code, answer.json()["counted"], len(answer.json()["parts"])) == (200, True, 3)
    assert not answer.cookies
    assert Envelope.objects.count() == 1


def test_a_full_disk_is_named_and_the_ballot_can_be_sent_again(room: Hall, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(**_ballot: object) -> None:
        message = "database or disk is full"
        raise OperationalError(message)

    with monkeypatch.context() as filled:
        filled.setattr("voting.views.booth.store_envelope", full)
        answer = send(room, room.slips[0])
    assert (answer.status_code, "is full" in " ".join(answer.json()["sentences"])) == (507, True)
    assert send(room, room.slips[0]).json()["counted"]


def test_letters_of_a_slip_can_be_typed_in_any_form(room: Hall) -> None:
    slip = room.slips[0]
    assert send(room, f" {slip[:4].lower()}-{slip[4:]} ").status_code == 200


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_the_language_is_the_readers(room: Hall, language: str) -> None:
    words = {"zh-hans": "核对", "en": "Check"}
    for answer in (
        Client().get(f"/v/{room.poll.code}/?lang={language}"),
        Client(headers={"Accept-Language": language}).get(f"/v/{room.poll.code}/"),
    ):
        assert words[language] in answer.content.decode()


def test_an_unknown_vote_is_a_page_that_says_so() -> None:
    answer = Client().get("/v/ZZZZZZZZZZ/?lang=en")
    assert answer.status_code == 404
    assert "This vote does not exist." in answer.content.decode()


def test_without_javascript_a_ballot_is_reviewed_and_counted(room: Hall) -> None:
    code = room.poll.code
    review = form(f"/v/{code}/review/?lang=en", {"q1": "0", "q2": "2", "q3": "-"})
    page = review.content.decode()
    assert "Choices left blank: 1" in page
    assert "the server seals your ballot" in page, "an honest word about this way"
    sent = {"marks": "02-", "trackers": review.context["trackers"], "once": review.context["once"]}
    wrong = form(f"/v/{code}/cast/?lang=en", {**sent, "slip": new_secret()})
    assert wrong.status_code == 409
    assert sent["trackers"] in wrong.content.decode()  # nothing that was chosen is lost
    counted = form(f"/v/{code}/cast/?lang=en", {**sent, "slip": room.slips[0]})
    assert "Your ballot is in the box" in counted.content.decode()
    assert not counted.cookies
    assert Envelope.objects.count() == 1
    again = form(f"/v/{code}/cast/?lang=en", {**sent, "slip": room.slips[0]})
    assert again.content == counted.content, "whoever lost the answer gets it again"
    other = form(f"/v/{code}/cast/?lang=en", {**sent, "marks": "000", "slip": room.slips[0]})
    assert other.status_code == 409
    assert "Submit ballot" not in other.content.decode(), "nothing is left to send"
    assert Envelope.objects.count() == 1


def test_without_javascript_a_sentence_can_be_written_too(hall: Callable[..., Hall]) -> None:
    room = hall(remarks=True, remark_chars=12).print().hand_out(30).open()
    code, remark = room.poll.code, "路灯修好了，\r\n谢谢<b>"  # twelve characters for the voter, thirteen on the wire
    review = form(f"/v/{code}/review/?lang=en", {"q1": "0", "r1": remark, "r2": "  "})
    page = review.content.decode()
    assert 'name="r1"' in page
    assert "<b>" not in page
    assert 'name="r2"' not in page
    sent = {"marks": "0--", "trackers": review.context["trackers"], "slip": room.slips[0]}
    assert form(f"/v/{code}/cast/?lang=en", {**sent, "r1": "长" * 13}).status_code == 422
    assert form(f"/v/{code}/cast/?lang=en", {**sent, "r1": remark}).status_code == 200
    for slip in room.slips[1:6]:
        send(room, slip)
    room.close()
    assert remarks(room.poll) == {1: [remark.replace("\r", "")]}


def test_every_answer_says_its_length_so_that_a_connection_can_be_kept(room: Hall) -> None:
    for answer in (
        Client().get("/v/?lang=en"),
        Client().get(f"/v/{room.poll.code}/"),
        Client().get(f"/v/{room.poll.code}/book/"),
        send(room, room.slips[0]),
        send(room, room.slips[0]),
        Client().post("/v/x/cast/", b"", content_type="text/plain"),
    ):
        assert answer.headers["Content-Length"] == str(len(answer.content))


def test_an_address_without_trailing_slash_redirects_without_cookie(room: Hall) -> None:
    answer = Client().get(f"/v/{room.poll.code}")
    assert (answer.status_code, answer.headers["Location"]) == (301, f"/v/{room.poll.code}/")
    assert not answer.cookies


def test_people_who_type_are_led_to_the_only_open_vote(room: Hall) -> None:
    answer = Client().get("/v/?lang=en")
    assert answer.headers["Location"].startswith(f"/v/{room.poll.code}/")


def test_a_phone_sees_that_it_reaches_the_computer() -> None:
    assert "Connected to the voting computer" in Client().get("/v/reached/?lang=en").content.decode()


def test_a_closed_vote_shows_no_ballot(room: Hall) -> None:
    for slip in room.slips[:10]:
        send(room, slip)
    room.close()
    page = Client().get(f"/v/{room.poll.code}/?lang=en").content.decode()
    assert "Voting has ended." in page
    assert 'type="radio"' not in page


@pytest.mark.slow
def test_the_book_opens_when_the_result_is_announced(room: Hall) -> None:
    """Before publication a tracker says only “counted”."""
    own = [new_tracker() for _ in range(3)]
    for slip in room.slips[1:10]:
        send(room, slip)
    trackers = complete_trackers(own, send(room, room.slips[0], trackers=own).json()["parts"])
    book = f"/v/{room.poll.code}/book/"
    assert Client().get(f"{book}counted/").status_code == 404
    room.close().count().certify()
    assert trackers[0] in Client().get(f"{book}counted/").json()
    assert Client().get(f"{book}file/").status_code == 404
    assert Client().get(f"{book}totals/").status_code == 404
    assert trackers[0] not in Client().get(book).content.decode()
    keep_result_private(poll=room.poll, by=ORGANISER)
    held = Client().get(f"{book}?lang=en").content.decode()
    assert "given their result in private" in held
    assert trackers[0] not in held
    room.announce()
    assert trackers[0] in Client().get(book).content.decode()
    assert Client().get(f"{book}file/").json()["format"] == "ballot-book/2"
    assert Client().get(f"{book}totals/").status_code == 200
    assert 'href="/v/verify.py"' in Client().get(book).content.decode()
    assert Client().get("/v/verify.py").content == verifier()
