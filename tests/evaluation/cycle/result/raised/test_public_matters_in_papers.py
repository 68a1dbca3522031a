"""Letters, summaries and the report upward tell public matters from a deputy's own problems."""

import pytest
from django.urls import reverse

from documents.papers import render
from documents.statements.count import day_words
from evaluation.cycle.archive.filing.substance import what_was_said
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.papers.items import rectify_ledger
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.letters import letters_of
from evaluation.cycle.result.models import Handover, Result, VoterRemark
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.papers.results import comment_summary
from evaluation.cycle.result.telling.actions import hand_over_letter
from tests.evaluation.cycle.result.raised.public import VILLAGE, done, matter, said
from tests.evaluation.cycle.result.raised.town import TANG, Town
from tests.evaluation.cycle.result.sheets import days_ago
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


@pytest.fixture
def town(people, signed_in):
    return Town(people, signed_in, ballot_remarks=True, sign_off=False)


def text_of(paper):
    return "\n".join(lines_of(render(paper)))


def comment(town, text, **kind):
    VoterRemark.objects.create(assessment=town.tang, text=text, state="passed_on", **kind)


def hand_over(town):
    hand_over_letter(result=Result.objects.get(assessment=town.tang), day=days_ago(5), by=town.by)


def test_a_letter_gives_public_matters_apart_and_asks_measures_for_the_rest(town):
    said(town, "到选区走访较少", "problem", town.tang)
    water = said(town, "自来水发黄。", "public", town.other, town.tang)
    matter(town, water, said(town, "水压低", "public"), own_wording=f"{VILLAGE}供水不好")
    town.meets()
    comment(town, "路灯不亮", is_public=True)
    letter = town.letter()
    assert (
        "二、选民对您履职的意见\n到选区走访较少。\n三、选民向您反映的公共事项\n"
        "1.自来水发黄（已交镇人民政府办理）；\n2.路灯不亮。\n以上公共事项，请予关注。\n请您对照第二项意见，"
    ) in letter
    assert [words for words in (VILLAGE, "水压低", "其他意见") if words in letter] == []


def test_a_deputy_with_public_matters_alone_is_asked_for_no_measure(town):
    matter(town, said(town, "自来水发黄", "public", town.tang), unit="", state="worded")
    town.meets()
    assert "二、选民向您反映的公共事项\n自来水发黄。\n以上公共事项，请予关注。" in town.letter()
    assert (town.facts().request, town.facts().other_comments) == ("", "")
    assert account_of(town.tang).counts.raised == 0
    assert "自来水" not in text_of(rectify_ledger(town.plan))


def test_handing_a_matter_over_leaves_a_given_letter_as_it_is(town):
    water = said(town, "自来水发黄", "public", town.tang)
    town.meets()
    printed = text_of(town.facts().without_progress())
    row = matter(town, water)
    assert text_of(town.facts().without_progress()) == printed
    row.delete()
    hand_over(town)
    given, compared = town.letter(), text_of(town.facts().without_progress())
    matter(town, water)
    assert (town.letter(), text_of(town.facts().without_progress())) == (given, compared)
    assert len(letters_of(Result.objects.get(assessment=town.tang))) == 1


def test_a_letter_that_was_kept_without_public_matters_still_opens(town):
    said(town, "到选区走访较少", "problem", town.tang)
    hand_over(town.meets())
    given, kept = town.letter(), Handover.objects.get().facts
    Handover.objects.update(facts={name: kept[name] for name in kept.keys() - {"public", "handed_to"}})
    assert town.letter() == given


def test_the_summaries_and_the_results_page_name_the_kinds(town):
    kinds = {"problem": "履职问题", "public": "公共事项", "other": "一般意见", "praise": "表扬"}
    for nature in kinds:
        said(town, f"关于{nature}的话", nature, town.tang)
    town.meets()
    comment(town, "路灯不亮", is_public=True)
    comment(town, "走访少", is_problem=True)
    summary = text_of(opinion_summary(town.tang))
    assert all(f"关于{nature}的话 | 1 | 走访1 | {kind}" in summary for nature, kind in kinds.items())
    comments = text_of(comment_summary(town.plan.meetings.get()))
    assert ("路灯不亮 | 测评票 | 公共事项" in comments, "走访少 | 测评票 | 履职问题" in comments) == (True, True)
    page = town.signed_in(town.by).get(reverse("result", args=[town.tang.code])).text
    assert ('<li>路灯不亮 <span class="state">' in page, "<li>走访少</li>" in page) == (True, True)


