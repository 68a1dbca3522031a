"""Every list of deputies is that of its own day, also after a first day or a change of term was put right."""

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from functools import partial

import pytest
import time_machine
from django.db import DatabaseError, transaction
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.errors import DayInFuture, DayTooEarly
from evaluation.base.roster.actions.congress import close_term, correct_term, open_term, reopen_term, take_back_term
from evaluation.base.roster.actions.importing import undo_import
from evaluation.base.roster.actions.mandates import correct_first_day, end_mandate, grant_leave, resume_mandate
from evaluation.base.roster.actions.mistakes import delete_deputy
from evaluation.base.roster.errors import MandateEnded, TableErrors, TermInUse, TermNotLast
from evaluation.base.roster.models import Deputy, Mandate, Membership, RosterImport, Term
from evaluation.base.roster.seats.holding import holds_seat, seated, seats_of
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.selection.proposal import eligible
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.actions.term_change import end_old_accounts
from evaluation.outcomes.figures.statistics import all_parts
from evaluation.outcomes.points.actions import adopt_table, draw_up_table
from evaluation.outcomes.points.errors import PointsSealed
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.ledger.sealing import seal
from evaluation.outcomes.points.models import Entry, YearScore
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.public.queries import deputies_of
from evaluation.outcomes.succession.actions.seats import change_term, record_by_election, restaff_stations
from evaluation.work.duty.actions.activities import edit_activity, plan_activity
from evaluation.work.duty.actions.attendance import record_attendance, record_sentence
from evaluation.work.duty.actions.records import add_record
from evaluation.work.duty.errors import NobodyInvited
from evaluation.work.duty.models import Activity, DutyYear
from evaluation.work.duty.queries import verified
from evaluation.work.station.actions.rota import plan_rota
from evaluation.work.station.errors import NobodyAssigned
from evaluation.work.station.queries import coming
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.base.roster.taking import take
from tests.factories import hand_over, make_department, make_station, make_suggestion
from tests.tables import workbook

OLD, NEW = {"苏映荷", "温向阳", "唐小溪", "阿依古丽·买买提"}, {"唐小溪", "路新"}
HEAD = ("姓名", "性别", "联系电话", "代表层级", "备注")


@pytest.fixture(autouse=True)
def _mid_january():
    with time_machine.travel("2027-01-14T10:00:00+08:00"):
        yield


def details(day):
    begins = timezone.make_aware(datetime.combine(day, time(9)))
    return {
        "kind": "inspection",
        "title": "视察",
        "place": "",
        "begins_at": begins,
        "ends_at": begins + timedelta(hours=2),
        "notes": "",
        "in_plan": True,
        "groups": [],
    }


def activity_on(people, day, rest=""):
    activity = plan_activity(congress=people.town, by=people.insider, **details(day))
    return record_attendance(activity=activity, marks={}, rest=rest, by=people.insider) if rest else activity


def listed(activity):
    return set(activity.attendances.values_list("mandate__deputy__name", flat=True))


def change(people, day):
    """唐小溪 is re-elected; 路新 is new."""
    term = change_term(congress=people.town, number=16, started_on=day, by=people.insider)
    take(
        people,
        workbook(HEAD, ("唐小溪", "女", "13900000000", "乡镇级", ""), ("路新", "男", "13900000001", "乡镇级", "")),
    )
    return term


def figures(people, year):
    return [(part.title, part.lines) for part in all_parts(people.town, year)]


def stored(people):
    return (
        list(Term.objects.values()),
        list(Mandate.objects.values()),
        list(Deputy.objects.values("pk", "name", "phone")),
        list(Membership.objects.filter(ended_at=None).exclude(role="system").values_list("pk")),
        figures(people, 2026),
        figures(people, 2027),
    )


@pytest.mark.slow
@pytest.mark.parametrize("begins", [date(2027, 1, 8), date(2027, 1, 20)], ids=["entered after", "entered ahead"])
def test_an_activity_invites_those_in_office_on_its_day(people, begins):
    change(people, begins)
    days = [begins + timedelta(days=offset) for offset in (-2, -1, 0, 1)]
    assert [listed(activity_on(people, day)) for day in days] == [OLD, OLD, NEW, NEW]
    for day, expected in zip(days, (OLD, OLD, NEW, NEW), strict=True):
        held = set(Mandate.objects.filter(seated(day), term__congress=people.town))
        assert {mandate.deputy.name for mandate in held} == expected
        assert held == {row for row in Mandate.objects.filter(term__congress=people.town) if holds_seat(row, day)}
        assert {row.pk for row in held} == {
            pk for pk, seat in seats_of(people.town.pk).items() if seat.tenure.covers(day)
        }


