"""An office enters its own table whole, and every line of it scores."""

from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.outcomes.points.errors import NeverScores
from evaluation.outcomes.points.forms.editing import with_line
from evaluation.outcomes.points.forms.tables import RulesForm
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.reach import dead_lines
from evaluation.outcomes.points.rules import Band, Line, band_of
from evaluation.outcomes.points.schemes import presets, table_data, table_from
from evaluation.outcomes.public.queries import deeds_of
from evaluation.work.duty.actions.records import add_record, check_record, verify_record
from evaluation.work.duty.models import Activity, Attendance
from evaluation.work.duty.records.adding import record
from tests.evaluation.outcomes.points.office import adopt, as_shown, enter, points
from tests.factories import make_assessment, make_plan
from tests.people import sign_in

DAY, AT = date(2025, 3, 27), datetime(2025, 3, 27, 9, tzinfo=ZoneInfo("Asia/Shanghai"))


def form_for(rules, **changes):
    return RulesForm(as_shown(RulesForm(rules=rules, lock_version=0), **changes), rules=rules, lock_version=0)


def edited(rules, **changes):
    form = form_for(rules, **changes)
    assert form.is_valid(), form.errors
    return table_from(table_data(form.cleaned_data["rules"]))


def signs(people, *mandates, title="关于修路的建议"):
    for place, mandate in enumerate(mandates):
        part = "co_signer" if place else "lead"
        record(mandate=mandate, kind="suggestion", day=DAY, title=title, source=f"{title}:{place}", part=part)


def session(people, *there, excused):
    held = Activity.objects.create(
        congress=people.town,
        kind="session",
        title="人代会",
        begins_at=AT,
        ends_at=AT,
        half_days=6,
        state="held",
        made_by=people.insider,
    )
    for mandate in there:
        Attendance.objects.create(activity=held, mandate=mandate, presence="present")
    Attendance.objects.create(activity=held, mandate=excused, presence="absent", answer="excused")


@pytest.mark.parametrize("key", presets())
def test_every_line_of_a_preset_can_score_and_survives_the_form(key):
    table = presets()[key]
    assert not list(dead_lines(table))
    assert edited(table) == table


@pytest.mark.slow
def test_three_deputies_come_out_as_by_hand(people):
    """60 base points as in Dongbao; suggestions, inspections and leave from the session as in Jiangbei."""
    values = {"suggestion-points": 3, "inspection-points": 3, "visit_voters-points": 2, "session-points": 2}
    table = edited(
        presets()["shigu"],
        name="本区代表履职积分表",
        base=60,
        **values,
        **{"session-unit": "half_day"},
        new_kind="suggestion",
        new_role="附议",
        new_title="附议代表建议",
        new_points=1,
    )
    table = edited(table, new_kind="session_leave", new_title="人代会请假", new_points=-1, new_unit="half_day")
    assert str(adopt(people, table)) == "本区代表履职积分表"
    li, zhang, xiao = people.deputy_mandate, people.leader_mandate, people.other_mandate
    session(people, li, excused=zhang)
    signs(people, li, zhang)
    signs(people, zhang, li, title="关于路灯的建议")
    visit = add_record(mandate=li, by=people.deputy, kind="visit_voters", day=DAY, title="走访", quantity=5)
    verify_record(record=check_record(record=visit, by=people.insider), by=people.insider)
    for kind in ("station_duty", "report_to_voters"):
        enter(people, kind, li)
    for kind in ("inspection", "research", "training"):
        enter(people, kind, zhang)
    for kind in ("absent", "late", "inspection"):
        enter(people, kind, xiao)
    assert points(people, li) == 60 + 6 * 2 + 3 + 1 + 2 + 5 + 10 == 93
    assert points(people, zhang) == 60 - 6 + 1 + 3 + 3 + 4 + 4 == 69
    assert points(people, xiao) == 60 - 10 - 2 + 3 == 51
    assert deeds_of(li, people.town, 2025)[str(visit.get_kind_display())] == 1


