"""Opinions, remarks in the hall and comments on ballots are entered and read on one sheet."""

import pytest
from django.contrib.messages import get_messages
from django.urls import reverse
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_record
from evaluation.cycle.opinion.actions.posters import look_up, post_opinion
from evaluation.cycle.opinion.actions.settling import release_opinions
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle
from tests.evaluation.cycle.result.raised.town import OTHER, TANG
from tests.evaluation.cycle.result.sheets import days_ago
from tests.tabs import Tab

pytestmark = pytest.mark.slow
WAYS = {"visit": "走访", "comment": "会上评议", "ballot": "票面意见"}


def posted(here, text, nature=""):
    poster = OpinionPoster.objects.get_or_create(plan=here.plan)[0]
    by = system_membership(here.plan.congress)
    return post_opinion(poster=poster, assessment=here.tang, text=text, nature=nature, by=by)


def cell(raised, column):
    return f"row{raised.key}-{column}"


def read(tab, *entries):
    """Tick their rows. What was said in the hall has no tick."""
    for raised in entries:
        if raised.source not in {"comment", "question"}:
            tab.enter(cell(raised, "passes"), "on")
    return tab


def test_one_save_takes_all_three_ways_and_the_minutes_have_the_remark(town):
    here = town().meets()
    tab = here.sheet(
        (TANG, "路灯不亮", "履职问题", "走访"),
        (TANG, "多关注校车", "一般", "会上"),
        (TANG, "热心", "表扬", "票面"),
        source="comment",
    )
    assert tab.enter("new1-speaker", "石磊").enter("new1-answer", "下月去查").press().status == 302
    assert here.states() == [
        ("visit", "problem", "passed_on", "路灯不亮"),
        ("comment", "other", "passed_on", "多关注校车"),
        ("ballot", "praise", "passed_on", "热心"),
    ]
    assert (
        "石磊对唐小溪代表发表意见：多关注校车\n唐小溪答：下月去查"
        in meeting_record(Meeting.objects.get()).what_was_said
    )


@pytest.mark.parametrize("source", WAYS)
def test_each_is_split_moved_held_back_and_brought_back(town, source):
    here = town().meets()
    here.sheet((TANG, "很热心，但是路坏了不修", "表扬", WAYS[source])).press()
    (whole,) = here.raised()
    split = here.sheet().enter(cell(whole, "text"), "很热心|路坏了不修").press()
    assert (split.response["Location"] == split.address) == (source != "comment")
    part = next(raised for raised in here.raised() if raised.origin.text == "路坏了不修")
    read(here.sheet(), part).enter(cell(part, "about"), OTHER).enter(cell(part, "nature"), "履职问题").press()
    assert here.states() == [(source, "praise", "passed_on", "很热心")]
    assert here.states(here.other) == [(source, "problem", "passed_on", "路坏了不修")]

    (moved,) = here.raised(here.other)
    refused = here.sheet().enter(cell(moved, "outcome"), "转交").press()
    assert refused.root.xpath("//tbody[@data-faulty]/@id") == [f"row{moved.key}"]
    refused.enter(cell(moved, "reason"), "交通局").press()
    assert [(raised.state, raised.reason, raised.wording) for raised in here.raised(here.other)] == [
        ("referred", "交通局", "")
    ]
    read(here.sheet(), moved).enter(cell(moved, "outcome"), "").press()
    assert here.states(here.other) == [(source, "problem", "passed_on", "路坏了不修")]


@pytest.mark.parametrize("source", ["visit", "ballot"])
def test_a_typed_row_with_a_mark_waits_for_its_tick(town, source):
    here = town().meets()
    saved = here.sheet((TANG, "路灯不亮，电话13900000000", "履职问题", WAYS[source])).press()
    (held,) = here.raised()
    assert (saved.response["Location"], held.state) == (saved.address, "waiting")
    read(here.sheet(), held).press()
    assert here.states() == [(source, "problem", "passed_on", "路灯不亮，电话×××")]
    assert "13900000000" in here.sheet().text
    assert "1390" not in here.letter()


