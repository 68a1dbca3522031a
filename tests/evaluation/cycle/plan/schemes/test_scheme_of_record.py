"""What was approved is what is issued: the office's own scheme, or the generated text with every rule in it."""

from xml.sax.saxutils import escape

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.cycle.plan.actions.assessments import set_delivery
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.actions.editing import amend_plan, edit_plan
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.ballots.poor_results import is_poor
from evaluation.cycle.plan.models import Assessment, Plan, SchemeText
from evaluation.cycle.plan.papers.scheme import deferral, implementation_plan, issuing_notice, mobilisation_notice
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.parties import upward_addressee
from evaluation.cycle.plan.queries import approval_of, rules_of, schedule_of
from evaluation.cycle.plan.schemes.of_record import scheme_of_record
from evaluation.cycle.plan.selection.proposal import proposed_mandates
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.plan.recognition.test_read_plan import typed, word_file
from tests.evaluation.cycle.plan.test_plan_pages import as_typed
from tests.factories import make_assessment, make_plan, make_result, publish
from tests.golden.reading_back import lines_of

TITLE = "青禾镇2026年人大代表向选民述职活动方案"
TEXT = f"""{TITLE}
一、指导思想
坚持以人民为中心 & 依法履职。
- 以下为具体安排
二、述职内容
1.出席会议情况；
2.联系选民情况。
三、时间安排
12月上旬，代表撰写述职报告。12月30日，召开述职评议会。12月下旬，落实整改。
四、工作要求
述职报告不超过2000字。测评分满意、基本满意、不满意三个等次。测评结果当场宣布。
"""


def said(paper):
    return "\n".join(lines_of(render(paper)))


@pytest.mark.slow
def test_an_uploaded_scheme_is_kept_and_no_other_text_bears_its_approval(people, signed_in):
    clerk, data = signed_in(people.insider), word_file(escape(TEXT)).read()
    page = clerk.post("/plans/read/", {"file": SimpleUploadedFile("方案.docx", data), "year": 2026}, follow=True)
    plan = Plan.objects.get()
    assert clerk.post(f"/plans/{plan.code}/confirm/", typed(page)).status_code == 302
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    plan = publish(plan=Plan.objects.get(), by=people.insider)
    kept = scheme_of_record(plan)
    assert (kept.file_name, kept.data, plan.title) == ("方案.docx", data, TITLE)
    assert clerk.get(reverse("paper", args=[plan.code, "plan"])).getvalue() == data
    notice = said(issuing_notice(plan))
    assert f"《{TITLE}》已经青禾镇人大主席团第5次会议审议通过" in notice
    assert f"附件：{TITLE}" in notice
    assert "述职内容" not in notice
    assert "通过" not in implementation_plan(plan).status
    assert schedule_of(plan)["rectification"][0] == schedule_of(plan)["meeting"][0], "not before the meeting"


def test_a_pasted_or_stored_text_is_of_record_unless_it_is_another_years(people, signed_in):
    plan = read_plan(congress=people.town, text=TEXT, year=2026, by=people.insider)
    assert [line.strip("\u2060") for line in lines_of(scheme_of_record(plan).data) if line] == TEXT.splitlines()
    SchemeText.objects.update(pasted="")
    assert "一、指导思想" in lines_of(scheme_of_record(Plan.objects.get()).data)
    clerk, address = signed_in(people.insider), f"/plans/{plan.code}/confirm/"
    clerk.post(address, typed(clerk.get(address), text_is="model"))
    assert scheme_of_record(Plan.objects.get()) is None
    later = read_plan(congress=people.town, text=TEXT, year=2027, by=people.insider)
    assert (scheme_of_record(later), later.title) == (None, TITLE.replace("2026", "2027"))


def test_the_generated_plan_says_every_rule_and_names_no_group_that_is_not_there(people):
    plan = make_plan(
        people.town,
        word_minimum=800,
        voters_minimum=30,
        voters_share="1/50",
        oral_share="1/4",
        own_constituency_only=True,
        published_later=True,
        after_poor=["talk", "report_again"],
        poor_grades="two_lowest",
    )
    plan.title, plan.congress.name = "落实《述职办法》的方案", "青禾乡人大"
    about = make_assessment(plan, people.deputy_mandate)
    Assessment.objects.update(group=None, reviewer=None, delivery="written")
    text = said(implementation_plan(plan))
    for words in (
        "落实《述职办法》的方案",
        "不少于800字",
        "不少于30人，且不少于选区选民总数的2%",
        "只对本选区的代表",
        "并予以公布",
        "书面述职的代表为唐小溪",
        "“基本称职”或“不称职”的代表，予以约谈，次年再次述职",
        "2026年乡人大代表",
    ):
        assert words in text
    notices = said(issuing_notice(plan)) + said(mobilisation_notice(plan))
    assert "《落实〈述职办法〉的方案》" in notices
    assert "代表小组" not in text + notices
    assert "人左右" not in text
    assert "同意" not in said(deferral(about))


@pytest.mark.slow
def test_the_approved_text_is_the_issued_one_until_the_plan_is_changed(draft, people):
    before = implementation_plan(draft)
    plan = publish(plan=draft, by=people.insider)
    issued = implementation_plan(plan)
    assert (issued.report_to, issued.status[-2:]) == (before.report_to, "通过")
    december = schedule_of(plan)["archive"][1]
    amend_plan(
        plan=plan,
        lock_version=plan.lock_version,
        reason="改期",
        schedule={"meeting": (december,) * 2},
        by=people.insider,
    )
    amended = implementation_plan(plan)
    assert amended.status.endswith("通过，后经调整")
    assert [row.stage for row in amended.schedule] == [row.stage for row in issued.schedule]