@pytest.mark.slow
def test_a_term_entered_ahead_changes_no_list_of_today(people, signed_in):
    change(people, date(2027, 9, 1))
    plan = create_plan(congress=people.town, scheme="town", year=2027, by=people.insider)
    assert {mandate.term.number for mandate in (*eligible(plan), *deputies_of(people.town))} == {15}
    assert signed_in(people.insider).get(reverse("deputies")).context["term"].number == 15


@pytest.mark.slow
def test_the_old_term_is_worked_in_until_a_change_entered_ahead(people):
    change(people, date(2027, 9, 1))
    by, mandate = people.insider, Mandate.objects.get(pk=people.leader_mandate.pk)
    choose_deputies(plan=create_plan(congress=people.town, scheme="town", year=2027, by=by), mandates=[mandate], by=by)
    with time_machine.travel("2027-08-30T10:00:00+08:00"):
        end_mandate(mandate=mandate, ended_on=date(2027, 1, 10), reason="调离", by=by)
    with time_machine.travel("2027-08-31T10:00:00+08:00"):
        assert resume_mandate(mandate=mandate, by=by).ended_on == date(2027, 8, 31)
        assert grant_leave(mandate=mandate, reason="病假", by=by).leave_reason
    with time_machine.travel("2027-09-01T10:00:00+08:00"), pytest.raises(MandateEnded):
        end_mandate(mandate=mandate, ended_on=date(2027, 1, 10), reason="调离", by=by)


@pytest.mark.slow
def test_a_list_stored_with_the_wrong_term_is_put_right_by_saving_the_start_date(people):
    new = change(people, date(2027, 1, 8))
    activity = activity_on(people, date(2027, 1, 10), "present")
    moved = details(date(2026, 12, 8))
    Activity.objects.filter(pk=activity.pk).update(begins_at=moved["begins_at"], ends_at=moved["ends_at"])
    correct_term(term=new, started_on=new.started_on, by=people.insider)
    assert (listed(activity), DutyYear.objects.get(mandate=people.deputy_mandate, year=2026).came) == (OLD, 1)


def count_with_base(people):
    by, rules = people.insider, replace(presets()["shigu"], base=Decimal(50))
    adopt_table(table=draw_up_table(congress=people.town, rules=rules, by=by), year=2026, basis="会议", by=by)
    count_year(people.town, 2027)


@pytest.mark.slow
def test_points_that_were_only_counted_do_not_hold_a_term(people):
    by = people.insider
    count_with_base(people)
    activity_on(people, date(2027, 1, 10), "present")
    count_year(people.town, 2027)
    before = list(YearScore.objects.order_by("mandate").values_list("mandate", "points"))
    new = change(people, date(2027, 1, 8))
    count_year(people.town, 2027)
    assert Entry.objects.filter(mandate__term=new).exists()
    take_back_term(term=new, by=by)
    assert list(YearScore.objects.order_by("mandate").values_list("mandate", "points")) == before
    with pytest.raises(DatabaseError, match="never changed"), transaction.atomic():
        Entry.objects.all().delete()


@pytest.mark.slow
@pytest.mark.parametrize("way_back", ["term", "import", "deputy"])
def test_what_was_only_calculated_holds_no_mandate_until_it_is_sealed(people, way_back):
    by = people.insider
    count_with_base(people)
    new = change(people, date(2027, 1, 8))
    count_year(people.town, 2027)
    if way_back != "term":
        begin_appraisal(congress=people.town, year=2027, scheme="halves", term=new, by=by)
    take_back = {
        "term": partial(take_back_term, term=new),
        "import": partial(undo_import, done=RosterImport.objects.latest("pk")),
        "deputy": partial(delete_deputy, deputy=Deputy.objects.get(name="路新"), reason="误录"),
    }[way_back]
    with transaction.atomic():
        seal(people.town)
        with pytest.raises(PointsSealed, match="路新"):
            take_back(by=by)
        transaction.set_rollback(True)
    take_back(by=by)
    assert not Mandate.objects.filter(deputy__name="路新").exists()