def test_a_deputys_own_page_marks_public_matters_and_names_no_village(town):
    said(town, "自来水发黄", "public", town.tang)
    said(town, "走访少", "problem", town.tang)
    page = town.signed_in(town.people.deputy).get(reverse("my_opinions")).text
    assert '自来水发黄 <span class="state">公共事项</span>' in page
    assert ("走访少" in page, page.count("公共事项"), VILLAGE in page) == (True, 1, False)


def test_an_opinion_about_nobody_can_be_ticked_as_a_main_opinion(town):
    said(town, "路灯不亮", "public")
    assert [row.words for row in what_was_said([town.tang.pk], [town.plan.pk])] == ["路灯不亮"]


def a_year_of_both_kinds(town):
    said(town, "热心", "praise", town.tang)
    absent = said(town, "一年没见过他", "problem", town.tang, label="联系选民不够")
    said(town, "收了红包", "problem", town.other, label="廉洁自律", state="referred", state_reason="县纪委")
    water = [
        said(town, "水发黄", "public", town.tang, town.other, label="饮水"),
        said(town, "水压低", "public", label="饮水"),
    ]
    done(town, *water)
    matter(town, said(town, "路灯不亮", "public", label="道路和照明"))
    said(town, "野猪拱地", "public", town.other, label="野猪损毁庄稼")
    town.meets()
    item = add_item(assessment=town.tang, problem=absent.text, raised=absent, by=town.by)
    plan_item(item=item, measure="每月走访", responsible=TANG, due_on=None, lock_version=0, by=town.by)


def test_the_report_upward_gives_both_kinds_by_topic_and_follows_the_matters(town):
    a_year_of_both_kinds(town)
    facts = presidium_report(town.plan)
    report, day = text_of(facts), day_words(days_ago(4)).removeprefix(f"{town.plan.year}年")
    public = (
        "反映公共事项的意见4条，主要涉及饮水（2条）、野猪损毁庄稼（1条）、道路和照明（1条）。"
        f"已归纳为2件，于{day}交镇人民政府办理，已答复1件，已办结1件（见附件3）。另有1条意见尚待交办。"
    )
    assert (
        "、选民意见和办理情况\n共收到选民意见7条，其中肯定性意见1条。\n"
        "（一）对代表履职的意见2条，主要是联系选民不够（1条）。"
        "共梳理问题2项，其中1项转交有关机关处理，其余1项已制定整改措施"
    ) in report
    assert (f"\n（二）{public}\n" in report, facts.public_account) == (True, public)
    assert [words for words in ("红包", "廉洁", "纪委", VILLAGE) if words in report] == []
    assert ("收集选民意见7条。" in report, report.count("转交有关机关")) == (True, 1)
    assert [row.problems for row in facts.results] == [1, 0]


def test_the_report_names_each_unit_and_stays_valid_when_a_matter_moves_on(town):
    matter(town, said(town, "水发黄", "public"), unit="县水利局")
    matter(town, said(town, "路灯不亮", "public"))
    waiting = matter(town, said(town, "野猪拱地", "public"), unit="")
    before = presidium_report(town.meets().plan)
    assert "已归纳为3件，其中2件于" in before.public_account
    assert "交县水利局（1件）、镇人民政府（1件）办理（见附件2）。" in before.public_account
    assert not before.none_raised
    waiting.state, waiting.unit, waiting.handed_on = "handed_over", "县林业局", days_ago(1)
    waiting.save()
    after = presidium_report(town.plan)
    assert "已归纳为3件，交县水利局（1件）" in after.public_account
    assert text_of(after.without_progress()) == text_of(before.without_progress())


def test_a_topic_that_was_raised_once_is_not_called_a_main_one_beside_others(town):
    for text, topic in (("水发黄", "饮水"), ("水压低", "饮水"), ("太吵", "噪声"), ("没人管", "")):
        said(town, text, "public", label=topic)
    assert "4条，主要涉及饮水（2条）。" in presidium_report(town.meets().plan).public_account