def test_what_was_said_in_the_hall_needs_no_approval_and_a_question_no_kind(town):
    here = town().meets()
    tab = here.sheet(
        (TANG, "栾桂芳家没水，电话13900000000", "履职问题"), (TANG, "何时修路", "", "提问"), source="comment"
    )
    assert tab.press().status == 302
    assert here.states() == [
        ("comment", "problem", "passed_on", "栾桂芳家没水，电话×××"),
        ("question", "other", "passed_on", "何时修路"),
    ]
    here.sheet((TANG, "灌渠没人管"), source="comment").press()
    assert here.states()[-1] == ("comment", "undecided", "waiting", "")


def test_what_waits_is_passed_on_only_when_the_office_says_that_it_has_read_it(town):
    here = town()
    posted(here, "路灯不亮", "problem")
    here.sheet((TANG, "热心", "表扬"), source="visit").press()
    assert [raised.state for raised in here.raised()] == ["waiting", "passed_on"]
    opened = here.sheet()
    posted(here, "常停水", "problem")
    read(opened, here.raised()[0]).press()
    assert [raised.state for raised in here.raised()] == ["passed_on", "passed_on", "waiting"]


def test_the_code_of_a_split_opinion_follows_its_problem(town):
    here = town()
    code = posted(here, "很热心，但是路坏了不修", "praise").private_code
    here.sheet().enter(cell(here.raised()[0], "text"), "很热心｜路坏了不修").press()
    read(here.sheet(), here.raised()[1]).enter(cell(here.raised()[1], "nature"), "履职问题").press()
    assert (look_up(code).text, look_up(code).own_words) == ("路坏了不修", "很热心，但是路坏了不修")


def test_comments_from_paper_are_stored_among_the_others_by_their_text(town):
    here = town().meets()
    by_phone = VoterRemark.objects.create(assessment=here.tang, text="b 路不平", state="passed_on", is_problem=True)
    item = Item.objects.create(assessment=here.tang, problem="b 路不平", source="remark", written=by_phone)
    key, logged = here.raised()[0].key, AuditEvent.objects.latest("pk").pk
    here.sheet((TANG, "c 多走访", "一般"), (TANG, "a 热心", "表扬"), source="ballot").press()
    stored = list(VoterRemark.objects.values_list("pk", "text"))
    assert [text for _pk, text in stored] == ["a 热心", "b 路不平", "c 多走访"]
    assert [pk - stored[0][0] for pk, _text in stored] == [0, 1, 2]
    item.refresh_from_db()
    assert (item.written.text, here.raised()[1].key) == ("b 路不平", key)
    events = AuditEvent.objects.filter(pk__gt=logged, action__regex="^(opinion|result)")
    assert list(events.values_list("action", "facts")) == [("result.sort_remarks", {})]


def test_no_comment_is_taken_where_too_few_voted(town):
    here = town().meets()
    Result.objects.filter(assessment=here.tang).update(returned=4)
    refused = here.sheet((TANG, "多走访", "一般"), source="ballot").press()
    assert ("不少于5人" in refused.text, VoterRemark.objects.count()) == (True, 0)


def test_a_new_wording_of_a_remark_leaves_the_minutes_as_they_are(town):
    here = town().meets()
    here.sheet((TANG, "我家门口太黑", "履职问题"), source="comment").press()
    reword_raised(assessment=here.tang, origin=here.raised()[0].origin, text="村道照明不足", by=here.by)
    assert ("村道照明不足" in here.letter(), "门口" in here.letter()) == (True, False)
    assert meeting_record(Meeting.objects.get()).spoken[0].text == "我家门口太黑"