def test_a_day_before_any_term_has_nobody_to_invite(people):
    with pytest.raises(NobodyInvited, match="2024年10月31日"):
        activity_on(people, date(2024, 10, 31))


@pytest.mark.slow
def test_attendance_of_the_old_term_is_entered_after_the_change(people):
    change(people, date(2027, 1, 8))
    activity = record_sentence(
        activity=activity_on(people, date(2026, 12, 8)), line="除苏映荷请假外全部到会", by=people.insider
    )
    assert (activity.came, DutyYear.objects.get(mandate=people.deputy_mandate, year=2026).came) == (3, 1)


@pytest.mark.slow
def test_an_activity_that_is_moved_into_the_next_term_invites_that_term(people):
    change(people, date(2027, 1, 20))
    activity = activity_on(people, date(2027, 1, 19))
    for day, expected in ((20, NEW), (19, OLD)):
        version, when = activity.lock_version, details(date(2027, 1, day))
        activity = edit_activity(activity=activity, lock_version=version, by=people.insider, **when)
        assert (listed(activity), activity.invited) == (expected, len(expected))


@pytest.mark.slow
def test_a_change_of_term_moves_either_way_with_what_follows(people):
    new, by = change(people, date(2027, 1, 8)), people.insider
    activities = [activity_on(people, date(2026, 12, day), "present") for day in (25, 26, 27)]
    record = add_record(mandate=people.deputy_mandate, kind="visit_voters", day=date(2026, 12, 27), title="走访", by=by)
    before = stored(people)
    correct_term(term=new, started_on=date(2026, 12, 26), by=by)
    record.refresh_from_db()
    assert set(Mandate.objects.filter(term=people.term).values_list("ended_on", "term__ended_on")) == {
        (date(2026, 12, 25),) * 2
    }
    assert ([listed(activity) for activity in activities], record.mandate.term) == ([OLD, NEW, NEW], new)
    totals = (
        DutyYear.objects.filter(mandate__term=new)
        .order_by("mandate")
        .values_list("mandate__deputy__name", "invited", "came")
    )
    assert list(totals) == [("唐小溪", 2, 2), ("路新", 0, 0)]  # nobody has said whether 路新 came
    correct_term(term=new, started_on=date(2027, 1, 11), by=by)
    assert Term.objects.get(pk=people.term.pk).ended_on == date(2027, 1, 10)
    correct_term(term=new, started_on=date(2027, 1, 8), by=by)
    assert ([listed(activity) for activity in activities], stored(people)) == ([OLD] * 3, before)


@pytest.mark.slow
def test_a_change_entered_late_relists_what_was_held_since(people):
    activity = activity_on(people, date(2027, 1, 10), "present")
    change(people, date(2027, 1, 8))
    assert dict(activity.attendances.values_list("mandate__deputy__name", "presence")) == {
        "唐小溪": "present",
        "路新": "",
    }


@pytest.mark.slow
def test_a_gap_that_was_stored_is_shown_and_closed(people, signed_in):
    new, office = change(people, date(2027, 1, 8)), signed_in(people.insider)
    Term.objects.filter(pk=new.pk).update(started_on=date(2027, 1, 11))
    assert office.get(reverse("terms")).context["after_gap"] == [new]
    office.post(reverse("correct_term", args=[16]), {"started_on": "2027-01-11"})
    assert (office.get(reverse("terms")).context["after_gap"], listed(activity_on(people, date(2027, 1, 10)))) == (
        [],
        OLD,
    )


def test_a_term_opened_later_begins_where_the_last_one_ends(people):
    close_term(term=people.term, ended_on=date(2027, 1, 2), by=people.insider)
    open_term(congress=people.town, number=16, started_on=date(2027, 1, 8), by=people.insider)
    assert listed(activity_on(people, date(2027, 1, 7))) == OLD


