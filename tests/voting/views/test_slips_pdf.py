"""The slips as a file: what is on them, that the codes are right, and that nothing of them stays."""

import io
import re
from collections.abc import Callable, Iterator
from dataclasses import replace

import pypdf
import pytest
import segno
from django.test import Client
from django.utils import translation
from fontTools.ttLib import TTFont
from pytest_django import Settings

from tests.voting.hall import ORGANISER, Hall
from tests.voting.kinds import RULES
from voting.actions.print_slips import print_slips
from voting.codes import grouped, new_secret
from voting.models import Credential, Poll
from voting.presenters.slips import address_errors, slip_wording
from voting.slips.font import SOURCE, glyphs_for
from voting.slips.sheet import QR_MASK, TEXT_BOTTOM, TEXT_LEFT, Wording, _text_beside_qr, stream
from voting.specs import VoteRules
from voting.views.slips import _stream_or_void

PREFIX = "http://192.168.1.5:8000/v/ABCDEFGHJK/#"


@pytest.fixture
def wording() -> Wording:
    return Wording(
        title="青禾镇代表述职测评",
        lead="用手机扫码投票",
        steps=("1. 扫码。", "2. 选等次。"),
        typing="打开 http://192.168.1.5:8000/v/ 输入：",
        scan=PREFIX,
        foot="每人一张",
    )


def read(parts: Iterator[bytes]) -> pypdf.PdfReader:
    return pypdf.PdfReader(io.BytesIO(b"".join(parts)), strict=True)


@pytest.mark.slow
def test_every_slip_has_its_letters_and_the_same_words(wording: Wording) -> None:
    secrets = [new_secret() for _ in range(20)]
    pages = read(stream(wording, secrets)).pages
    assert len(pages) == 3
    text = "".join(page.extract_text() for page in pages)
    for secret in secrets:
        assert text.count(grouped(secret)) == 1
    assert text.count("用手机扫码投票") == 20


def test_the_glyphs_are_in_the_file(wording: Wording) -> None:
    reader = read(stream(wording, [new_secret()]))
    font = reader.pages[0]["/Resources"]["/Font"]["/F"]["/DescendantFonts"][0]  # type: ignore[index]
    assert font["/FontDescriptor"]["/FontFile3"].get_data()[:1] == b"\x01"


def test_a_sign_that_the_font_lacks_is_shown_as_missing(wording: Wording) -> None:
    text = read(stream(replace(wording, title="𬭳镇"), [new_secret()])).pages[0].extract_text()
    assert "〓镇" in text


@pytest.mark.parametrize("language", ["zh-hans", "en"])
@pytest.mark.parametrize("kind", ["ranked", "for_against"])  # the usual instruction, and the longest
def test_text_does_not_overlap_the_letters(wording: Wording, language: str, kind: str) -> None:
    poll = Poll(title=wording.title * 3, hall_address="https://npc-meeting.example.org:8443", code="ABCDEFGHJK")
    poll.rules = VoteRules(**RULES[kind]).as_facts()
    with translation.override(language):
        texts = slip_wording(poll, trial=True)
    beside = re.findall(
        rf"{TEXT_LEFT:.2f} ([\d.]+) Td", "\n".join(_text_beside_qr(glyphs_for(texts.characters()), texts))
    )
    assert len(beside) >= 4
    assert min(float(y) for y in beside) >= TEXT_BOTTOM


@pytest.mark.parametrize("address", [PREFIX, "https://人大.example.cn/v/ABCDEFGHJK/#"])
def test_each_slip_shows_the_qr_code_of_its_secret(wording: Wording, address: str) -> None:
    secrets = [new_secret() for _ in range(8)]
    page = read(stream(replace(wording, scan=address), secrets)).pages[0]
    for secret, image in zip(secrets, page.images, strict=True):
        drawn = segno.make_qr((address + secret).encode(), error="m", mask=QR_MASK, boost_error=False).matrix
        assert image.image.convert("L").tobytes() == bytes(0 if is_dark else 255 for row in drawn for is_dark in row)


def test_the_secret_stands_in_the_fragment(hall: Callable[..., Hall]) -> None:
    poll = hall().poll
    poll.hall_address = "http://192.168.1.5:8000"
    assert re.fullmatch(r"http://192\.168\.1\.5:8000/v/[0-9A-Z]{10}/#", slip_wording(poll).scan)


@pytest.mark.parametrize(
    ("address", "reachable"),
    [
        ("http://192.168.1.5:8000", True),
        ("https://vote.example.cn", True),
        ("http://127.0.0.1:8000", False),
        ("http://localhost:8000", False),
        ("http://0.0.0.0:8000", False),
        ("http://[::1]:8000", False),
        ("", False),
        ("192.168.1.5", False),
    ],
)
def test_an_address_that_no_phone_reaches_is_named(address: str, *, reachable: bool) -> None:
    assert bool(address_errors(address)) is not reachable


@pytest.mark.slow
def test_a_broken_download_voids_its_batch(hall: Callable[..., Hall], wording: Wording) -> None:
    poll = hall().poll
    printed = print_slips(poll=poll, by=ORGANISER, count=50)
    parts = _stream_or_void(poll, ORGANISER, printed, wording)
    for _ in range(10):
        next(parts)
    parts.close()  # type: ignore[attr-defined]
    assert poll.batches.get().voided
    assert not Credential.objects.exists()


def test_a_whole_download_waits_to_be_confirmed(hall: Callable[..., Hall], wording: Wording) -> None:
    poll = hall().poll
    printed = print_slips(poll=poll, by=ORGANISER, count=50)
    assert b"".join(_stream_or_void(poll, ORGANISER, printed, wording)).endswith(b"%%EOF\n")
    batch = poll.batches.get()
    assert not batch.voided
    assert not batch.confirmed
    assert Credential.objects.count() == 50


def test_on_a_server_of_many_halls_the_typed_address_names_the_vote(
    hall: Callable[..., Hall], settings: Settings, client: Client
) -> None:
    poll = hall().print().poll
    assert poll.code not in slip_wording(poll).typing
    settings.BEHIND_PROXY = True
    assert f"/v/{poll.code}/" in slip_wording(poll).typing
    assert poll.title in client.get(f"/v/{poll.code.lower()}/", follow=True).text, "phones type small letters"
    assert poll.title in client.get(f"/v/{poll.code}", follow=True).text


def test_slips_print_any_gbk_character(wording: Wording) -> None:
    title = "硚口埇浉瀍猇鄠垟䶮𠮷"
    assert title in read(stream(replace(wording, title=title), [new_secret()])).pages[0].extract_text()
    codes = (bytes([row, cell]) for row in range(0x81, 0xFF) for cell in range(0x40, 0xFF))
    gbk = {sign for code in codes for sign in code.decode("gbk", errors="ignore") if sign.isprintable()}
    with TTFont(SOURCE, lazy=True) as font:
        assert gbk - set(map(chr, font.getBestCmap())) == set()