@pytest.mark.parametrize("is_named_reader", [False, True])
def test_a_reviewer_reads_raw_words_only_where_the_plan_names_him(town, people, is_named_reader):
    here, leader = town(reviewer_reads=is_named_reader).meets(), people.colleague
    assert here.tang.reviewer == leader
    raw = posted(here, "别说是我讲的", "problem").opinion
    comment = VoterRemark.objects.create(assessment=here.tang, text="别说是我写的", state="unread")
    client, code = here.signed_in(leader), here.tang.code
    pages = [reverse(name, args=[code]) for name in ("moderate_opinions", "result")]
    pages += [reverse("list_opinions"), reverse("opinion_sheet", args=[here.plan.code])]
    read = "".join(client.get(page).text for page in pages)
    assert ("我讲的" in read, "我写的" in read) == (is_named_reader, is_named_reader)
    assert ("审核整理群众意见" in client.get("/").text) == is_named_reader
    released = release_opinions(assessment=here.tang, opinions=[raw], by=leader)
    assert bool(released) == is_named_reader
    if not is_named_reader:
        with pytest.raises(Refusal):
            settle(assessment=here.tang, origin=comment, settlement=Settlement(RaisedState.PASSED_ON), by=leader)
    own = here.sheet((TANG, "常停水", "履职问题"), by=leader, source="visit").enter("day", str(timezone.localdate()))
    own.press()
    assert ("visit", "problem", "passed_on", "常停水") in here.states()


def test_a_reviewer_who_is_evaluated_is_no_reader_whatever_the_plan_says(town, people):
    here = town(reviewer_reads=True, peers_review=True)
    here.plan.assessments.create(mandate=people.leader_mandate, order=9)
    posted(here, "别说是我讲的")
    assert "我讲的" not in here.sheet(by=people.colleague).text


@pytest.mark.parametrize("source", ["visit", "ballot"])
def test_a_new_row_is_split_as_the_empty_sheet_says(town, source):
    here = town().meets()
    tab = here.sheet((TANG, "很热心|路坏了不修", "表扬", WAYS[source]))
    assert "“|”" in tab.text
    assert tab.press().response["Location"] == tab.address
    assert here.states() == [(source, "undecided", "waiting", "")] * 2
    first, second = here.raised()
    read(here.sheet(), first, second).enter(cell(first, "nature"), "表扬").enter(
        cell(second, "nature"), "履职问题"
    ).press()
    assert here.states() == [(source, "praise", "passed_on", "很热心"), (source, "problem", "passed_on", "路坏了不修")]


def test_the_parts_of_an_opinion_were_received_on_its_day_and_all_that_waits_is_counted(town):
    here = town()
    for text in ("很热心，但是路坏了不修", "常停水"):
        posted(here, text)
    Opinion.objects.update(made_on=days_ago(9))
    saved = here.sheet().enter(cell(here.raised()[0], "text"), "很热心|路坏了不修").press()
    assert list(Opinion.objects.values_list("made_on", flat=True)) == [days_ago(9)] * 3
    assert any("还有3条意见待审核" in str(line) for line in get_messages(saved.response.wsgi_request))


@pytest.mark.parametrize("source", ["visit", "ballot"])
def test_a_blank_kind_waits_until_the_office_names_it(town, source):
    here = town().meets()
    saved = here.sheet((TANG, "灌渠没人管"), (TANG, "多关注校车", "一般"), source=source).press()
    assert saved.response["Location"] == saved.address
    assert any("还有1条意见待审核" in str(line) for line in get_messages(saved.response.wsgi_request))
    (blank,) = [raised for raised in here.raised() if raised.state == "waiting"]
    assert (blank.nature, account_of(here.tang).undecided) == (Nature.UNDECIDED, [])
    read(here.sheet(), blank).enter(cell(blank, "nature"), "履职问题").press()
    assert [candidate.problem for candidate in account_of(here.tang).undecided] == ["灌渠没人管"]


