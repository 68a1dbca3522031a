"""Words that the office did not type follow their source, and leave with it."""

from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.core.models import Notice, Todo
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.opinion.actions.arranging import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.settling import refer_opinion, reword_opinion, set_aside_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.items import suggest_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.rectification.actions.mistakes import correct_item
from evaluation.cycle.rectification.errors import Undecided
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.papers.items import reasons_given
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.papers.results import feedback_letter
from tests.evaluation.cycle.rectification.deciding import fill, sheet_about
from tests.evaluation.cycle.rectification.five import CODES, LAMPS, ROAD, WATER, listed, raise_five, solved
from tests.evaluation.cycle.result.raised.town import row_of, withhold_comment
from tests.factories import make_result
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow
SIGNED = "我是孙建平13700002009，他从不接电话"


@pytest.fixture
def five(assessment):
    make_result(assessment, ("优秀", 20), state="fed_back", notified_at=timezone.now())
    return raise_five(assessment)


def text_of(facts):
    return "".join(lines_of(render(facts)))


def outside(assessment, people):
    """The deputy's pages and search, the letter and the report upward."""
    deputy = sign_in(people.deputy)
    pages = [reverse(name, args=[assessment.code]) for name in ("list_of_items", "result")]
    pages += [reverse("list_items"), *(reverse("item", args=[item.code]) for item in Item.objects.all())]
    papers = text_of(presidium_report(assessment.plan)) + text_of(feedback_letter(Result.objects.get()))
    return papers + "".join(deputy.get(page).text for page in pages)


def declined(opinion, by, words=""):
    about = opinion.assessment
    return decide_problem(
        assessment=about, raised=opinion, problem=words or opinion.text, reason="已转", shares_reason=True, by=by
    )


def praised(opinion, by):
    arrange_opinions(assessment=opinion.assessment, placings=[Placing([opinion.pk], Nature.PRAISE)], by=by)


def test_a_problem_has_one_wording_wherever_it_is_changed(assessment, five, people):
    by = people.insider
    declined(five[WATER], by)
    listed(five[ROAD], by)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=by)
    add_item(assessment=assessment, problem="广场照明失修", raised=five[LAMPS], by=by)
    assert Opinion.objects.get(pk=five[LAMPS].pk).text == "广场照明失修"
    for old, new in ((WATER, "水压不足"), (ROAD, "道路积水"), (LAMPS, "灯不亮")):
        reword_opinion(opinion=five[old], text=new, by=by)
    shown = outside(assessment, people) + str(list(Notice.objects.values_list("facts")))
    assert [words for words in (WATER, ROAD, LAMPS, "广场照明失修") if words in shown] == []
    assert "水压不足" in shown
    assert list(Item.objects.values_list("title", flat=True)) == ["道路积水", "灯不亮"]


@pytest.mark.parametrize(
    "withdraw",
    [
        praised,
        lambda opinion, by: set_aside_opinion(opinion=opinion, reason="重复", by=by),
        lambda opinion, by: refer_opinion(opinion=opinion, body="纪委", by=by),
    ],
)
def test_what_is_withdrawn_leaves_and_its_item_comes_before_the_office(assessment, five, people, withdraw):
    by = people.insider
    declined(five[WATER], by)
    item = listed(five[ROAD], by)
    withdraw(five[WATER], by)
    withdraw(five[ROAD], by)
    as_praise = feedback_letter(Result.objects.get()).praise
    assert sorted(as_praise) == (sorted([WATER, ROAD]) if withdraw is praised else [])
    shown = outside(assessment, people)
    assert [shown.count(words) - as_praise.count(words) for words in (WATER, ROAD)] == [0, 0]
    assert account_of(assessment).counts.not_taken_up == 0
    asked, correct = Todo.objects.filter(kind="rectification.word_items"), reverse("correct_item", args=[item.code])
    assert asked.exists()
    assert correct in sign_in(by).get(reverse("list_of_items", args=[assessment.code])).text
    assert ROAD in sign_in(by).get(correct).text
    with pytest.raises(Undecided, match="4"):
        close_list(assessment=assessment, by=by)
    item.refresh_from_db()
    correct_item(item=item, problem="道路排水不畅", lock_version=item.lock_version, by=by)
    assert not asked.exists()


def test_a_decision_returns_with_its_source(assessment, five, people):
    declined(five[WATER], people.insider)
    praised(five[WATER], people.insider)
    arrange_opinions(assessment=assessment, placings=[Placing([five[WATER].pk], Nature.PROBLEM)], by=people.insider)
    assert [row.problem for row in account_of(assessment).not_taken_up] == [WATER]


def test_the_draft_of_a_suggestion_follows_too(five, people):
    draft = suggest_item(item=listed(five[ROAD], people.insider), title=ROAD, proposal="修", by=people.deputy)
    reword_opinion(opinion=five[ROAD], text="道路积水", by=people.insider)
    draft.refresh_from_db()
    assert (draft.title, draft.situation) == ("道路积水", "道路积水")


