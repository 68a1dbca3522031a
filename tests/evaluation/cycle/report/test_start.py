"""A start for an empty report, and the states and notices that follow it."""

from datetime import timedelta

import pytest
from django.urls import reverse

from documents.papers import render
from documents.wordcount import count
from evaluation.base.core.models import Notice
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.report.actions import accept_report, return_report, save_draft, submit_report
from evaluation.cycle.report.errors import QuestionsLeft, UnderMinimum
from evaluation.cycle.report.from_records import VerifiedRecord, with_records
from evaluation.cycle.report.outline import spoken_about, with_outline
from evaluation.cycle.report.papers import duty_report
from evaluation.cycle.report.questions import ANY_HEADING, QUESTION, question_under, questions_in, without_questions
from evaluation.cycle.report.start import CLOSING, started_report, without_answered
from tests.evaluation.cycle.report.test_from_records import SESSION, TOWN
from tests.evaluation.cycle.single.typed import confirming
from tests.factories import make_assessment, make_plan, open_report
from tests.golden.reading_back import lines_of
from tests.replay import replayed


@pytest.fixture
@replayed
def report(people):
    return open_report(
        assessment=make_assessment(make_plan(people.town, minutes_limit=10), people.deputy_mandate), by=people.insider
    )


def start(items=TOWN, **more):
    return started_report(greeting="各位选民代表", opening="现报告如下。", items=items, **more)


def press(browser, report, then, text=None):
    report.refresh_from_db()
    typed = {"text": report.text if text is None else text, "lock_version": report.lock_version, "then": then}
    page = browser.post(reverse("write_report", args=[report.assessment.code]), typed, follow=True)
    report.refresh_from_db()
    return page.text


def submitted(report, people, text="走访选民。" * 480):
    report = save_draft(report=report, text=text, lock_version=report.lock_version, by=people.deputy)
    return submit_report(report=report, by=people.deputy)


@pytest.mark.parametrize("scheme", ["town", "county"])
def test_every_heading_has_one_question_and_counts_as_covered_only_once_answered(scheme):
    items = presets()[scheme].content_items
    text = start(items)
    assert len(set(questions_in(text))) == len(items)
    assert not any(spoken_about(text, items))
    answered = text.replace(question_under(items[-1]), "走访不够")
    assert spoken_about(answered, items) == [False] * (len(items) - 1) + [True]


def test_an_unknown_heading_gets_a_general_question_and_deeds_without_a_heading_are_not_lost():
    text = start(["其他情况"], deeds=[SESSION], left_open=["整改：走访偏少。"])
    assert questions_in(text) == [ANY_HEADING.format(you="您")]
    assert text.index("各位") < text.index("我出席了“镇人代会”") < text.index("走访偏少") < text.index("一、其他情况")


def test_a_suggestion_stands_under_the_heading_about_raising_them():
    suggestion = VerifiedRecord("suggestion", "建议", SESSION.day, "关于修路的建议")
    for text in (start(deeds=[suggestion]), with_records(start(), TOWN, [suggestion])):
        assert "四、提出议案、建议\n2026年3月27日，我提出了建议《关于修路的建议》。" in text


def test_headings_that_would_read_alike_are_not_shortened():
    items = [f"按时出席人民代表大会会议，{rest}的情况" for rest in ("认真审议各项报告", "参加各项选举表决")]
    assert all(item in start(items) for item in items)


@pytest.mark.parametrize(("limit", "most"), [({"word_limit": 800}, 400), ({"minutes_limit": 4}, 360)])
def test_the_start_leaves_half_of_a_limit_to_the_writer(limit, most):
    kinds = ("session", "suggestion", "training", "inspection", "visit_voters")
    deeds = [VerifiedRecord(kind, "活动", SESSION.day, f"第{n}件事") for kind in kinds for n in range(6)]
    whole, short = (without_questions(start(deeds=deeds, **given)) for given in ({}, limit))
    assert count(short).words <= most < count(whole).words
    assert "出席人代会6次" in short