@pytest.mark.parametrize(("link", "source"), [("录入会上评议", "comment"), ("录入票面意见", "ballot")])
def test_each_link_of_the_telling_sheet_presets_the_source_that_it_names(town, link, source):
    here = town().meets()
    (address,) = here.telling().root.xpath("//a[text()=$link]/@href", link=link)
    tab = Tab(here.signed_in(here.by), address, "page_token")
    tab.enter("new0-about", TANG).enter("new0-text", "路不平").enter("new0-nature", "履职问题").press()
    assert [raised.source for raised in here.raised()] == [source]


def test_the_minutes_print_a_remark_as_it_was_said_but_for_its_numbers(town):
    said = "建设路18号要增加夜间门诊 方阿姨13900000000"
    here = town().meets()
    here.sheet((TANG, said, "履职问题"), source="comment").press()
    minutes = meeting_record(Meeting.objects.get()).what_was_said
    assert "建设路18号要增加夜间门诊 方阿姨×××" in minutes


@pytest.mark.parametrize(("ended", "day", "is_told"), [(30, "", True), (0, "", False), (30, "own", False)])
def test_the_office_is_told_of_opinions_that_took_today_after_the_time_for_collecting(town, ended, day, is_told):
    here = town()
    here.plan.schedule.filter(stage="opinions").update(starts_on=days_ago(40), due_on=days_ago(ended))
    tab = here.sheet((TANG, "路灯不亮", "履职问题"), source="visit").enter("new0-day", day and str(days_ago(0)))
    told = "".join(map(str, get_messages(tab.press().response.wsgi_request)))
    assert ("1条意见未填日期" in told, "?source=visit" in told) == (is_told, is_told)


def test_the_sheet_of_measures_says_that_opinions_still_wait(town):
    here = town().meets()
    browser, address = here.signed_in(here.by), reverse("measures_sheet", args=[here.plan.code])
    assert "未列入本表" not in browser.get(address).text
    here.sheet((TANG, "灌渠没人管"), source="ballot").press()
    assert "还有1条意见待审核，未列入本表" in browser.get(address).text


def test_the_minutes_keep_a_split_remark_as_one_speech(town):
    here = town().meets()
    tab = here.sheet((TANG, "义诊做得好|很少走访", "一般"), (TANG, "多关注校车", "一般"), source="comment")
    tab.enter("new0-speaker", "石磊").enter("new0-answer", "每月走访").press()
    spoken = [(row.text, row.answer) for row in meeting_record(Meeting.objects.get()).spoken]
    assert spoken == [("义诊做得好；很少走访", "每月走访"), ("多关注校车", "")]


def test_a_namesake_is_named_in_full_under_the_row(town):
    here = town()
    posted(here, "路灯不亮")
    assert not here.sheet().root.xpath("//table//p[@class='soft'][contains(., '唐小溪')]")
    Deputy.objects.filter(name=TANG).update(mark="河东村")
    assert here.sheet().root.xpath("//table//p[@class='soft'][contains(., '唐小溪（河东村）')]")


def test_a_comma_beside_the_split_goes_with_it(town):
    here = town()
    here.sheet((TANG, "对学生很负责，|校门口太堵", "表扬"), source="visit").press()
    assert [raised.origin.text for raised in here.raised()] == ["对学生很负责", "校门口太堵"]


@pytest.mark.parametrize("part", ["不过问村里的事", "只是一部分路灯修了", "但是否落实没有答复", "但是不是真修好了"])
def test_a_split_keeps_every_word(town, part):
    here = town()
    here.sheet((TANG, f"对学生很负责|{part}", "表扬"), source="visit").press()
    assert [raised.origin.text for raised in here.raised()] == ["对学生很负责", part]


def test_closing_the_collection_says_what_was_not_passed_on(town):
    here = town(channels=["visit", "web"])
    posted(here, "路不平", "problem")
    sheet = here.sheet()
    sheet.enter("closes", "on").press()
    assert "还有1条意见待审核，尚未通过" in sheet.client.get(sheet.address).text
