"""From the one page to the pack, and changing it."""

import io
import zipfile

import docx
import pytest
from django.urls import reverse
from django.utils import timezone

from documents.templates import default_file
from evaluation.cycle.archive.actions.wording import take_template
from evaluation.cycle.meeting.actions.attendees import invite_attendees
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.hall import name_cards, sign_in_sheet
from evaluation.cycle.meeting.papers.minutes import invitation, meeting_summary
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.single.answers import answers_like
from evaluation.cycle.single.outline import outline_of
from tests.evaluation.cycle.single.typed import NAMES, answers, day, hold, pack, revise
from tests.tabs import Tab
from voting.models import Poll

BALLOT = "本票不记名"


def page_of(clerk, meeting):
    return clerk.get(reverse("meeting", args=[meeting.code]), follow=True).context["page"]


@pytest.mark.slow
def test_the_pack_has_every_paper_and_claims_nothing_that_the_office_never_had(clerk):
    meeting = hold(clerk, announce="private")
    words = pack(clerk, meeting)
    places = [
        words.index(title)
        for title in ("的通知", "会议程", "主持词", "签到册", BALLOT, "计票统计表", "民主测评结果报告单")
    ]
    assert places == sorted(places)
    assert words.count(BALLOT) == 33
    assert all(words.count(name) > 35 for name in NAMES)
    assert "应到选民代表30人" in words
    for claim in ("方案", "代表小组", "规定的", "规定人数", "投票码", "测评结果为", "认定", "名镇人大代表", "整改"):
        assert claim not in words
    file = clerk.get(reverse("meeting_pack", args=[meeting.code])).content
    document = docx.Document(io.BytesIO(file))
    assert len(document.sections) == 39
    notice, agenda = (list(part.iter_inner_content()) for part in document.sections[:2])
    assert (notice[-1].text.strip()[-1], agenda[0].text[-2:]) == ("日", "议程")
    assert [bool(part.footer.paragraphs[0].text) for part in document.sections] == [True] * 4 + [False] * 33 + [
        True
    ] * 2
    assert len(document.tables[1].rows) == 1 + 30 + 6 + 3  # of the sign-in sheet, with its spare lines
    assert b"NUMPAGES" not in zipfile.ZipFile(io.BytesIO(file)).read("word/footer3.xml")


@pytest.mark.slow
def test_naming_one_of_thirty_voters_leaves_thirty(clerk, people):
    meeting = hold(clerk)
    invite_attendees(meeting=meeting, people=[Invitee("简票", votes=True)], by=people.insider)
    assert pack(clerk, meeting).count(BALLOT) == 33
    assert len(sign_in_sheet(meeting).people) == 36 + 3


@pytest.mark.slow
def test_a_rule_and_a_committees_quorum_are_printed_where_they_hold(clerk):
    words = pack(clerk, hold(clerk, rule="majority", evaluators="committee"))
    assert "达到规定的16人" in words
    assert "等次认定办法" in words


@pytest.mark.slow
@pytest.mark.parametrize(("way", "boxed"), [("phone", False), ("both", True)])
def test_phones_get_their_own_words_and_no_slip_is_in_the_pack(clerk, way, boxed):
    meeting = hold(clerk, voting_by=way)
    assert page_of(clerk, meeting).next.key == "hall"
    before = pack(clerk, meeting)
    assert "扫描手中的投票码" in before
    assert ("携带智能手机" in before) != boxed
    assert ("请监票人封箱" in before, "计票统计表" in before) == (boxed, boxed)
    assert BALLOT not in before
    assert "1号" not in before
    for _twice in range(2):
        printing = clerk.post(reverse("prepare_phones", args=[meeting.code]))
    meeting.refresh_from_db()
    assert printing.url == reverse("print_slips", args=[Poll.objects.get().code])
    assert poll_of(meeting).roll.filter(may_vote=True).count() == 30
    assert pack(clerk, meeting) == before
    assert name_cards(meeting).names == NAMES
    assert invitation(meeting).invited == meeting_summary(meeting).absent == ()


