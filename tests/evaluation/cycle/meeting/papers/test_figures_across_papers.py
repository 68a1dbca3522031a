"""One meeting with an awkward list: whatever page or paper one looks at, the figures are the same."""

import io
import re
from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse
from docx import Document
from openpyxl import load_workbook

from documents.facts import Paper
from documents.papers import render
from evaluation.base.roster.models import StandingMember
from evaluation.cycle.meeting.actions.attendees import (
    fill_attendees,
    invite_attendees,
    record_leave,
    resolve_namesakes,
    sign_in,
)
from evaluation.cycle.meeting.actions.prepare import make_ready, set_agenda
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.count import ballot
from evaluation.cycle.meeting.papers.hall import meeting_notice, sign_in_sheet
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.meeting.queries import unresolved_namesakes
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.papers.results import result_sheet
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.meeting.views import SignedIn, address
from voting.queries.figures import turnout

pytestmark = pytest.mark.slow
Make = Callable[..., Hall]

ALL = "应到9人，述职代表2人（其中1人同时参加测评），列席3人，工作人员1人"
OTHERS = "述职代表2人（其中1人同时参加测评），列席3人，工作人员1人"


@pytest.fixture
def awkward(hall: Make) -> Hall:
    """Seven members; 苏映荷 is a member and reports; 唐小溪 bears a reporting deputy's name; guests and staff."""
    here = hall("county", voters=7)
    StandingMember.objects.create(congress=here.people.town, name="苏映荷", title="常委会副主任", order=50)
    StandingMember.objects.create(congress=here.people.town, name="唐小溪", title="常委会委员", order=51)
    set_agenda(meeting=here.meeting, assessments=here.assessments, by=here.by)
    fill_attendees(meeting=here.meeting, by=here.by)
    guests = [Invitee("钱列席", "镇长"), Invitee("孙列席", "镇长"), Invitee("李会务", staff=True)]
    invite_attendees(meeting=here.meeting, people=guests, by=here.by)
    for one, other in unresolved_namesakes(here.meeting):
        resolve_namesakes(attendee=one, other=other, same=one.plain_name == "苏映荷", by=here.by)
    here.meeting = make_ready(meeting=here.meeting, by=here.by)
    return here


def text_of(paper: Paper) -> str:
    """A rendered paper without its blanks, tables included."""
    word = Document(io.BytesIO(render(paper)))
    cells = [cell.text for table in word.tables for row in table.rows for cell in row.cells]
    return re.sub(r"\s+", "", "".join([*(paragraph.text for paragraph in word.paragraphs), *cells]))


def figures(text: str, pattern: str) -> tuple[int, int]:
    """应到 and 实到 as a text shows them."""
    found = re.search(pattern, re.sub(r"\s+", "", text))
    assert found, f"{pattern} is not in {text[:500]}"
    return int(found[1]), int(found[2])


def everywhere(here: Hall, browser: Client) -> dict[str, tuple[object, object]]:
    """应到 and 实到 in every place that shows them at any time of the meeting."""
    table = load_workbook(io.BytesIO(browser.get(reverse("meetings"), {"format": "xlsx"}).content)).worksheets[0]
    desk = browser.get(address("desk", here)).content.decode()
    voted = turnout(here.poll)
    return {
        "desk": figures(desk, r"应到</dt><dd>(\d+)</dd>.*?实到</dt><dd>(\d+)</dd>"),
        "host's words": figures(text_of(host_script(here.meeting)), r"应到主席团成员(\d+)人，实到(\d+)人"),
        "list of meetings": (table.cell(2, 6).value, table.cell(2, 7).value),
        "vote": (voted.due, voted.present),
    }


