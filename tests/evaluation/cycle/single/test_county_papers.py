"""Guests, examples, main opinions and the leader's demands are given once, and reach every paper that wants them."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.archive.actions.wording import type_sections
from evaluation.cycle.meeting.actions.prepare import cancel_meeting
from evaluation.cycle.meeting.models import Remark, Speech
from evaluation.cycle.opinion.models import Opinion
from evaluation.work.duty.models import Month, Record
from tests.evaluation.cycle.single.county_story import DEMANDS, GUESTS, HEARD, PROBLEM, make_county
from tests.evaluation.cycle.single.typed import confirming, day, words_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
NAMED = "市人大常委会副主任陆文彬、县委副书记夏清和、各乡镇人大主席"
EXAMPLE = "陈立新代表在述职报告中说：“我推动建成城南农贸市场。”"


@pytest.fixture
def county(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return make_county(invited="市人大常委会领导、部分国、省、市、县代表、乡镇人大主席")


def ticks_all(county):
    county.marks("陈立新", "example", "我推动建成城南农贸市场。").marks("陈立新", "shortcoming", "走访群众不够经常")
    opinion = county.key_of_opinion("upward", PROBLEM)
    return county.writes("upward", ticked=[opinion], **{"demands-1": DEMANDS})


def record(county, name, kind, year, **facts):
    on = min(date(year, 1, 20), day(0))
    month, _new = Month.objects.get_or_create(congress=county.plan.congress, first_day=on.replace(day=1))
    mandate = county.plan.assessments.get(mandate__deputy__name=name).mandate
    Record.objects.create(
        mandate=mandate, congress=month.congress, month=month, kind=kind, day=on, **{"state": "verified"} | facts
    )


def test_the_schemes_guests_are_proposed_and_reach_the_papers_for_the_hall(county):
    proposed = county.clerk.get(county.form_address).context["form"]["invited"].value()
    assert proposed.splitlines() == ["市人大常委会领导", "部分国、省、市、县代表", "乡镇人大主席"]
    county.sets_up_meeting(invited=GUESTS)
    assert f"列席人员：{NAMED}。" in county.text("meeting_notice")
    assert f"列席今天会议的还有{NAMED}，" in county.text("host_script")
    lines = [line for line in county.text("sign_in_sheet").splitlines() if line[:1].isdecimal() and "|" in line]
    assert ("沈怀远" in lines[0], "陆文彬" in lines[-5], "|  | 各乡镇人大主席" in lines[-1]) == (True, True, True)
    assert [name in county.text("name_cards") for name in ("陆文彬", "乡镇人大主席")] == [True, False]
    page = county.clerk.get(reverse("single_meeting", args=[county.meeting.code])).text
    kinds = ("name_cards", "invitation", "comment_outline", "report_collection")
    assert [kind for kind in kinds if f"/{county.key(kind)}/" not in page] == []


def test_a_guest_who_is_struck_off_the_form_leaves_the_list(county):
    address = reverse("revise_meeting", args=[county.sets_up_meeting().meeting.code])
    shown = county.clerk.get(address).context["form"].initial
    typed = shown["invited"].replace("市人大常委会领导", "陆文彬：市人大常委会副主任")
    confirming(county.clerk, address, {name: value or "" for name, value in shown.items()} | {"invited": typed})
    assert "列席人员：市人大常委会副主任陆文彬、部分国、省、市、县代表、乡镇人大主席。" in county.text("meeting_notice")


def test_later_papers_name_only_the_guests_who_came(county):
    away = county.sets_up_meeting(invited=GUESTS).meeting.attendees.get(name="夏清和")
    county.votes(guests_away=[away.pk])
    for kind in ("meeting_summary", "meeting_record", "news_brief", "upward"):
        assert ("市人大常委会副主任陆文彬、各乡镇人大主席" in county.text(kind), "夏清和" in county.text(kind)) == (
            True,
            False,
        )
    address = reverse("correct_tally", args=[county.meeting.code])
    confirming(county.clerk, address, county.tally(corrects=county.meeting.tallies.get().pk))
    assert (NAMED in county.text("meeting_summary"), county.meeting.tallies.count()) == (True, 1)


def test_the_papers_for_the_hall_ask_nothing_that_the_scheme_does_not(county):
    county.sets_up_meeting(commenting_leader="县委书记 卫长青")
    script = county.text("host_script")
    assert ("下面，请县委书记卫长青同志点评。" in script, "代为填写" in script, "领导讲话" in script) == (
        True,
        False,
        False,
    )
    assert "县委书记卫长青 |  | 点评领导" in county.text("sign_in_sheet")
    assert "云岭县人大常委会各组成人员" in county.text("issuing")
    notices = county.text("mobilisation") + county.text("meeting_notice")
    assert [words for words in ("应当", "不得", "延期", "审核", "请假") if words in notices] == []


def test_nothing_is_printed_until_it_is_ticked_and_then_everywhere(county):
    county.sets_up_meeting(invited=GUESTS).votes()
    kinds = ("upward", "meeting_summary", "news_brief", "comment_outline")
    assert [kind for kind in kinds for words in (PROBLEM, "农贸市场") if words in county.text(kind)] == []
    assert "主要问题" not in county.text("upward")
    ticks_all(county)
    report, summary, brief, outline = map(county.text, kinds)
    opinion, demands = f"提出的主要意见是：{PROBLEM}。", f"云岭县人大常委会副主任顾长河作点评，要求：{DEMANDS}"
    assert [words in text for text in (report, summary, brief) for words in (opinion, demands)] == [True] * 6
    assert (EXAMPLE in report, EXAMPLE in brief, demands in county.text("meeting_record")) == (True, True, True)
    assert "陈立新 | 云岭县青山公司经理 | “我推动建成城南农贸市场。” | “走访群众不够经常”。 | 25" in outline
    assert (PROBLEM in outline, DEMANDS in outline) == (True, True)
    headings = [line for line in report.splitlines() if line[1:2] == "、"]
    assert headings == ["一、基本情况", "二、代表履职情况", "三、评议和测评情况", "四、结果运用"]
    assert "其中公务员2名、企业负责人4名、事业单位负责人2名、农民1名、专业技术人员3名。" in report
    assert "5名代表获全票满意。" in report
    assert "测评结果作为年度考核和评选优秀代表的重要依据。" in report


def test_an_edited_box_is_printed_as_typed_and_a_later_mark_joins_it(county):
    box = f"example-{county.code_of('陈立新')}"
    county.sets_up_meeting().votes().marks("陈立新", "example", "我推动建成城南农贸市场。")
    assert county.clerk.get(county.page("upward")).context["form"][box].value() == EXAMPLE
    county.writes("upward", **{box: "陈立新代表建成了市场。"})
    assert ("陈立新代表建成了市场。" in county.text("upward"), "农贸" in county.text("upward")) == (True, False)
    county.marks("陈立新", "example", "我推动建成城南农贸市场。").writes("upward")
    assert f"陈立新代表建成了市场。{EXAMPLE}" in county.text("upward")


def test_a_ticked_opinion_follows_its_wording_and_goes_when_it_is_set_aside(county):
    ticks_all(county.sets_up_meeting().votes())
    Remark.objects.filter(text=PROBLEM).update(wording="联系群众不够")
    assert "主要意见是：联系群众不够。" in county.text("meeting_summary")
    Remark.objects.filter(text=PROBLEM).update(state="set_aside")
    assert "主要意见" not in county.text("meeting_summary")


def test_saving_the_page_again_changes_nothing_and_unticking_takes_it_back(county):
    ticks_all(county.sets_up_meeting().votes())
    before = county.text("upward")
    county.writes("meeting_summary").writes("news_brief").writes("comment_outline")
    assert (county.text("upward"), county.plan.typed_sections.exclude(key__startswith="substance").count()) == (
        before,
        0,
    )
    county.writes("news_brief", ticked=[], **{"demands-1": "", f"example-{county.code_of('陈立新')}": ""})
    assert [words for words in (PROBLEM, DEMANDS, EXAMPLE) if words in county.text("upward")] == []
    assert not Speech.objects.exists()


def test_next_steps_are_typed_once_and_a_text_of_one_paper_is_kept(county):
    county.sets_up_meeting().votes()
    type_sections(plan=county.plan, key=county.key("meeting_summary"), texts={"demands": "早先写的。"}, by=county.by)
    county.writes("meeting_summary", years_steps="组织代表集中培训。", **{"demands-1": DEMANDS})
    assert (
        "组织代表集中培训。" in county.text("upward"),
        "下一步，组织代表集中培训。" in county.text("news_brief"),
    ) == (True, True)
    assert "早先写的。" in county.text("meeting_summary")
    shows_box = [
        'name="demands"' in county.clerk.get(county.page(kind)).text for kind in ("meeting_summary", "news_brief")
    ]
    assert shows_box == [True, False]


def test_a_poorly_rated_deputys_example_stays_out_of_the_brief(county):
    county.sets_up_meeting().votes().writes("upward", **{f"example-{county.code_of('孙建平')}": "修通了村道"})
    county.plan.parameters["poor_votes"] = {"value": {"op": ">", "share": "1/3", "base": "returned"}, "source": "local"}
    county.plan.save(update_fields=["parameters"])
    assert ("孙建平代表修通了村道。" in county.text("upward"), "修通了村道" in county.text("news_brief")) == (
        True,
        False,
    )


def test_demands_can_be_typed_before_the_meeting_which_can_still_be_cancelled(county):
    county.sets_up_meeting().writes("comment_outline", **{"demands-1": DEMANDS})
    outline = county.text("comment_outline")
    assert (DEMANDS in outline, "＿＿＿" in outline, "陈立新 | 云岭县青山公司经理 |  |  | \n" in outline) == (
        True,
        True,
        True,
    )
    assert cancel_meeting(meeting=county.meeting, reason="改期", by=county.by).state == "cancelled"


def test_an_outline_that_was_printed_before_the_meeting_has_the_votes_after_it(county):
    address = reverse("paper", args=[county.plan.code, county.sets_up_meeting().key("comment_outline")])
    row = "陈立新 | 云岭县青山公司经理 |  |  | 25"
    assert row not in words_in(county.clerk.get(address))
    assert row in words_in(county.votes().clerk.get(address))


def test_the_outline_has_no_votes_that_are_private(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    outline = make_county(announce="private").sets_up_meeting().votes(notified="not_yet").text("comment_outline")
    assert ("满意票" in outline, "25" in outline.partition("各代表的情况")[2]) == (False, False)


def test_duty_records_are_told_for_the_years_that_they_cover(county):
    year = day(0).year
    county.sets_up_meeting().votes()
    record(county, "陈立新", "suggestion", year, quantity=3, part="lead")
    record(county, "陈立新", "suggestion", year, part="co_signer")
    record(county, "许丽娟", "inspection", year, quantity=2)
    record(county, "许丽娟", "research", year, state="claimed")
    assert f"{year}年，12名代表共领衔提出建议3件，参加视察、调研等活动2人次。" in county.text("upward")
    record(county, "郑晓红", "research", year - 1)
    assert "当选以来，他们共领衔提出建议3件，参加视察、调研等活动3人次。" in county.text("comment_outline")


def test_the_collection_has_a_cover_contents_and_each_report_that_was_handed_in(county):
    county.plan.assessments.get(mandate__deputy__name="许丽娟").report.versions.update(submitted=False)
    lines = [line.replace(" ", "") for line in county.text("report_collection").splitlines()]
    contents = [line.split("|") for line in lines if "|" in line]
    assert lines[0].startswith(f"{day(0).year}年市人大代表")
    assert [row[1] for row in contents] == [name for name in HEARD if name != "许丽娟"]
    assert [row[3] for row in contents[:7]] == ["2", "3", "4", "5", "7", "9", "11"]  # the fourth is two pages long
    assert lines.count("二、存在的不足") == len(contents)


def test_an_opinion_from_a_visit_is_not_printed_as_said_in_the_hall(county):
    county.sets_up_meeting().votes()
    about, visited = county.plan.assessments.first(), "一年到头见不到人"
    Opinion.objects.create(assessment=about, text=visited, channel="visit", heard_on=timezone.localdate())
    county.writes("upward", ticked=[county.key_of_opinion("upward", words) for words in (PROBLEM, visited)])
    told = f"提出的主要意见是：{PROBLEM}。征求到的主要意见是：{visited}。"
    assert [told in county.text(kind) for kind in ("upward", "meeting_summary", "news_brief")] == [True] * 3