@pytest.mark.slow
def test_the_start_does_not_meet_the_minimum_and_the_editor_shows_every_limit(people, signed_in):
    plan = make_plan(people.town, word_minimum=150, word_limit=1200, minutes_limit=4)
    report = open_report(assessment=make_assessment(plan, people.deputy_mandate), by=people.insider)
    page = press(signed_in(people.deputy), report, "start")
    assert all(words in page for words in ("/ 1200", "朗读约1分钟", "限4分钟", "至少150字", "还差"))
    with pytest.raises(UnderMinimum):
        submitted(report, people, QUESTION.sub("无。", report.text))


def test_a_question_goes_only_if_words_stand_beside_or_below_it():
    first, second, *_others, last = (question_under(item) for item in TOWN)
    text = start().replace(first, f"{first}讲过一次。").replace(second, f"{second}\n\n没有收过礼。")
    cleared = without_answered(text, TOWN)
    assert len(questions_in(cleared)) == 6
    assert all(words in cleared for words in (last, "\n讲过一次。", "没有收过礼。"))


def test_a_missing_heading_is_added_before_the_ending():
    assert with_outline(f"我开了会。\n{CLOSING}\n", ["存在的不足"]).endswith(f"】\n\n{CLOSING}\n")


@pytest.mark.parametrize("left", ["【请回答：您学了些什么？】", "【请回答：您学了些什么？我学了法律。", "【请回答："])
def test_a_question_left_standing_cannot_be_submitted(report, people, left):
    with pytest.raises(QuestionsLeft):
        submitted(report, people, f"我开了会。\n{left}")
    assert not report.versions.exists()


def test_the_start_keeps_what_was_typed_is_made_once_and_prints_one_greeting(report, people, signed_in):
    browser = signed_in(people.deputy)
    press(browser, report, "start", "我先写了一句。")
    text = report.text
    assert "我先写了一句。" in text
    assert "已经起过头" in press(browser, report, "start")
    assert report.text == text
    printed = "".join(lines_of(render(duty_report(report))))
    assert (printed.count("各位选民代表："), printed.count("以上报告")) == (1, 1)


@pytest.mark.slow
def test_writer_and_reviewer_see_the_same_words_and_minutes(report, people, signed_in):
    code = submitted(report, people).assessment.code
    for who, name in ((people.deputy, "report"), (people.insider, "review_report")):
        page = signed_in(who).get(reverse(name, args=[code])).text
        assert "2400字" in page
        assert "12–13分钟" in page
    assert "全文宣读可能超过" in page


@pytest.mark.slow
def test_the_promised_notice_comes_and_a_returned_report_is_not_called_missing(report, people, signed_in):
    report = return_report(report=submitted(report, people), remarks="请补充不足。", by=people.insider)
    page = signed_in(people.insider).get(reverse("report", args=[report.assessment.code])).text
    assert "已退回修改" in page
    assert "尚未录入" not in page
    accept_report(report=submitted(report, people), by=people.insider)
    told = Notice.objects.filter(user=people.deputy.user).order_by("pk").values_list("text", flat=True)
    assert [text.split(".")[0] for text in told] == ["Your report has been returned", "Your report has been accepted"]


@pytest.mark.parametrize(("days", "status"), [(-1, 302), (0, 302), (1, 422)])
def test_an_extension_past_the_meetings_is_asked_about(report, people, signed_in, days, status):
    browser, address = signed_in(people.insider), reverse("extend_report", args=[report.assessment.code])
    typed = {"due_on": schedule_of(report.assessment.plan)["meeting"][1] + timedelta(days=days), "reason": "住院"}
    assert browser.post(address, typed).status_code == status
    if status == 422:
        confirming(browser, address, typed)
    report.refresh_from_db()
    assert report.due_on == typed["due_on"]