@pytest.mark.slow
def test_everything_can_be_changed(clerk):
    meeting = hold(clerk, voting_by="phone")
    clerk.post(reverse("prepare_phones", args=[meeting.code]))
    voters = "乔本、简票、王兰、纪漂、季数 青山村村民"
    meeting = revise(
        clerk,
        meeting,
        title="另一场会",
        day=day(400),
        place="文化站",
        reporting="乔本 教师、林新雨、柳承安",
        voters=voters,
        scale="own",
        own_scale="好，中，差",
        rule="majority",
        voting_by="paper",
        announce="private",
    )
    outline = outline_of(meeting)
    assert outline.reporting == (("乔本", "教师"), ("林新雨", ""), ("柳承安", ""))
    assert (outline.scale, outline.rule, outline.announce) == (("好", "中", "差"), "majority", "private")
    assert [person.name for person in meeting.attendees.all()] == [
        "乔本",
        "简票",
        "王兰",
        "纪漂",
        "季数",
        "林新雨",
        "柳承安",
    ]
    assert (meeting.plan.assessments.count(), meeting.plan.year, poll_of(meeting)) == (3, day(400).year, None)
    words = pack(clerk, meeting)
    assert words.count(BALLOT) == 7
    assert "文化站" in words
    assert "石晚晴" not in words
    shown = clerk.get(reverse("revise_meeting", args=[meeting.code])).context["form"].initial
    assert outline_of(revise(clerk, meeting, **{name: value or "" for name, value in shown.items()})) == outline


@pytest.mark.slow
def test_printed_slips_outlive_a_new_place_and_are_given_up_only_when_the_clerk_agrees(clerk):
    meeting = hold(clerk, voting_by="phone")
    clerk.post(reverse("prepare_phones", args=[meeting.code]))
    Poll.objects.update(state="printed")
    meeting = revise(clerk, meeting, voting_by="phone", place="文化站")
    assert (poll_of(meeting).state, page_of(clerk, meeting).next.key) == ("printed", "run")
    asked = clerk.post(reverse("revise_meeting", args=[meeting.code]), answers(voting_by="phone", voters="29"))
    assert "已印制的投票码" in asked.content.decode()
    assert Poll.objects.get().state == "printed"
    meeting = revise(clerk, meeting, voting_by="phone", voters="29")
    assert (Poll.objects.get().state, meeting.attendees.filter(votes=True).count()) == ("void", 29)
    assert "重新印制投票码" in clerk.get(reverse("single_meeting", args=[meeting.code])).text


@pytest.mark.slow
def test_a_name_on_the_roster_means_that_deputy_unless_the_clerk_says_no_or_they_have_reported(clerk, people):
    def mandates(**changed):
        meeting = hold(clerk, reporting=f"{people.deputy_mandate.deputy.name}、林新雨", day=day(0), **changed)
        return [about.mandate for about in meeting.plan.assessments.all()]

    assert mandates(from_roster="") == [None, None]
    assert mandates() == [people.deputy_mandate, None]
    assert mandates() == [None, None]


@pytest.mark.parametrize(
    ("field", "changed"),
    [
        ("reporting", {"reporting": "柳承安、柳承安"}),
        ("reporting", {"reporting": "姓名"}),
        ("reporting", {"reporting": "=A1"}),
        ("voters", {"voters": "4"}),
        ("voters", {"voters": "1001"}),
        ("voters", {"voters": "三十左右"}),
        ("own_scale", {"scale": "own", "own_scale": "好"}),
        ("own_scale", {"scale": "own", "own_scale": "好、好"}),
        ("own_scale", {"own_scale": "好、差"}),
        ("rule", {"scale": "优秀、称职、基本称职、不称职", "rule": "dawu"}),
        ("confirmed", {"day": "2020-01-01"}),
        ("confirmed", {"voters": "乔本、简票、王兰、纪漂、季数"}),
    ],
)
def test_bad_input_is_named_at_its_field_and_nothing_is_lost(clerk, field, changed):
    page = clerk.post(reverse("hold_meeting"), answers(**changed))
    assert (page.status_code, list(page.context["form"].errors)) == (422, [field])
    assert "镇政府三楼会议室" in page.content.decode()
    assert not Plan.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize(("rule", "is_open"), [("votes", False), ("majority", False), ("most_votes", True)])