def test_every_field_of_a_heading_and_a_line_can_be_entered():
    table = edited(
        presets()["shigu"],
        cap=200,
        source="区人大常委会",
        note="试行",
        **{"heading-0-title": "学习", "heading-0-cap": 9, "heading-0-floor": -3, "heading-0-bonus": "on"},
        **{"honour-roles": "国家级 10，省级：8分", "late-veto": "on", "training-least": 2},
        **{"speech-kinds": ["speech", "forum"]},
        new_title="信息被采用",
        new_points=2,
        new_by_hand="on",
        new_category="其他",
    )
    lines, first = {line.code: line for line in table.lines}, table.headings[0]
    assert (table.cap, table.source, table.note) == (200, "区人大常委会", "试行")
    assert (first.title, first.cap, first.floor, first.bonus) == ("学习", 9, -3, True)
    assert lines["honour"].by_role == {"国家级": 10, "省级": 8}
    assert (lines["late"].veto, lines["training"].least, table.counting("forum").code) == (True, 2, "speech")
    assert (table.headings[-1].title, table.headings[-1].lines[0].by_hand) == ("其他", True)


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"new_kind": "suggestion", "new_title": "附议代表建议", "new_points": 1}, "new_title"),
        ({"new_kind": "training", "new_role": "附议", "new_title": "附议培训", "new_points": 1}, "new_title"),
        ({"new_title": "没有对应记录", "new_points": 1}, "new_title"),
        ({"training-cap": 0}, "training-title"),
        ({"training-kinds": []}, "training-title"),
        ({"honour-roles": "国家级"}, "honour-roles"),
        ({"band-0-title": "甲", "band-0-at_least": 60, "band-1-title": "乙", "band-1-at_least": 60}, "band-1-title"),
    ],
)
def test_what_could_never_score_is_refused_at_its_field(changes, field):
    assert list(form_for(presets()["shigu"], **changes).errors) == [field]


def test_a_draft_with_a_dead_line_is_not_adopted(people):
    dead = Line("again", "再提建议", Decimal(1), kinds=("suggestion",))
    with pytest.raises(NeverScores, match="再提建议"):
        adopt(people, with_line(presets()["shigu"], "其他", dead))


@pytest.mark.parametrize(("reached", "band"), [("59.99", "乙"), ("60", "甲"), ("60.01", "甲")])
def test_a_band_begins_at_its_minimum(reached, band):
    assert band_of([Band("乙"), Band("甲", Decimal(60))], Decimal(reached)).title == band


def test_a_line_for_the_lead_does_not_score_a_co_signer():
    table = presets()["shigu"]
    headings = [replace(h, lines=tuple(x for x in h.lines if x.code != "motion_signed")) for h in table.headings]
    assert replace(table, headings=tuple(headings)).counting("motion", "附议") is None


def test_joint_signers_share_and_leave_has_its_own_value_in_tongcheng(people):
    adopt(people, "tongcheng")
    first, second, third = people.deputy_mandate, people.leader_mandate, people.other_mandate
    signs(people, first, second, third)
    signs(people, first, title="独自提出")
    session(people, excused=third)
    assert [points(people, mandate) for mandate in (first, second, third)] == [15, Decimal("2.5"), Decimal("32.5")]
    assert count_year(people.town, 2025) == 0


@pytest.mark.slow
def test_an_item_or_a_level_is_entered_by_hand_once(people):
    adopt(people, "guangshui")
    clerk, before = sign_in(people.insider), points(people)
    for item in ("honour:国家级", "honour:国家级", "notebook:"):
        typed = {"name": "唐小溪", "item": item, "day": DAY, "quantity": 1}
        assert clerk.post(reverse("enter_points", query={"year": 2025}), typed).status_code == 302
    assert points(people) == before + 10 + 5


def test_a_verified_record_without_a_line_is_shown_as_such(people):
    adopt(people)
    enter(people, "other")
    assert points(people) == 0
    page = sign_in(people.deputy).get(reverse("points"), {"year": 2025})
    assert [row["title"] for row in page.context["page"].uncounted] == ["other"]
    assert "无计分项目的记录" in sign_in(people.insider).get(reverse("points"), {"year": 2025}).text


def test_a_report_given_at_a_meeting_counts_by_itself_and_once(people):
    adopt(people)
    plan = make_plan(people.town, year=2025)
    meeting = Meeting.objects.create(plan=plan, title="述职评议会", starts_at=AT)
    AgendaItem.objects.create(meeting=meeting, assessment=make_assessment(plan, people.deputy_mandate), order=1)
    assert points(people) == 0
    Meeting.objects.update(state="closed")
    assert points(people) == 10
    enter(people, "report_to_voters", day=DAY)
    assert points(people) == 10


def test_fields_that_the_page_did_not_show_are_kept():
    table = presets()["default"]
    shown = as_shown(RulesForm(rules=table, lock_version=0))
    sent = {name: value for name, value in shown.items() if not name.endswith(("-more", "-kinds", "-least"))}
    form = RulesForm(sent, rules=table, lock_version=0)
    assert form.is_valid(), form.errors
    assert form.cleaned_data["rules"] == table


@pytest.mark.slow
def test_an_entry_by_hand_takes_another_spelling_of_the_name(people):
    adopt(people, "guangshui")
    before, typed = points(people), {"name": "唐 ⼩溪", "item": "notebook:", "day": DAY, "quantity": 1}
    sign_in(people.insider).post(reverse("enter_points", query={"year": 2025}), typed)
    assert points(people) == before + 5
