"""All results of a plan are recorded as told on one sheet, and their letters are printed from it beforehand."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from documents.statements.count import day_words
from evaluation.base.core.models import Recording
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.unfinished import without_letter
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.states import SubjectKind
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.queries import notified_on
from evaluation.cycle.review.models import RecordedStep
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import rate, running_review
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def plan(people):
    plan = make_plan(people.town)
    for mandate in (people.deputy_mandate, Mandate.objects.get(deputy=people.other_deputy.deputy)):
        make_result(make_assessment(plan, mandate), ("优秀", 28), grade="优秀")
    return plan


def untouched(client, plan):
    return Tab(client, reverse("telling_sheet", args=[plan.code]), cell(plan, 1, "text"))


def sheet(client, plan):
    return untouched(client, plan).tick_column("told")


def cell(plan, place, name):
    return f"row{plan.assessments.get(order=place).pk}-{name}"


def told():
    return [notified_on(result) for result in Result.objects.all()]


def test_all_are_told_on_one_day_unless_a_row_has_its_own(plan, people, signed_in):
    tab = sheet(signed_in(people.insider), plan).enter("day", str(days_ago(3)))
    answer = tab.enter(cell(plan, 2, "day"), str(days_ago(2))).press().response
    assert (answer.url, told()) == (reverse("year_of", args=[plan.code]), [days_ago(3), days_ago(2)])
    assert Recording.objects.order_by("pk").first().owner_name == people.colleague.user.name
    assert "全部反馈意见书" in tab.client.get(tab.address).text


def test_only_those_who_are_ticked_are_told_also_after_going_back(plan, people, signed_in):
    tab = untouched(signed_in(people.insider), plan)
    tab.enter(cell(plan, 2, "told"), "on").press()
    assert told() == [None, days_ago(0)]
    again = untouched(tab.client, plan)
    assert (again[cell(plan, 1, "told")], again.press().status, told()) == ([], 422, [None, days_ago(0)])


def test_words_that_are_saved_without_a_tick_tell_nobody_and_the_page_says_so(plan, people, signed_in):
    tab = untouched(signed_in(people.insider), plan)
    answer = tab.enter(cell(plan, 1, "text"), "请多走访选民。").press().response
    assert (told(), Result.objects.first().feedback_text) == ([None, None], "请多走访选民。")
    assert "没有勾选已反馈的对象" in tab.client.get(answer.url).text


def test_the_reply_for_all_is_recorded_unless_a_row_has_its_own(plan, people, signed_in):
    tab = sheet(signed_in(people.insider), plan).enter("reply", "agrees")
    tab.enter(cell(plan, 2, "reply"), "未答复").press()
    assert list(Result.objects.values_list("state", flat=True)) == ["acknowledged", "fed_back"]
    Tab(tab.client, tab.address, "day").enter("reply", "agrees").press()
    assert list(Result.objects.values_list("state", flat=True)) == ["acknowledged", "acknowledged"]


def test_the_letters_take_the_typed_words_and_a_day_to_come_and_tell_nobody(plan, people, signed_in):
    clerk, tomorrow = signed_in(people.insider), days_ago(-1)
    tab = sheet(clerk, plan).enter("day", str(tomorrow)).enter(cell(plan, 1, "text"), "请多走访选民。")
    dated, undated = (
        "".join(lines_of(clerk.get(tab.press(button).response.url).content)) for button in ("署此日期", "日期留空")
    )
    assert (dated.count(day_words(tomorrow)), undated.count(day_words(tomorrow))) == (2, 0)
    assert ("请多走访选民" in dated, told()) == (True, [None, None])
    assert signed_in(people.deputy).get(reverse("result", args=[plan.assessments.first().code])).status_code == 404
    assert tab.press().status == 422
    assert tab.enter("day", str(days_ago(0))).press().status == 302
    assert Result.objects.first().feedback_text == "请多走访选民。"


def test_a_leader_tells_the_own_group_in_person(plan, people, signed_in):
    VoterRemark.objects.create(assessment=plan.assessments.first(), text="很少见到", state="unread")
    tab = sheet(signed_in(people.colleague), plan)
    assert ("待审核" in tab.text, tab.controls(cell(plan, 2, "text"))) == (False, [])
    assert "还有1条意见待审核" in sheet(signed_in(people.insider), plan).text
    tab.enter(cell(plan, 1, "text"), "履职认真。").press()
    assert (told(), Recording.objects.count()) == ([days_ago(0), None], 0)


def test_the_clerk_does_not_tell_her_own_result(plan, people, signed_in):
    own = plan.assessments.create(kind=SubjectKind.NAME, name=people.insider.user.name, order=3)
    make_result(own, ("优秀", 28), grade="优秀")
    typed = {"day": days_ago(0), cell(plan, 3, "told"): "on"}
    answer = signed_in(people.insider).post(reverse("telling_sheet", args=[plan.code]), typed)
    assert (cell(plan, 3, "told") in answer.text, told()[2]) == (False, None)


def test_a_review_records_the_delivery_of_its_letters(insider, signed_in):
    plan = running_review(insider, days=9)
    rate(plan, insider, best=17, days=9)
    tab = sheet(signed_in(insider), plan).enter("day", str(days_ago(4))).enter(cell(plan, 1, "text"), "请加强管护。")
    asked = tab.press()
    assert (asked.status, RecordedStep.objects.count()) == (422, 0)  # no letter has a number
    asked.enter("confirmed", asked.controls("confirmed")[0].get("value")).press()
    assert list(RecordedStep.objects.values_list("step", "day")) == [("letter", days_ago(4))] * 2
    assert Result.objects.first().feedback_text == "请加强管护。"


def test_queries_do_not_grow_with_rows(plan, people, signed_in):
    clerk, counts = signed_in(people.insider), []
    for names in ("", "", "甲乙丙丁"):
        for name in names:
            make_result(plan.assessments.create(kind=SubjectKind.NAME, name=name, order=9), ("优秀", 28))
        with CaptureQueriesContext(connection) as queries:
            clerk.get(reverse("telling_sheet", args=[plan.code]))
        counts.append(len(queries))
    assert counts[1] == counts[2]


def test_a_letter_with_many_single_opinions_leads_to_their_grouping(plan, people, signed_in):
    many, few = plan.assessments.all()
    for about in [many] * 10 + [few]:
        Opinion.objects.create(assessment=about, text="修桥点赞", channel="web", heard_on=days_ago(1), state="kept")
    page = signed_in(people.insider).get(reverse("telling_sheet", args=[plan.code])).text
    assert [f"?about={about.code}&amp;topics=all" in page for about in (many, few)] == [True, False]


def test_sealing_does_not_miss_a_letter_that_was_handed_over(plan, people, signed_in):
    sheet(signed_in(people.insider), plan).enter("day", str(days_ago(3))).press()
    Result.objects.update(state="announced")
    Result.objects.last().handovers.all().delete()
    assert without_letter(plan) == [Result.objects.last().assessment]


def test_a_deputy_opens_the_kept_copy_of_the_own_letter_once_it_is_handed_over(plan, people, signed_in):
    clerk, deputy, code = signed_in(people.insider), signed_in(people.deputy), plan.assessments.get(order=1).code
    letter, further = (reverse("own_letter", args=[code, number]) for number in (1, 2))
    assert deputy.get(letter).status_code == 404
    sheet(clerk, plan).enter(cell(plan, 1, "text"), "请多走访选民。").press()
    assert f'href="{letter}"' in deputy.get(reverse("result", args=[code])).text
    own = deputy.get(letter).getvalue()
    assert "请多走访选民" in "".join(lines_of(own))
    assert own == clerk.get(reverse("paper", args=[plan.code, f"feedback_letter-{code}"])).getvalue()
    assert (deputy.get(further).status_code, signed_in(people.other_deputy).get(letter).status_code) == (404, 404)
