"""The measures of a whole plan are one sheet, and their progress is another."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format

from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording
from evaluation.base.core.todos import refresh
from evaluation.base.roster.models import Mandate
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Stage, SubjectKind
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.items import reopen_item, return_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, reopen_list
from evaluation.cycle.rectification.models import Dispute, Item, ListClosing
from evaluation.cycle.rectification.papers.items import rectify_plan, rectify_report
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.todos import holds_up
from evaluation.cycle.result.actions import write_letter
from evaluation.work.station.models import Station
from tests.evaluation.cycle.rectification.deciding import fill
from tests.evaluation.cycle.rectification.five import (
    CLINIC,
    CODES,
    EXIT,
    LAMPS,
    ROAD,
    WATER,
    handed_in,
    listed,
    planned,
    raise_five,
    solved,
)
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import rate, running_review
from tests.factories import make_assessment, make_plan, make_result
from tests.tabs import Tab

pytestmark = pytest.mark.slow


def told(about):
    make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
    Assessment.objects.filter(pk=about.pk).update(made_at=about.made_at.replace(year=about.made_at.year - 4))
    refresh(Assessment, [about.pk])
    return about


@pytest.fixture
def five(assessment):
    return raise_five(told(assessment))


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def sheet(client, name, plan):
    return Tab(client, reverse(f"{name}_sheet", args=[plan.code]), "day")


def faults(tab):
    return [" ".join(row.xpath(".//*[@class='errorlist']/text()")) for row in tab.root.xpath("//tbody[@data-faulty]")]


def states():
    return dict(Item.objects.values_list("problem", "state"))


def test_each_problem_goes_to_its_end_in_one_save(assessment, five, clerk):
    tab = sheet(clerk, "measures", assessment.plan).enter("day", str(days_ago(3))).enter("due_on", str(days_ago(-90)))
    fill(tab, ROAD, problem="通村公路积水", measure="疏通边沟")
    fill(tab, LAMPS, measure="联系维修", due_on=days_ago(-10))
    fill(tab, WATER, problem="通村公路积水")
    fill(tab, EXIT, reason="属省级规划事项")
    tab.enter("new0-about", "唐小溪").enter("new0-problem", "学习不够").enter("new0-measure", "每月自学")
    assert tab.press().response.url == reverse("year_of", args=[assessment.plan.code])
    assert list(Item.objects.values_list("problem", "source", "opinion", "due_on", "responsible", "is_proposal")) == [
        ("通村公路积水", "opinion", five[ROAD].pk, days_ago(-90), "唐小溪", False),
        (LAMPS, "opinion", five[LAMPS].pk, days_ago(-10), "唐小溪", False),
        (CLINIC, "opinion", five[CLINIC].pk, None, "", False),
        ("学习不够", "unstated", None, days_ago(-90), "唐小溪", False),
    ]
    counts = account_of(assessment).counts
    assert (counts.merged, counts.not_taken_up, counts.undecided) == (1, 1, 0)
    assert rectify_plan(assessment).made_on == days_ago(3)
    again = fill(tab.reopened(), CLINIC, measure="排班值守", due_on=days_ago(-5))
    assert (LAMPS in again.text, again.press().status, states()[CLINIC]) == (False, 302, "under_way")


def test_all_faults_are_marked_at_once_and_nothing_is_saved(assessment, five, clerk):
    Opinion.objects.filter(text=CLINIC).update(text="×××下午不在卫生室")
    tab = sheet(clerk, "measures", assessment.plan).enter("due_on", "")
    fill(tab, ROAD, measure="疏通边沟")
    fill(tab, LAMPS, measure="联系维修", reason="已修好")
    fill(tab, WATER, problem="供水不足", listed=None)
    fill(tab, EXIT, measure="向上级反映", due_on=days_ago(-5))
    tab.enter("new0-about", "唐小溪").enter("new0-problem", EXIT).enter("new0-measure", "另一措施")
    answer = tab.enter("new0-due_on", str(days_ago(-5))).press()
    expected = ("填写完成时限", "不填措施", "×××", "请勾选", "措施是“向上级反映”")
    assert [words in fault for words, fault in zip(expected, faults(answer), strict=True)] == [True] * 5
    assert (answer.status, Item.objects.count(), answer["new0-measure"]) == (422, 0, ["另一措施"])


def test_a_masked_wording_is_pointed_out_before_it_is_refused(assessment, five, clerk):
    Opinion.objects.filter(text=CLINIC).update(text="×××下午不在卫生室")
    for tab in (
        sheet(clerk, "measures", assessment.plan),
        clerk.get(reverse("decide_problems", args=[assessment.code])),
    ):
        assert tab.text.count("不要带“×××”") == 1


def test_what_the_deputy_proposed_is_approved_as_shown_or_with_another_deadline(assessment, five, people, clerk):
    items = [planned(listed(five[problem], people.deputy), people.deputy) for problem in (ROAD, LAMPS, CLINIC)]
    tab = fill(sheet(clerk, "measures", assessment.plan), LAMPS, due_on=days_ago(-7))
    fill(tab, CLINIC, listed=None).press()
    for item in items:
        item.refresh_from_db()
    assert [(item.awaits_approval, item.due_on) for item in items] == [
        (False, days_ago(-20)),
        (False, days_ago(-7)),
        (True, days_ago(-20)),
    ]
    assert items[1].steps.filter(action="rectification.plan_item").count() == 1  # the deputy's own


def test_without_sign_off_the_measures_end_the_stage(people, clerk):
    plan = make_plan(people.town, sign_off=False)
    raise_five(told(make_assessment(plan, people.deputy_mandate)))
    told(make_assessment(plan, Mandate.objects.get(deputy=people.other_deputy.deputy)))
    tab = sheet(clerk, "measures", plan)
    for problem in CODES:
        fill(tab, problem, measure="联系办理")
    assert tab.press().status == 302
    assert ([item.is_open for item in Item.objects.all()], holds_up(plan.assessments.all())) == ([True] * 5, False)
    progress = fill(sheet(clerk, "progress", plan), ROAD, done="on")
    assert (progress.controls("signed_off_on"), progress.press().status, states()[ROAD]) == ([], 302, "closed")


def test_a_reviews_points_are_its_rows(insider, clerk):
    plan = running_review(insider, days=9)
    rate(plan, insider, best=17, days=9)
    write_letter(result=plan.assessments.first().result, text="一是渠道管护不到位。二是总体运行平稳。", by=insider)
    tab = fill(
        sheet(clerk, "measures", plan), "渠道管护", measure="每月巡查", responsible="江晚舟", due_on=days_ago(-9)
    )
    assert fill(tab, "总体运行", no_problem="on").press().status == 302
    assert list(Item.objects.values_list("source", "responsible")) == [("review", "江晚舟")]


def test_the_clerks_own_case_is_on_neither_sheet(assessment, five, people, clerk):
    planned(listed(five[ROAD], people.insider), people.insider)
    type(people.insider).objects.filter(pk=people.insider.pk).update(deputy=people.deputy.deputy)
    for name in ("measures", "progress"):
        page = clerk.get(reverse(f"{name}_sheet", args=[assessment.plan.code])).text
        assert (ROAD in page, LAMPS in page, "须由其他经办人" in page) == (False, False, True)


@pytest.mark.parametrize(
    ("word", "state"),
    [
        ("已办结", "closed"),
        ("已销号", "closed"),
        ("申请销号", "handed_in"),
        ("已完成", "handed_in"),
        ("Work done", "handed_in"),
    ],
)
def test_a_status_is_read_in_todays_word_and_in_the_former_ones(assessment, five, people, clerk, word, state):
    planned(listed(five[ROAD], people.insider), people.insider)
    assert fill(sheet(clerk, "progress", assessment.plan), ROAD, text="已疏通", verdict=word).press().status == 302
    assert states() == {ROAD: state}


def test_progress_completion_and_sign_off_are_one_save(assessment, five, people, clerk):
    earlier = recording(people.insider, on=days_ago(9))
    for problem in (ROAD, LAMPS, CLINIC, WATER):
        planned(listed(five[problem], earlier), earlier)
    tab = sheet(clerk, "progress", assessment.plan).enter("day", str(days_ago(5))).enter("verdict", "signed_off")
    fill(tab.enter("signed_off_on", str(days_ago(2))), ROAD, text="已疏通")
    fill(tab, LAMPS, text="已报修", verdict="整改中")
    assert fill(tab, CLINIC, text="已排班", verdict="已完成").press().status == 302
    assert states() == {ROAD: "closed", LAMPS: "under_way", CLINIC: "handed_in", WATER: "under_way"}
    signed = Item.objects.get(problem=ROAD).steps.last()
    assert (timezone.localdate(signed.at), rectify_report(assessment).made_on) == (days_ago(2), days_ago(2))


def test_only_what_the_page_showed_is_signed_off_with_all(assessment, five, people, clerk):
    road, lamps, clinic = (listed(five[problem], people.insider) for problem in (ROAD, LAMPS, CLINIC))
    handed_in(road, people.deputy), handed_in(clinic, people.deputy), planned(lamps, people.deputy)
    tab = sheet(clerk, "progress", assessment.plan).enter("verdict", "signed_off")
    handed_in(lamps, people.deputy)
    assert faults(fill(tab, CLINIC, verdict="退回").press()) == ["请写明退回的理由。"]
    assert fill(tab, CLINIC, text="请附排班表").press().status == 302
    assert states() == {ROAD: "closed", LAMPS: "handed_in", CLINIC: "returned"}


def test_disputes_are_settled_with_the_day_of_the_answer_in_view(assessment, five, people, clerk):
    by = people.insider
    solved(five[ROAD], by), solved(five[LAMPS], by), handed_in(listed(five[CLINIC], by), by)
    for problem in (ROAD, LAMPS, CLINIC):
        confirm_resolved(code=CODES[problem], resolved=False, note="还是老样子", by=by)
    assert set(Dispute.objects.values_list("answered_on", flat=True)) == {days_ago(0)}
    Dispute.objects.update(answered_on=days_ago(6))
    tab = sheet(clerk, "progress", assessment.plan).enter("verdict", "signed_off")
    assert tab.text.count(date_format(days_ago(6))) == 3
    fill(fill(tab, ROAD, finding="已全部疏通"), CLINIC, verdict="销号")
    assert faults(tab.press()) == ["请填写“继续整改”或“已办结”。", "请填写核实情况，答复群众。"]
    fill(fill(tab, ROAD, verdict="已销号"), CLINIC, finding="已有人值守")
    assert fill(tab, LAMPS, verdict="继续整改", finding="属实", passed_on="东侧还不亮").press().status == 302
    assert states() == {ROAD: "closed", LAMPS: "under_way", CLINIC: "closed"}
    assert list(Dispute.objects.values_list("state", "passed_on")) == [
        ("upheld", ""),
        ("accepted", "东侧还不亮"),
        ("upheld", ""),
    ]


def test_the_last_sign_off_closes_the_list(assessment, item, people, clerk):
    told(assessment)
    handed_in(item, people.insider)
    assert sheet(clerk, "progress", assessment.plan).enter("verdict", "signed_off").press().status == 302
    assert ListClosing.objects.get().assessment == assessment
    reopen_list(assessment=assessment, reason="误点", by=people.insider)
    assert sheet(clerk, "progress", assessment.plan).press().status == 302
    assert ListClosing.objects.filter(reopened_at=None).count() == 1


@pytest.mark.parametrize("name", ["measures", "progress"])
def test_queries_do_not_grow_with_rows(assessment, people, clerk, name):
    plan, counts = assessment.plan, []
    plan.schedule.filter(stage=Stage.RECTIFICATION).update(due_on=days_ago(-5))
    for names in ("甲", "", "乙丙"):
        for subject in names:
            about = told(plan.assessments.create(kind=SubjectKind.NAME, name=subject, order=9))
            Opinion.objects.create(assessment=about, text=ROAD, heard_on=days_ago(0), is_problem=True, state="kept")
            add_item(assessment=about, problem=WATER, by=people.insider)
            handed_in(add_item(assessment=about, problem=LAMPS, by=people.insider), people.insider)
        with CaptureQueriesContext(connection) as queries:
            clerk.get(reverse(f"{name}_sheet", args=[plan.code]))
        counts.append(len(queries))
    assert counts[1] == counts[2]


def test_the_released_wordings_stand_under_the_title_of_their_group(assessment, five, clerk):
    topic = assessment.topics.create(title="出行不便")
    Opinion.objects.filter(text__in=[ROAD, LAMPS]).update(topic=topic, shows_wording=True)
    Opinion.objects.filter(text=EXIT).update(topic=topic, shows_wording=False)
    tab = sheet(clerk, "measures", assessment.plan)
    for shown in (tab, tab.press().reopened()):  # as it was raised, and as an item
        assert shown.root.xpath("//table/tbody[contains(., '出行不便')]//li/text()") == [ROAD, LAMPS]


def test_to_dos_are_written_once_for_all_new_measures(assessment, clerk):
    tab = sheet(clerk, "measures", told(assessment).plan).enter("due_on", str(days_ago(-90)))
    for number, problem in enumerate((ROAD, WATER)):
        for column, typed in {"about": assessment.subject.name, "problem": problem, "measure": "逐月落实"}.items():
            tab.enter(f"new{number}-{column}", typed)
    with CaptureQueriesContext(connection) as queries:
        assert tab.press().status == 302
    sql = [query["sql"] for query in queries]
    last_row = max(place for place, query in enumerate(sql) if query.startswith('INSERT INTO "cases_step"'))
    assert not [query for query in sql[:last_row] if query.startswith('INSERT INTO "core_todo"')]
    assert list(Todo.objects.filter(kind__startswith="rectification.").values_list("kind", flat=True)) == [
        "rectification.carry_out"
    ]


def test_work_that_goes_on_after_its_deadline_leads_to_a_new_one(assessment, five, people, clerk):
    by = people.insider
    road, _clinic = solved(five[ROAD], by), handed_in(listed(five[CLINIC], by), by)
    Item.objects.update(due_on=days_ago(1))
    planned(listed(five[LAMPS], by), by)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=by)
    tab = fill(sheet(clerk, "progress", assessment.plan), ROAD, verdict="继续整改", finding="属实")
    assert fill(fill(tab, CLINIC, verdict="销号"), LAMPS, text="已报修").press().status == 302
    address = reverse("item", args=[road.code])
    page = clerk.get(address).text
    assert f'另定完成时限：<a href="{address}">{road.title}</a></p>' in page
    assert "修改措施</summary>" in page


def test_a_refuted_claim_is_not_the_latest_news_of_its_row(assessment, five, people, clerk):
    by = people.insider
    reopen_item(item=solved(five[LAMPS], by), reason="三盏不亮", by=by)
    return_item(item=handed_in(listed(five[ROAD], by), by), remarks="仍有积水", by=by)
    page = clerk.get(reverse("progress_sheet", args=[assessment.plan.code])).text
    assert [words in page for words in ("恢复整改 · 三盏不亮", "退回 · 仍有积水", "已办好")] == [True, True, False]


def test_an_item_sealed_as_done_tells_the_office_where_a_complaint_goes(assessment, five, people, clerk, signed_in):
    early, why = reverse("item", args=[solved(five[LAMPS], people.insider).code]), "不能恢复整改"
    late = handed_in(listed(five[ROAD], people.insider), people.insider)
    assert why not in clerk.get(early).text
    ListClosing.objects.create(assessment=assessment, turn=1, closed_by=people.insider, closed_at=timezone.now())
    Plan.objects.update(state="finished")
    sign_off_item(item=late, by=people.insider)
    assert why in clerk.get(early).text
    assert why not in clerk.get(reverse("item", args=[late.code])).text + signed_in(people.deputy).get(early).text
    assert "添加联络站" in clerk.get(reverse("stations")).text
    Tab(clerk, reverse("add_station"), "name").enter("name", "镇联络站").enter("address", "镇政府").press()
    Tab(clerk, reverse("hear", args=[Station.objects.get().code]), "text").enter("text", "三盏不亮").press()
    assert Station.objects.get().concerns.get().text == "三盏不亮"


@pytest.mark.parametrize(("reworded", "kept"), [(ROAD, LAMPS), (LAMPS, ROAD)])
def test_two_proposals_given_the_same_words_become_one_item(assessment, five, people, clerk, reworded, kept):
    for problem in ROAD, LAMPS:
        listed(five[problem], people.deputy)
    tab = sheet(clerk, "measures", assessment.plan)
    fill(tab, reworded, problem=kept, measure="催办", due_on=days_ago(-7)).press()
    assert list(Item.objects.filter(problem__in=(ROAD, LAMPS)).values_list("problem", "measure")) == [(kept, "催办")]
    assert account_of(assessment).counts.merged == 1


@pytest.mark.parametrize("on_sheet", [True, False])
@pytest.mark.parametrize("own", ["", "换灯"])
def test_a_proposal_that_is_merged_brings_its_measure_along(assessment, five, people, clerk, on_sheet, own):
    part, whole = planned(listed(five[ROAD], people.deputy), people.deputy), listed(five[LAMPS], people.insider)
    if own:
        Item.objects.filter(pk=planned(whole, people.deputy).pk).update(measure=own)
    if on_sheet:
        fill(sheet(clerk, "measures", assessment.plan), ROAD, problem=LAMPS).press()
    else:
        decide_problem(assessment=assessment, raised=part, problem=ROAD, part_of=whole, by=people.insider)
    whole.refresh_from_db()
    assert (whole.measure, whole.due_on) == ("换灯；联系办理" if own else "联系办理", days_ago(-20))


def test_a_listed_item_is_merged_from_its_own_page_with_its_measure(five, people, clerk):
    part, whole = planned(listed(five[ROAD], people.insider), people.deputy), listed(five[LAMPS], people.insider)
    decide_problem(assessment=part.assessment, raised=five[EXIT], problem=EXIT, part_of=part, by=people.insider)
    Tab(clerk, reverse("item", args=[part.code]), "part_of").enter("part_of", whole.code).press()
    assert {decision.problem for decision in whole.parts.all()} == {ROAD, EXIT}
    assert list(Item.objects.values_list("problem", "measure")) == [(LAMPS, "联系办理")]


def test_a_merge_makes_no_later_plan_and_puts_no_deadline_off(assessment, five, people):
    then = recording(people.insider, on=days_ago(3))
    whole, part = (planned(listed(five[text], then), then, days) for text, days in ((LAMPS, 40), (ROAD, 5)))
    decide_problem(
        assessment=assessment, raised=part, problem=ROAD, part_of=whole, even_if_listed=True, by=people.insider
    )
    assert Item.objects.get().due_on == days_ago(-5)
    assert {timezone.localdate(step.at) for step in whole.steps.filter(action="rectification.plan_item")} == {
        days_ago(3)
    }


def test_no_merge_is_offered_once_the_list_was_printed(assessment, five, people, clerk):
    item, other = (listed(five[text], people.insider) for text in (ROAD, LAMPS))
    left_open = Tab(clerk, reverse("item", args=[item.code]), "part_of").enter("part_of", other.code)
    assert (
        clerk.get(reverse("paper", args=[assessment.plan.code, f"rectify_notice-{assessment.code}"])).status_code == 200
    )
    page = clerk.get(reverse("item", args=[item.code])).text
    assert ('name="part_of"' in page, "文书已印出" in page) == (False, True)
    assert clerk.get(left_open.press().response.url).text.count("文书已印出") == 2
    assert Item.objects.count() == 2


def test_a_mark_only_highlights_a_problem_and_its_row_comes_unticked(assessment, five, clerk):
    Opinion.objects.filter(text=CLINIC).update(text="河边井盖破了")  # the tagger takes 井盖 for a name
    tab = sheet(clerk, "measures", assessment.plan)
    (cell,) = tab.form.xpath(".//textarea[contains(., '河边井盖破了')]/@name")
    row = cell.removesuffix("problem")
    assert (tab[f"{row}listed"], tab.form.xpath(".//mark/text()")) == ([], ["井盖"])
    assert tab.enter(f"{row}listed", "on").press().status == 302
    assert Item.objects.filter(problem="河边井盖破了").exists()