def test_a_ballot_comment_is_worded_and_withheld_again(assessment, five, people):
    by = people.insider
    written = assessment.voter_remarks.create(text=SIGNED, state="quarantined")
    tab = Tab(sign_in(by), reverse("opinion_sheet", args=[assessment.plan.code]), "page_token")
    row = row_of(written)
    tab.enter(f"{row}-text", "他从不接电话").enter(f"{row}-nature", "一般").enter(f"{row}-passes", "on").press()
    assert "他从不接电话" in outside(assessment, people)
    assert "我是" not in outside(assessment, people)
    tab = tab.reopened()
    tab.enter(f"{row}-text", "打13700002009总没人接").enter(f"{row}-nature", "履职问题")
    assert tab.press().status == 302
    written.refresh_from_db()
    assert (written.text, written.original) == ("打×××总没人接", SIGNED)
    assert [words for words in ("孙建平", "13700002009") if words in outside(assessment, people)] == []
    decide_problem(assessment=assessment, raised=written, problem=written.text, part_of=listed(five[ROAD], by), by=by)
    withhold_comment(written, by)
    assert "没人接" not in outside(assessment, people)
    assert account_of(assessment).counts.merged == 0


def test_the_office_is_asked_for_words_without_a_mask(assessment, five, people):
    for end in ({"reason": "已转"}, {"listed": "on"}):
        page = fill(sheet_about(assessment, people.insider), WATER, problem="×××说水浑", **end).press()
        assert "请用工作机构自己的话" in page.text
    assert (Item.objects.count(), Decision.objects.count()) == (0, 0)
    declined(five[WATER], people.insider)
    reword_opinion(opinion=five[WATER], text="×××说水浑", by=people.insider)
    assert (account_of(assessment).counts.not_taken_up, account_of(assessment).counts.undecided) == (0, 5)


def test_the_letter_uses_the_offices_wording(assessment, five, people):
    written = assessment.voter_remarks.create(text="总找不到人", state="passed_on", is_problem=True)
    item = add_item(assessment=assessment, problem="联系选民不够", raised=written, by=people.insider)
    declined(five[WATER], people.insider, "供水压力不足")
    decide_problem(assessment=assessment, raised=five[ROAD], problem=ROAD, part_of=item, by=people.insider)
    letter = text_of(feedback_letter(Result.objects.get()))
    counts = [letter.count(words) for words in ("联系选民不够", "供水压力不足", LAMPS, "总找不到人", WATER, ROAD)]
    assert counts == [1, 1, 1, 0, 0, 1]


def test_an_upgrade_finds_the_words_that_were_copied(assessment, five, people):
    written = assessment.voter_remarks.create(text=SIGNED, state="passed_on", is_problem=True)
    Item.objects.create(assessment=assessment, source="remark", written=written, problem=SIGNED)
    Item.objects.create(assessment=assessment, source="opinion", opinion=five[ROAD], problem=ROAD)
    Item.objects.create(assessment=assessment, source="opinion", opinion=five[LAMPS], problem="照明失修")
    import_module("evaluation.cycle.result.migrations.0006_remark_wording").mask_numbers(apps, None)
    import_module("evaluation.cycle.rectification.migrations.0007_earlier_wordings").find_borrowed(apps, None)
    assert VoterRemark.objects.get().original == SIGNED
    assert "13700002009" not in outside(assessment, people)
    assert [item.is_borrowed for item in Item.objects.all()] == [True, True, False]
    reword_opinion(opinion=Opinion.objects.get(text=ROAD), text="道路积水", by=people.insider)
    assert ROAD not in outside(assessment, people)


def test_one_voters_word_is_not_given_to_the_deputy_as_that_of_all(five, people):
    item = solved(five[ROAD], people.insider)
    confirm_resolved(code=CODES[ROAD], resolved=True, by=people.insider)
    assert "一位反映问题的选民表示" in sign_in(people.deputy).get(reverse("item", args=[item.code])).text


def test_a_paper_says_so_where_it_gives_only_some_of_the_reasons(assessment, five, people):
    declined(five[WATER], people.insider)
    assert reasons_given([account_of(assessment)]).startswith("未列入整改的问题")
    decide_problem(assessment=assessment, raised=five[ROAD], problem=ROAD, reason="不属实", by=people.insider)
    assert reasons_given([account_of(assessment)]).startswith("部分未列入整改的问题")


@pytest.mark.parametrize("order", [1, -1])
def test_two_problems_in_the_same_words_are_one_item_and_each_voter_keeps_their_own(assessment, five, people, order):
    opinions = list(Opinion.objects.filter(text__in=[LAMPS, ROAD]))
    for opinion in opinions[::order]:
        add_item(assessment=assessment, problem=LAMPS, raised=opinion, by=people.insider)
    assert (Item.objects.get().problem, len(account_of(assessment).undecided)) == (LAMPS, 3)
    assert {Opinion.objects.get(pk=opinion.pk).text for opinion in opinions} == {LAMPS, ROAD}
