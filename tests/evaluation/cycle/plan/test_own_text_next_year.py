"""The text that the office wrote for one year's plan is offered for the next, and never taken unseen."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.finals import lines_of_draft
from documents.layout.plain_text import text_as_word
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.queries import rules_of, schedule_of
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
    for text in ("各村要把工作做到田间地头。", ""):  # a text that states no rule
        tab = Tab(browser, address(copy), "own_text")
        tab.enter("own_text", text)
        tab.press()
    assert printed(browser, copy) == composed


def test_a_composed_plan_leaves_no_text_to_offer(people):
    copy, browser = copy_plan(plan=make_plan(people.town), year=2027, by=people.insider), sign_in(people.insider)
    assert address(copy) not in browser.get(reverse("plan", args=[copy.code])).text
    assert 'name="own_text"' not in browser.get(address(copy)).text


SCHEME = """青禾镇2026年代表述职实施方案
一、述职内容
（一）出席会议情况；（二）联系选民情况；（三）提出建议情况。
二、时间安排
（一）代表撰写述职报告，于4月20日前报镇人大办公室。
（二）述职评议阶段（5月20日）。召开述职评议会议，代表口头述职，每人不超过8分钟。到会选民代表不少于30人。
工作情况于10月2日前书面报青岚县人大常委会。"""
REVISED = SCHEME.replace("2026", "2027")


@pytest.fixture
def next_year(people):
    """The copy of a plan that was read from SCHEME, in which the clerk corrected a rule and dated a further stage."""
    plan = read_plan(congress=people.town, text=SCHEME, year=2026, by=people.insider)
    plan.schedule.create(stage="archive", starts_on=date(2026, 6, 1), due_on=date(2026, 6, 10))
    corrected = {"voters_minimum": {"value": 25}, "word_limit": {"value": 1800}}
    edit_plan(plan=plan, lock_version=plan.lock_version, parameters=corrected, by=people.insider)
    Plan.objects.update(state="running")
    return copy_plan(plan=Plan.objects.get(pk=plan.pk), year=2027, by=people.insider)


def save(plan, text, people):
    browser = sign_in(people.insider)
    typed = {"own_text": text, "lock_version": Plan.objects.get(pk=plan.pk).lock_version}
    return browser.post(address(plan), typed, follow=True), Plan.objects.get(pk=plan.pk)


def test_the_dates_and_rules_of_a_saved_text_become_the_plans(next_year, people):
    assert schedule_of(next_year)["reporting"][1] > date(2027, 10, 2)  # a day off gave way
    text = REVISED.replace("4月20", "4月26").replace("5月20", "5月27").replace("8分钟", "12分钟")
    page, plan = save(next_year, text.replace("提出建议", "参加视察"), people)
    ends = {stage: f"{last:%y-%m-%d}" for stage, (_first, last) in schedule_of(plan).items()}
    assert ends == {"drafting": "27-04-26", "meeting": "27-05-27", "archive": "27-06-10", "reporting": "27-10-02"}
    assert (rules_of(plan).minutes_limit, rules_of(plan).word_limit) == (12, 1800)
    assert plan.content_items.last().text == "参加视察情况"
    assert "8 → 12" in page.text
    assert "2027年5月27日" in " ".join(map(str, page.context["messages"]))
    assert plan.scheme_text.confirmed_at


def test_a_corrected_rule_stays_until_the_text_states_another_value(next_year, people):
    page, plan = save(next_year, REVISED, people)
    assert rules_of(plan).voters_minimum == 25
    assert "与文本不一致" in page.text
    assert rules_of(save(plan, REVISED.replace("30人", "40人"), people)[1]).voters_minimum == 40


def test_a_stage_that_the_text_leaves_undated_stays_behind_its_meeting(next_year, people):
    _page, plan = save(next_year, REVISED.replace("5月20", "7月20"), people)
    assert schedule_of(plan)["archive"] == schedule_of(plan)["meeting"] == (date(2027, 7, 20),) * 2


@pytest.mark.parametrize("sentence", ["不满意的，应当再次述职。", "测评结果会后向社会公布。"])
def test_a_new_sentence_that_is_ambiguous_or_makes_results_public_is_asked_about(next_year, people, sentence):
    for _time in range(2):
        page, plan = save(next_year, f"{REVISED}\n{sentence}", people)
        assert page.request["PATH_INFO"] == reverse("confirm_scheme", args=[plan.code])
        assert (plan.scheme_text.confirmed_at, rules_of(plan)) == (None, rules_of(next_year))


@pytest.mark.parametrize("was_answered", [True, False])
def test_a_sentence_that_was_answered_last_year_is_not_asked_about_again(next_year, people, was_answered):
    unclear = "不满意的，应当再次述职。"
    SchemeText.objects.update(
        text=f"{SCHEME}\n{unclear}", pasted="", confirmed_at=timezone.now() if was_answered else None
    )
    page, _plan = save(next_year, f"{REVISED}\n{unclear}\n测评结果会后向社会公布。", people)
    form = page.context["form"]
    asked = {sentence.text for line in form.asked() for sentence in line.sentences}
    assert ("测评结果会后向社会公布。" in asked, unclear in asked) == (True, not was_answered)
    assert [line.label for line in form.stated() if line.unclear] == ["属于结果较差的等次"]  # never a question