@pytest.mark.slow
def test_a_change_of_term_is_taken_back_with_its_roster_roles_and_turns(people, signed_in):
    by, station = people.insider, make_station(people.insider, people.leader_mandate, people.deputy_mandate)
    plan_rota(
        station=station, first=date(2027, 2, 2), every="week", times=2, people=1, begins=time(9), ends=time(11), by=by
    )
    end_mandate(mandate=people.other_mandate, ended_on=date(2027, 1, 7), reason="调离", by=by)
    end_old_accounts(congress=people.town, by=by)
    activities = [activity_on(people, date(2027, 1, 10), "present"), activity_on(people, date(2027, 2, 1))]
    activities += [day.activity for day in coming(station)]
    before = stored(people), [listed(activity) for activity in activities]
    new = change(people, date(2027, 1, 8))
    end_old_accounts(congress=people.town, by=by)
    restaff_stations(congress=people.town, teams={station.pk: list(new.mandates.order_by("-pk"))}, by=by)
    assert [listed(activity) for activity in activities[:2]] == [NEW, NEW]
    office = signed_in(by)
    address = reverse("take_back_term", args=[16])
    assert address in office.get(reverse("term_change")).text
    assert office.post(address).status_code == 302
    assert (stored(people), [listed(activity) for activity in activities]) == before


def test_the_only_term_keeps_its_roster(people):
    with pytest.raises(TermInUse, match="唯一"):
        take_back_term(term=people.term, by=people.insider)


@pytest.mark.slow
def test_a_term_with_work_of_its_own_stays(people):
    new = change(people, date(2027, 1, 8))
    activity_on(people, date(2027, 1, 10), "present")
    before = stored(people)
    with pytest.raises(TermInUse):
        take_back_term(term=new, by=people.insider)
    for way_back in (take_back_term, reopen_term):
        with pytest.raises(TermNotLast):
            way_back(term=people.term, by=people.insider)
    assert stored(people) == before


@pytest.mark.slow
def test_a_closed_term_is_reopened(people, signed_in):
    activity_on(people, date(2027, 1, 10), "present")
    before = stored(people)
    close_term(term=people.term, ended_on=date(2027, 1, 2), by=people.insider)
    assert stored(people) != before
    signed_in(people.insider).post(reverse("reopen_term", args=[15]))
    assert stored(people) == before


@pytest.mark.slow
def test_absences_before_a_corrected_first_day_count_nowhere(people, signed_in):
    by, mandate, office = people.insider, people.deputy_mandate, signed_in(people.insider)
    table = draw_up_table(congress=people.town, rules=presets()["shigu"], by=by)
    adopt_table(table=table, year=2026, basis="主席团会议", by=by)
    activities = [activity_on(people, date(2026, 8, day), "absent") for day in (19, 20, 21)]
    add_record(mandate=mandate, kind="absent", day=date(2026, 8, 19), title="缺席", by=by)
    count_year(people.town, 2026)

    def counted():
        absences = sum(1 for _fact in verified(people.town, date(2026, 1, 1), date(2026, 12, 31), [mandate.pk]))
        return absences, DutyYear.objects.get(mandate=mandate).invited, YearScore.objects.get(mandate=mandate).points

    def correct(day):
        typed = {
            "name": "唐小溪",
            "lock_version": Deputy.objects.get(pk=mandate.deputy_id).lock_version,
            "started_on": day,
        }
        return office.post(reverse("edit_deputy", args=[mandate.deputy_id]), typed).status_code

    appraisal = begin_appraisal(congress=people.town, year=2026, scheme="rongchang", by=by)
    before, judged = counted(), list(appraisal.deputy_appraisals.filter(mandate=mandate).values())
    assert correct("2026-08-20") == 302
    assert ["唐小溪" in listed(activity) for activity in activities] == [False, True, True]
    assert (before[:2], counted()[:2]) == ((4, 3), (2, 2))
    assert counted()[2] > before[2]
    assert list(appraisal.deputy_appraisals.filter(mandate=mandate).values()) != judged
    assert [correct(day) for day in ("2024-10-31", "2027-01-15", "2027-01-14", "2024-11-01")] == [422, 422, 302, 302]
    assert counted() == before


def test_a_by_election_follows_its_successors_first_day(people):
    by = people.insider
    vacancy = end_mandate(mandate=people.deputy_mandate, ended_on=date(2026, 12, 10), reason="调离", by=by)
    held = record_by_election(mandate=vacancy, name="路新", elected_on=date(2026, 12, 20), by=by)
    for refusal, day in ((DayTooEarly, date(2026, 12, 9)), (DayInFuture, date(2027, 1, 15))):
        with pytest.raises(refusal):
            correct_first_day(mandate=held.successor, started_on=day, by=by)
    correct_first_day(mandate=held.successor, started_on=date(2026, 12, 10), by=by)
    held.refresh_from_db()
    assert held.elected_on == date(2026, 12, 10)


