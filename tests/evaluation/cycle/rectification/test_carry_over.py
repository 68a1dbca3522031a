"""What a year leaves open goes on to the next."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import User
from evaluation.cycle.archive.actions.storing import store_paper
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.steps import done_on, write_steps
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items, close_list
from evaluation.cycle.rectification.catalogue import rectification
from evaluation.cycle.rectification.errors import (
    StillOpen,
)
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.overview import by_year, chart_of
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.rectification.queries import (
    left_from_last_year,
    unresolved,
)
from evaluation.cycle.rectification.states import ItemState
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.appraisal.presenters.term_years import years_of
from evaluation.outcomes.figures.county.own_year import own_year
from tests.evaluation.cycle.rectification.test_rectification_actions import handed_in, planned
from tests.evaluation.cycle.rectification.test_wording_in_papers import text_of
from tests.factories import make_assessment, make_plan
from tests.people import People, sign_in
from workflows.deployment import deploy_some
from workflows.overview.stage_progress import progress_of


@pytest.mark.slow
def test_what_is_open_goes_to_the_top_of_next_year(item: Item, people: People) -> None:
    item = planned(item, people)
    with pytest.raises(StillOpen) as refused:
        close_list(assessment=item.assessment, by=people.colleague)
    assert refused.value.facts == {"count": 1}
    close_list(assessment=item.assessment, leave_open=True, by=people.colleague)
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    (new,) = carry_over_items(assessments=[following], by=people.insider)
    assert (new.came_from, new.problem, new.state) == (item, "走访选民偏少", ItemState.UNDER_WAY)
    assert (new.measure, new.due_on) == (item.measure, item.due_on)
    assert left_from_last_year(following).get() == new
    assert not unresolved(item.assessment).exists()


@pytest.mark.slow
def test_a_carried_item_is_not_told_as_the_new_years_own(item: Item, people: People) -> None:
    planned(item, people)
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    carry_over_items(assessments=[following], by=people.insider)
    assert "对往年遗留的1项整改事项" in text_of(rectify_plan(following))
    upward = presidium_report(following.plan)
    assert (upward.planned, upward.brought) == (0, 1)
    title = chart_of(by_year(people.insider), "")["title"]
    assert ("提出问题1项" in title, "转入的1项" in title) == (True, True)
    add_item(assessment=following, problem="路灯不亮", by=people.insider)
    report = text_of(rectify_report(following))
    assert "2027年述职评议确定和往年遗留的2项整改事项" in report
    assert ("走访选民偏少〔往年遗留〕" in report, report.count("〔往年遗留〕")) == (True, 1)


@pytest.mark.slow
@time_machine.travel(datetime(2028, 6, 1, tzinfo=UTC))
def test_a_carried_problem_stays_of_the_year_in_which_it_was_raised(item: Item, people: People) -> None:
    planned(item, people)
    for year in (2027, 2028):
        following = make_assessment(make_plan(people.town, year=year), people.deputy_mandate)
        carry_over_items(assessments=[following], by=people.insider)
    add_item(assessment=following, problem="路灯不亮", by=people.insider)
    assert [own_year(people.town, year).figures.problems_raised for year in (2026, 2027, 2028)] == [1, 0, 1]
    told = years_of([people.deputy_mandate], people.insider).told[people.deputy_mandate.pk][2028]
    assert [(year, words) for year, words, _code in told.problems] == [(2026, "走访选民偏少"), (2028, "路灯不亮")]
    following.items.update(state=ItemState.CLOSED)
    assert [own_year(people.town, year).figures.problems_solved for year in (2026, 2027, 2028)] == [1, 0, 1]
    User.objects.update(password_changed_at=timezone.now())
    pages = [sign_in(people.insider).get(reverse("own_return"), {"year": year}).text for year in (2026, 2028)]
    assert ["含转入以后年度后办结的1项" in page for page in pages] == [True, False]


@pytest.mark.slow
def test_rectification_was_last_worked_on_when_its_last_item_was_settled(item: Item, people: People) -> None:
    planned(item, people)
    write_steps(item.assessment.plan)
    with time_machine.travel(timezone.now() + timedelta(9)):
        following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
        carry_over_items(assessments=[following], by=people.insider)
        steps = item.assessment.plan.steps.filter(stage="rectification").annotate(day=done_on())
        assert {step.day for step in steps} == {timezone.localdate()}


def test_an_item_is_not_carried_to_another_deputy(item: Item, people: People) -> None:
    other = make_assessment(make_plan(people.town, year=2027), people.other_mandate)
    assert carry_over_items(assessments=[other], by=people.insider) == []
    assert Item.objects.get().state == ItemState.OPEN


@pytest.mark.slow
@pytest.mark.parametrize(("left_open", "comes_along"), [(True, True), (False, False)])
def test_what_nobody_signed_off_comes_along_once_its_list_is_closed(
    item: Item, people: People, *, left_open: bool, comes_along: bool
) -> None:
    """Until then the leader of that year is still asked to sign it off."""
    item = handed_in(item, people)
    if left_open:
        close_list(assessment=item.assessment, leave_open=True, by=people.colleague)
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    deploy_some([following], people.insider)
    assert [new.came_from for new in left_from_last_year(following)] == ([item] if comes_along else [])
    item.refresh_from_db()
    assert (item.state == ItemState.CARRIED_OVER) is comes_along


@pytest.mark.slow
@pytest.mark.parametrize("work", [planned, handed_in])
def test_carrying_over_changes_the_ledger_and_not_what_the_deputy_reported(item, people, work):
    about = work(item, people).assessment
    close_list(assessment=about, leave_open=True, by=people.colleague)
    reported = text_of(rectify_report(about))
    with time_machine.travel(timezone.now() + timedelta(9)):
        following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
        carry_over_items(assessments=[following], by=people.insider)
        ledger = rectify_ledger(about.plan)
        assert (ledger.made_on, ledger.items[0].state) == (timezone.localdate(), "转入下一年")
        assert text_of(rectify_report(about)) == reported


@pytest.mark.slow
def test_a_carried_item_gets_no_notice_before_the_year_lists_its_own(item, people):
    planned(item, people)
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    carry_over_items(assessments=[following], by=people.insider)
    assert "rectify_notice" not in [offer.kind for offer in rectification(following)]
    write_steps(following.plan)
    year = sign_in(people.insider).get(reverse("year_of", args=[following.plan.code])).text
    assert ("/ledger/" in year, "/rectify_notice/" in year) == (True, False)
    with time_machine.travel(timezone.now() + timedelta(9)):
        add_item(assessment=following, problem="路灯不亮", by=people.insider)
        notice = rectify_notice(following)
        assert (notice.made_on, len(notice.items)) == (timezone.localdate(), 2)


@pytest.mark.slow
def test_a_year_whose_items_were_carried_over_does_not_call_them_done(item, people):
    plan = planned(item, people).assessment.plan
    write_steps(plan)
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    carry_over_items(assessments=[following], by=people.insider)
    plan.state = "finished"
    assert progress_of(plan, people.insider)["rectification"].note == "未办结事项已转入以后年度"


@pytest.mark.slow
def test_a_notice_that_was_filed_for_carried_items_stays_a_paper_of_its_year(item, people):
    planned(item, people)
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    carry_over_items(assessments=[following], by=people.insider)
    filed = {"plan": following.plan, "assessment": following, "kind": "rectify_notice"}
    store_paper(data=b"signed", file_name="整改通知.pdf", by=people.insider, **filed)
    assert "rectify_notice" in [offer.kind for offer in rectification(following)]
    assert len(rectify_notice(following).items) == 1


@pytest.mark.slow
def test_a_carried_item_says_what_became_of_it(item, people):
    planned(item, people)
    for year in (2027, 2028):
        following = make_assessment(make_plan(people.town, year=year), people.deputy_mandate)
        (latest,) = carry_over_items(assessments=[following], by=people.insider)
    Item.objects.filter(pk=latest.pk).update(state=ItemState.CLOSED)
    page = sign_in(people.insider).get(reverse("item", args=[item.code])).text
    assert f'href="{reverse("item", args=[latest.code])}">2028年度清单：已办结' in page


@pytest.mark.slow
def test_lists_tell_that_a_carried_item_is_from_an_earlier_year(item, people):
    following = make_assessment(make_plan(people.town, year=2027), people.deputy_mandate)
    carry_over_items(assessments=[following], by=people.insider)
    heading, (row,) = TermChange(people.insider).sheet()
    assert row[heading.index("年度")] == item.assessment.plan.year
    assert "2027 · 上年遗留" in sign_in(people.insider).get(reverse("list_items")).text
