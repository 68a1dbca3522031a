"""The text that the office wrote for one year's plan is offered for the next, and never taken unseen."""

import pytest
from django.urls import reverse

from documents.finals import lines_of_draft
from documents.layout.plain_text import text_as_word
from evaluation.archive.actions import upload_final
from evaluation.plan.actions import copy_plan
from evaluation.plan.models import SchemeText
from tests.factories import make_assessment, make_plan
from tests.people import sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow

OWN, DATED = "各村要把述职会开到田间地头。", "述职会于十一月二十日前召开。"
TEXT = f"青禾镇2026年代表述职实施方案\n{OWN}\n{DATED}\n由唐小溪首先述职。"


@pytest.fixture(params=["scheme", "final"])
def copy(request, people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    plan = make_plan(people.town)
    make_assessment(plan, people.deputy_mandate)
    if request.param == "scheme":
        SchemeText.objects.create(plan=plan, text=TEXT, pasted=TEXT, is_of_record=True)
    else:
        files = [("方案.docx", text_as_word(TEXT))]
        upload_final(congress=people.town, plan=plan, key="plan", files=files, by=people.insider)
    return copy_plan(plan=plan, year=2027, by=people.insider)


def address(plan):
    return reverse("write_plan", args=[plan.code], query={"text": "own"})


def printed(browser, plan):
    return lines_of_draft(browser.get(reverse("paper", args=[plan.code, "plan"])).content)


def test_the_own_text_is_printed_once_the_clerk_has_seen_its_dates_and_saved_it(copy, people):
    browser = sign_in(people.insider)
    for page in ("plan", "publish_plan"):
        assert address(copy) in browser.get(reverse(page, args=[copy.code])).text
    assert OWN not in printed(browser, copy)
    shown = browser.get(address(copy)).context["to_check"]
    assert shown == [line for line in TEXT.splitlines() if line != OWN]

    tab = Tab(browser, address(copy), "own_text")
    tab = tab.press()
    assert "标题仍是2026年" in tab.text
    assert OWN not in printed(browser, copy)

    tab.enter("own_text", TEXT.replace("2026", "2027"))
    tab.press()
    assert printed(browser, copy)[:2] == ("青禾镇2027年代表述职实施方案", OWN)


def test_an_emptied_text_gives_the_composed_plan_back(copy, people):
    browser = sign_in(people.insider)
    composed = printed(browser, copy)
    for text in (TEXT.replace("2026", "2027"), ""):
        tab = Tab(browser, address(copy), "own_text")
        tab.enter("own_text", text)
        tab.press()
    assert printed(browser, copy) == composed


def test_a_composed_plan_leaves_no_text_to_offer(people):
    copy, browser = copy_plan(plan=make_plan(people.town), year=2027, by=people.insider), sign_in(people.insider)
    assert address(copy) not in browser.get(reverse("plan", args=[copy.code])).text
    assert 'name="own_text"' not in browser.get(address(copy)).text
