"""Departments, officials and projects are spoken of in their own words, and a further rating keeps its turn."""

from dataclasses import replace
from datetime import datetime, time
from zipfile import ZipFile

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.bundle import BundleEntry, Folder
from documents.papers import render
from documents.samples import sample
from evaluation.base.core.models import Todo
from evaluation.cycle.archive.bundles.writing import write_to
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.actions.change import change_meeting
from evaluation.cycle.meeting.errors import RatingOutOfOrder
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.requirements.rating_order import out_of_order
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.plan.forms.people import people_in
from evaluation.cycle.plan.forms.subjects import checked_subjects
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.result.tally.errors import SheetRefused
from evaluation.cycle.review.doubts import doubts_about_rating_again
from evaluation.cycle.review.middleware import ACROSS_PLANS
from tests.evaluation.cycle.ballots.counted import page_text
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, announced, rate, running_review
from tests.evaluation.cycle.review.test_reviews import again, asked, failed_review
from tests.evaluation.cycle.review.words import about_deputies, main_of
from tests.evaluation.cycle.single.typed import paper
from tests.factories import make_plan
from tests.golden.reading_back import lines_of
from workflows.overview.inbox import lines


@pytest.mark.parametrize("post", ["法官", "检察官", "局长", "主任", "副院长", "县法院民一庭庭长"])
@pytest.mark.parametrize("name", ["张虚", "江晚舟"])
@pytest.mark.parametrize("between", [" ", "\u3000", "：", "\t"])
def test_a_post_after_a_name_is_no_part_of_it(name, between, post):
    typed = f"{name}{between}{post}\n夏 青"
    assert list(checked_subjects(typed, "official")) == people_in(typed) == [(name, post), ("夏青", "")]


@pytest.mark.slow
def test_pages_without_the_plan_in_their_address_speak_of_units(insider, signed_in):
    plan, client = running_review(insider), signed_in(insider)
    for page in ("record_held_meeting", "create_meeting", "my_todos"):
        assert about_deputies(main_of(page_text(client, page))) == [], page
    assert "工作报告" in lines(Todo.objects.filter(kind="report.draft"))[0].title  # as reminders have it
    rate(plan, insider, best=16)
    for page in ACROSS_PLANS:
        assert about_deputies(main_of(page_text(client, page))) == [], page


@pytest.mark.slow
def test_an_english_page_about_units_is_english_throughout(insider, signed_in):
    plan, client = running_review(insider), signed_in(insider)
    client.post(reverse("set_language"), {"language": "en"})
    page = client.get(reverse("list_reports"), {"plan": plan.code})
    assert page["Content-Language"] == "en"
    assert '<html lang="en"' in page.text
    assert 'name="language" value="zh-hans"' in page.text
    assert "Work report" in main_of(page.text)


@pytest.mark.slow
def test_the_page_of_a_review_leads_to_its_own_new_meeting(insider, signed_in):
    make_plan(insider.congress)
    plan, client = running_review(insider), signed_in(insider)
    address = reverse("create_meeting", query={"plan": plan.code})
    pack = reverse("hold_meeting", query={"plan": plan.code})
    assert f'href="{pack}"' in client.get(reverse("review", args=[plan.code])).text
    proposed = client.get(address).context["form"].initial
    assert (proposed["plan"], bool(proposed["starts_at"])) == (plan, True)


@pytest.mark.parametrize(
    ("organiser", "greeted"),
    [("青禾镇人大主席团", "各位主席团成员"), ("云岚县人大常委会", "主任、各位副主任、各位委员")],
)
def test_the_chair_greets_the_body_that_evaluates(organiser, greeted):
    script = sample("host_script")
    script = replace(script, round=replace(script.round, organiser=organiser, by_committee=True))
    assert f"{greeted}，各位代表，同志们：" in "\n".join(lines_of(render(script)))


@pytest.mark.slow
def test_the_bundle_of_a_unit_has_no_folder_of_duty_reports(insider):
    plan = running_review(insider)
    bundle = Bundle(plan=plan)
    write_to(bundle, plan, [BundleEntry.of(Folder.REPORT, "镇水利站.docx", b"word")], [])
    with bundle.file.open("rb") as file, ZipFile(file) as sealed:
        assert "02-工作报告/镇水利站.docx" in sealed.namelist()


@pytest.mark.slow
def test_another_rating_before_any_rectification_is_questioned(insider, signed_in):
    plan = running_review(insider, names=UNITS[:1], days=9)
    rate(plan, insider, best=16, days=9)
    about = plan.assessments.get()
    typed = {"subjects": about.pk, "day": days_ago(0), "hour": "09:00", "place": "会议室"}
    client, address = signed_in(insider), reverse("rate_again", args=[plan.code])
    asks = dict(client.post(address, typed).context["form"].fields["confirmed"].choices)
    assert all(words in "".join(asks.values()) for words in ("评议意见", "整改清单", "早于方案"))
    assert client.post(address, typed | {"confirmed": list(asks)}).status_code == 302

    meeting = plan.copies.get().meetings.get()
    assert "rectification.list_problems" in asked(plan)
    assert "自己定" not in page_text(client, "single_meeting", meeting.code)
    assert "请镇水利站报告整改情况" in paper(client, meeting, "host_script")
    meeting.attendees.filter(votes=False).update(presence="present")
    assert "报告整改情况" in sentence(meeting, RunSheetStep("report", 1))
    record_tally(meeting=meeting, sheet=announced(meeting.plan.assessments.all(), 17), by=insider)
    listed = page_text(client, "list_of_items", about.code)
    assert ("再次测评已通过" in listed, "测评结果较差" in listed) == (True, False)
    assert "rectification.list_problems" not in asked(plan)


@pytest.mark.slow
def test_a_further_rating_stays_after_the_one_before(insider):
    plan, about = failed_review(insider)
    planned = schedule_of(plan)["rating_again"][0].toordinal()
    doubts = [list(doubts_about_rating_again([about], datetime.fromordinal(planned + by).date())) for by in (-1, 0, 1)]
    assert list(map(len, doubts)) == [1, 0, 0]
    meeting = again(plan, insider, 5)
    subjects = meeting.plan.assessments.all()
    for days in (10, 9):
        with pytest.raises(SheetRefused):
            record_tally(meeting=meeting, sheet=announced(subjects, 17, days), by=insider)
        moved = timezone.make_aware(datetime.combine(days_ago(days), time(9)))
        with pytest.raises(RatingOutOfOrder):
            change_meeting(meeting=meeting, starts_at=moved, by=insider)
    record_tally(meeting=meeting, sheet=announced(subjects, 17, 8), by=insider)
    assert [bool(out_of_order(plan, [about], days_ago(days))) for days in (9, 8, 7)] == [False, True, True]

    report = presidium_report(plan)
    words = "".join(lines_of(render(report)))
    assert "本表为第一次测评结果" in words
    assert ("一、" in words) == ("二、" in words)


def test_a_report_to_the_committee_does_not_name_it_as_a_third_party():
    facts = sample("presidium_report")
    own, other = (replace(facts, addressee=to) for to in (facts.round.organiser, "市人大常委会"))
    assert "日，常委会召开" in "".join(lines_of(render(own)))
    assert f"日，{facts.round.organiser}召开" in "".join(lines_of(render(other)))