@pytest.mark.parametrize(
    ("column", "cell", "first"),
    [
        ("备注", "2026年8月补选", "2026-08-01"), ("备注", "2026.8.20补选为镇人大代表", "2026-08-20"),
        ("备注", "补选（2026年8月）", "2026-08-01"), ("备注", "2026年8月当选村主任", "2024-11-01"),
        ("备注", "拟于2026年8月补选", "2024-11-01"), ("备注", "补选", "2024-11-01"),
        ("当选日期", "2026/8/20", "2026-08-20"), ("补选时间", "2026年8月", "2026-08-01"),
        ("当选时间", "2024-10-31", "2024-11-01"), ("首次当选时间", "2026-08-20", "2024-11-01"),
    ],
)  # fmt: skip
def test_a_first_day_is_imported(people, column, cell, first):
    take(people, workbook(("姓名", "代表层级", column), ("路新", "乡镇级", cell)))
    assert str(Mandate.objects.get(deputy__name="路新").started_on) == first


@pytest.mark.slow
def test_an_import_corrects_a_first_day_and_can_be_undone(people):
    activity = activity_on(people, date(2026, 7, 31), "absent")
    with pytest.raises(TableErrors):
        take(people, workbook(HEAD, ("唐小溪", "女", "13900000000", "乡镇级", "2027年1月15日补选")))
    take(people, workbook(HEAD, ("唐小溪", "女", "13900000000", "乡镇级", "2026年8月补选")))
    assert listed(activity) == OLD - {"唐小溪"}
    undo_import(done=RosterImport.objects.get(), by=people.insider)
    assert listed(activity) == OLD


@pytest.mark.slow
def test_re_election_follows_from_the_rows(people, signed_in):
    change(people, date(2027, 1, 8))
    lines = {line.words: line.count for _title, part in figures(people, 2027) for line in part}
    assert (lines["连任"], lines["新任"]) == (1, 1)
    page = signed_in(people.insider).get(reverse("deputy", args=[people.deputy_mandate.deputy_id]))
    assert [mandate.is_re_elected for mandate in page.context["mandates"]] == [True, None]


@pytest.mark.slow
def test_a_rota_takes_those_in_office_on_each_day(people):
    station = make_station(people.insider, people.deputy_mandate)
    change(people, date(2027, 2, 3))
    rota = {"station": station, "every": "week", "times": 1, "people": 1, "begins": time(9), "ends": time(11)}
    assert plan_rota(first=date(2027, 2, 2), by=people.insider, **rota)
    with pytest.raises(NobodyAssigned, match="2027年2月3日"):
        plan_rota(first=date(2027, 2, 3), by=people.insider, **rota)


@pytest.mark.slow
def test_a_new_term_is_not_offered_the_old_session(people, signed_in):
    by = people.insider
    hand_over(submit(suggestion=make_suggestion(people.deputy), by=people.deputy), by, make_department(by))
    draft = make_suggestion(people.deputy, title="关于修桥的建议")
    submit(suggestion=draft, by=people.deputy)
    assert "十五届" in signed_in(by).get(reverse("accept_several")).text.partition('-own_series"')[2][:40]
    type(draft).objects.filter(pk=draft.pk).update(term=change(people, date(2027, 1, 8)))
    assert "十五届" not in signed_in(by).get(reverse("accept_several")).text


@pytest.mark.slow
def test_last_years_stars_stay_within_reach(people, signed_in):
    station = make_station(people.insider, people.deputy_mandate)
    hours = {"begins": time(9), "ends": time(11)}
    plan_rota(station=station, first=date(2026, 12, 8), every="week", times=1, people=1, by=people.insider, **hours)
    address = reverse("station_stars", args=[station.code])
    for now, year in (("2026-12-31T23:59", 2026), ("2027-01-01T00:01", 2027), ("2027-01-02T00:01", 2027)):
        with time_machine.travel(f"{now}:00+08:00"):
            office = signed_in(people.insider)
            assert f'href="?year={year - 1}"' in office.get(reverse("stars")).text
            assert f"{address}?year=2026" in office.get(reverse("stars"), {"year": 2026}).text
            page = office.get(address, {"year": 2026})
            assert page.context["rating"].shares["receptions"].of == 1
            assert "False" not in page.text
