"""What takes long says that it is working, and stops saying so when it is done."""

import threading

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from evaluation.cycle.plan.sheets.forms import Sheet
from tests.filled_sheets import Year

WORDS = "正在处理，请不要关闭本页。"


@pytest.fixture
def held(monkeypatch):
    """Make the server's save wait until this event is set."""
    released, save = threading.Event(), Sheet.save

    def slowly(*given, **named):
        released.wait(60)
        return save(*given, **named)

    monkeypatch.setattr(Sheet, "save", slowly)
    yield released
    released.set()


def test_a_slow_download_is_announced_until_its_file_arrives(people, desk, held):
    year = Year(people, deputies=1, each=1)
    year.feedback()
    page = desk(people.insider).opens(reverse("telling_sheet", args=[year.plan.code])).page
    # Playwright reads nothing of a page that awaits an answer, so the page itself tells what it shows
    page.evaluate("""() => new MutationObserver(() => {
        const note = document.querySelector("[aria-live] > .pinned");
        console.info(note ? note.textContent : "nothing");
    }).observe(document.querySelector("body > [aria-live]"), { childList: true })""")
    with page.expect_console_message(lambda message: message.text == WORDS):
        page.locator("button[name=letters][value=undated]").click(no_wait_after=True)
    with page.expect_download():
        held.set()
    expect(page.get_by_text(WORDS)).to_have_count(0)