def test_two_grading_rules_are_in_view_and_the_others_are_folded(clerk, rule, is_open):
    refused = Tab(clerk, reverse("hold_meeting"), "rule").enter("rule", rule).enter("title", "").press()
    assert refused.root.xpath("//input[@name='rule'][not(ancestor::details)]/@value") == ["votes", "majority"]
    [fold] = refused.root.xpath("//details[.//input[@name='rule']]")
    assert (len(fold.xpath(".//input[@name='rule']")), "open" in fold.attrib, refused["rule"]) == (7, is_open, [rule])


def test_the_red_button_for_a_new_meeting_leads_to_this_page(clerk):
    page = Tab(clerk, reverse("meetings")).root
    assert page.xpath("//a[contains(@class, 'primary')]/@href") == [reverse("hold_meeting")]


def test_like_last_time_is_all_but_the_day(clerk):
    last_year = timezone.localdate().year - 1
    meeting = hold(clerk, title=f"{last_year}年述职评议会", day=f"{last_year}-11-20", rule="majority", voters="5")
    form = clerk.get(reverse("hold_meeting"), {"like": meeting.code}).context["form"]
    assert form.initial == answers_like(outline_of(meeting))
    shown = {name: form.initial[name] for name in ("title", "day", "rule", "voters")}
    assert shown == {"title": f"{last_year + 1}年述职评议会", "day": None, "rule": "majority", "voters": "5"}


@pytest.mark.slow
def test_the_meeting_and_the_home_page_show_the_next_thing(clerk):
    assert reverse("hold_meeting") in clerk.get("/").content.decode()
    meeting = hold(clerk)
    tally = reverse("record_tally", args=[meeting.code])
    assert page_of(clerk, meeting).next.key == "pack"
    assert tally not in clerk.get("/").content.decode()
    Meeting.objects.update(starts_at=timezone.now())
    assert page_of(clerk, meeting).next.key == "tally"
    assert tally in clerk.get("/").content.decode()
    clerk.post(reverse("call_off_meeting", args=[meeting.code]), {"reason": "大雪"})
    assert (page_of(clerk, meeting).is_off, Plan.objects.get().state) == (True, "cancelled")
    assert meeting.code not in clerk.get("/").content.decode()


@pytest.mark.slow
def test_a_paper_in_the_offices_own_template_is_printed_from_its_own_file(clerk, people):
    take_template(
        congress=people.town, kind="agenda", data=default_file("agenda"), file_name="议程.docx", by=people.insider
    )
    meeting = hold(clerk)
    assert page_of(clerk, meeting).apart == "会议议程"
    assert "述职顺序" not in pack(clerk, meeting)


@pytest.mark.parametrize(("voters", "is_refused"), [(4, True), (5, False), (1000, False), (1001, True)])
def test_five_to_a_thousand_may_vote(clerk, voters, is_refused):
    page = clerk.post(reverse("hold_meeting"), answers(voters=voters, title=""))
    assert ("voters" in page.context["form"].errors) is is_refused


@pytest.mark.slow
@pytest.mark.parametrize(("ahead", "status"), [(-1, 422), (0, 302), (366, 302), (367, 422)])
def test_a_day_that_is_past_or_over_a_year_away_is_questioned(clerk, ahead, status):
    assert clerk.post(reverse("hold_meeting"), answers(day=day(ahead))).status_code == status