@pytest.mark.slow
def test_written_reporters_are_ticked_in_one_list_and_changed_with_a_reason(draft, people, signed_in):
    edit_plan(plan=draft, lock_version=0, parameters={"oral_share": {"value": "1/2"}}, by=people.insider)
    first, second = draft.assessments.all()
    clerk, address = signed_in(people.insider), f"/plans/{draft.code}/delivery/"
    assert "应有1名口头述职" in clerk.get(address).content.decode()
    shown = as_typed(clerk, address)
    set_delivery(assessment=second, delivery="written", reason="住院", by=people.insider)
    clerk.post(address, shown | {"written": [first.code]})
    assert list(draft.assessments.values_list("delivery_reason", flat=True)) == ["按方案安排", "住院"]
    publish(plan=Plan.objects.get(), by=people.insider)
    change = f"/reporting/{second.code}/delivery/"
    assert clerk.post(change, {"delivery": "oral", "reason": " "}).status_code == 422
    clerk.post(change, {"delivery": "oral", "reason": "已出院"})
    assert list(draft.assessments.values_list("delivery", flat=True)) == ["written", "oral"]


@pytest.mark.slow
def test_a_plan_stored_before_a_rule_existed_shows_its_default_and_can_amend_it(plan, people, signed_in):
    stored = {key: entry for key, entry in plan.parameters.items() if key not in ("word_minimum", "poor_votes")}
    Plan.objects.update(parameters=stored)
    clerk, address = signed_in(people.insider), f"/plans/{plan.code}/amend/"
    page = clerk.post(address, as_typed(clerk, address) | {"reason": "补充", "word_minimum": "800"}, follow=True)
    assert "未规定 → 800" in page.content.decode()
    amended = Plan.objects.get()
    assert amended.parameters == stored | {"word_minimum": {"value": 800, "source": "local", "basis": ""}}
    assert (amended.frozen_digest, approval_of(amended)) == (plan.frozen_digest, plan.approvals.get())


@pytest.mark.parametrize(
    ("values", "grade", "against", "poor"),
    [
        ({}, "不称职", 0, True),
        ({}, "基本称职", 20, False),
        ({"poor_grades": "two_lowest"}, "基本称职", 0, True),
        ({}, "", 14, False),
        ({}, "", 15, False),
        ({}, "", 16, True),
        ({"poor_votes": {"op": ">=", "share": "1/2", "base": "returned"}}, "", 15, True),
        *(
            ({"poor_votes": {"op": op, "share": "1/2", "base": base}}, "", against, poor)
            for op, base, against, poor in (
                ("<=", "present", 12, False),
                ("<=", "present", 13, True),
                ("<", "present", 13, False),
                ("<", "present", 14, True),
                ("<", "marks", 14, False),
            )
        ),
    ],
)
def test_the_grade_or_else_the_votes_make_a_result_poor(people, values, grade, against, poor):
    rules = Rules.of(make_plan(people.town, **values).parameters)
    assert is_poor(rules, grade, {"优秀": 28 - against, "不称职": against}, abstained=2) == poor


def test_a_deputy_told_of_a_poor_result_is_proposed_again_with_the_reason(people, signed_in):
    plan = make_plan(people.town, after_poor=["report_again"])
    for mandate, grade in ((people.deputy_mandate, "不称职"), (people.other_mandate, "称职")):
        make_result(make_assessment(plan, mandate), grade=grade)
    following = copy_plan(plan=plan, year=2027, by=people.insider)
    assert people.deputy_mandate not in proposed_mandates(following), "the deputy has not been told"
    Result.objects.update(notified_at=timezone.now())
    assert {people.deputy_mandate, people.other_mandate} & set(proposed_mandates(following)) == {people.deputy_mandate}
    page = signed_in(people.insider).get(f"/plans/{following.code}/deputies/").content.decode()
    assert page.count("上年度测评结果较差，应再次述职") == 1


def test_the_report_goes_to_the_body_that_the_rule_means(people):
    def addressee(congress, **values):
        return upward_addressee(make_plan(congress, **values))

    people.district.name = "云岚区人民代表大会"
    people.town.parent = people.district
    assert addressee(people.town) == "青禾镇人大主席团"
    assert addressee(people.town, report_to="higher") == "云岚区人民代表大会常务委员会"
    assert addressee(people.town, report_to="own_congress") == "云岚区人民代表大会常务委员会"
    assert addressee(people.district, scheme="county", report_to="own_congress") == "市人大常委会"
    assert addressee(people.district, report_to="higher") == ""
    assert addressee(people.district, report_to="named", report_to_name="中共云岚区委") == "中共云岚区委"
    assert rules_of(make_plan(people.town, voters_minimum=30, voters_share="1/50")).fewest_voters(1501) == 31


def test_under_a_yearly_rule_last_years_deputies_are_proposed_again(people):
    plan = make_plan(people.town, coverage={"every_years": 1, "once_a_term": False, "share_a_year": ""})
    make_result(make_assessment(plan, people.deputy_mandate), grade="称职")
    assert people.deputy_mandate in proposed_mandates(copy_plan(plan=plan, year=2027, by=people.insider))


def test_a_plan_says_that_written_reports_are_not_rated_before_anybody_writes_one(people):
    assert "书面述职的代表不列入" in implementation_plan(make_plan(people.town, written_on_ballot=False)).delivery