def test_every_page_and_paper_says_the_same_before_the_meeting(awkward: Hall, signed_in: SignedIn) -> None:
    browser = signed_in(awkward.by)
    for name in ("meeting", "attendees"):
        assert ALL in browser.get(address(name, awkward)).content.decode(), name
    sheet = text_of(sign_in_sheet(awkward.meeting))
    assert "应到：9人" in sheet
    assert f"另有{OTHERS}" in sheet
    assert "主席团成员9人" in text_of(meeting_notice(awkward.meeting))
    assert "应到主席团成员9人" in text_of(host_script(awkward.meeting))
    assert host_script(awkward.meeting).guests == "镇长钱列席、镇长孙列席、有关人员1人"


def test_the_hall_says_what_the_result_sheet_says(awkward: Hall, signed_in: SignedIn) -> None:
    here, browser = awkward.call(12), signed_in(awkward.by)
    on_leave, leaves_early, late, too_late, *others = here.voters
    record_leave(attendee=on_leave, reason="公务出差", by=here.by)
    for person in (*others, leaves_early, here.meeting.attendees.get(name="钱列席")):
        sign_in(attendee=person, by=here.by)
    here.do("sign_in")
    sign_in(attendee=late, by=here.by)
    seen = everywhere(here, browser)
    seen["run sheet"] = figures(
        browser.get(address("run_sheet", here)).content.decode(), r"应到\D+(\d+)人，实到(\d+)人"
    )
    wall = browser.get(address("wall", here)).context["scene"].figures
    seen["wall"] = (int(wall[0][1]), int(wall[1][1]))
    assert set(seen.values()) == {(9, 7)}, seen

    here.do("quorum").enrol().do("scrutineers", "box").speak().hand_out().do("slips")
    record_leave(attendee=leaves_early, reason="临时离会", by=here.by)
    here.vote(*["00"] * 7).certify()
    sign_in(attendee=too_late, by=here.by)
    announce_results(meeting=here.meeting, by=here.by)
    seen = everywhere(here, browser)
    sheet = result_sheet(here.meeting)
    assert sheet is not None
    seen["result sheet"] = (sheet.totals.due, sheet.totals.present)
    assert set(seen.values()) == {(9, 7)}, seen
    for name in ("meeting", "attendees"):
        page = browser.get(address(name, here)).text
        assert "应到9人" in page, name
        assert not re.search(r"(?<![应不])参加测评\d", page), name


@pytest.mark.parametrize(
    ("rule", "words", "recused"),
    [
        ("blank", "本人一栏不填，人数和票数的基数不变", 1),
        ("recused", "本人一栏不填，该栏的人数和票数基数不含本人", 1),
        ("filled", "一样填写", 0),
    ],
)
def test_what_a_member_who_reports_does_with_the_own_line_is_read_out_and_printed(
    awkward: Hall, signed_in: SignedIn, rule: str, words: str, recused: int
) -> None:
    awkward.plan.parameters["own_line"]["value"] = rule
    awkward.plan.save()
    awkward.meeting = Meeting.objects.get(pk=awkward.meeting.pk)
    here = awkward.call(12).arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box").speak()
    assert words in signed_in(here.by).get(address("run_sheet", here)).content.decode()
    for paper in (ballot(here.meeting), host_script(here.meeting)):
        assert words in text_of(paper)
    assert [question.recused for question in here.poll.questions.all()] == [0, recused]
    assert here.poll.vote_rules.recused_count == (rule == "blank")
    booth = Client().get(reverse("vote", args=[here.poll.code])).content.decode()
    assert ("测评对象是您本人的，此项不填。" in booth) == bool(recused)
    assert ("本人一栏不填" in text_of(implementation_plan(here.plan))) == bool(recused)


@pytest.mark.slow
def test_a_chairman_who_chairs_neither_greets_nor_calls_on_himself(awkward: Hall) -> None:
    meeting = awkward.meeting
    meeting.attendees.update(title="委员")
    meeting.attendees.create(name="高远航", title="主任")
    assert host_script(meeting).leader == "主任高远航"
    meeting.host_name = "高远航"
    script = text_of(host_script(meeting))
    assert ("高远航同志点评" in script, "主任、各位副主任" in script) == (False, False)
