"""From a flag to an accepted resignation. People decide each step, and each can be taken back."""

from dataclasses import fields
from datetime import date, datetime, timedelta
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.urls import reverse

from documents.papers import render
from evaluation.base.core.calendar import SHANGHAI
from evaluation.base.core.errors import DayInFuture, NotAllowed
from evaluation.base.core.forms.recording import DAY
from evaluation.base.core.models import AuditEvent, Notice, Scan, Todo
from evaluation.base.core.recording import recording
from evaluation.base.roster.actions.mandates import resume_mandate
from evaluation.base.roster.models import Congress, Mandate, Term
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.count.standings import CountedLine, Standing
from evaluation.cycle.result.models import Talk
from evaluation.outcomes.appraisal.models import Appraisal, YearOutcome
from evaluation.outcomes.succession import errors
from evaluation.outcomes.succession.actions import exits
from evaluation.outcomes.succession.actions.seats import change_term, record_by_election
from evaluation.outcomes.succession.grounds import BY_LAW, Grounds
from evaluation.outcomes.succession.models import ExitCase
from evaluation.outcomes.succession.papers import papers_of, seat_in_words
from evaluation.outcomes.succession.presenters.exits import flagged
from evaluation.outcomes.succession.queries import visible_to
from evaluation.work.duty.models import Activity
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import join
from tests.todos import refresh_all

TODAY = date(2026, 12, 26)


@pytest.fixture(autouse=True)
def _late_december():
    with time_machine.travel("2026-12-26T10:00:00+08:00"):
        yield


def on(people, day):
    return recording(people.insider, on=date(2026, 12, day))


def flags(people):
    return [(flag.ground.key, flag.evidence) for _mandate, raised in flagged(people.insider) for flag in raised]


def poor(people, *years):
    YearOutcome.objects.bulk_create(YearOutcome(mandate=people.deputy_mandate, year=y, is_poor=True) for y in years)


def resigned(people, mandate):
    case = exits.open_case(mandate=mandate, grounds=["own_wish"], by=people.insider)
    exits.record_resignation(case=case, by=on(people, 10))
    return case


def text_of(case, key):
    return "".join(lines_of(render(papers_of(ExitCase.objects.get(pk=case.pk))[key])))


@pytest.mark.parametrize(
    ("years", "evidence"),
    [((2026,), None), ((2024, 2026), None), ((2025, 2026), "2025年、2026年"), ((2024, 2025, 2026), "2025年、2026年")],
)
def test_two_poor_years_in_a_row_raise_a_flag_and_nothing_else(people, years, evidence):
    poor(people, *years)
    assert flags(people) == ([("poor_years", evidence)] if evidence else [])
    assert not ExitCase.objects.exists()


@pytest.mark.parametrize(
    ("answers", "is_raised"),
    [([""], False), (["", "excused"], False), (["", "leave_asked"], False), (["", "not_excused"], True)],
)
def test_only_sessions_missed_without_approval_count(people, answers, is_raised):
    for month, answer in enumerate(answers, 1):
        at = datetime(2026, month, 5, 9, tzinfo=SHANGHAI)
        session = Activity.objects.create(
            congress=people.town,
            kind="session",
            title="人代会",
            begins_at=at,
            ends_at=at,
            state="held",
            made_by=people.insider,
        )
        for mandate in (people.deputy_mandate, people.other_mandate):  # the second is a guest from the district
            session.attendances.create(mandate=mandate, presence="absent", answer=answer)
    assert [key for key, _evidence in flags(people)] == ["absent"] * is_raised


def test_an_answered_flag_returns_only_on_a_new_occasion(people):
    poor(people, 2024, 2025)
    case = exits.open_case(mandate=people.deputy_mandate, grounds=["poor_years"], by=people.insider)
    exits.close_case(case=case, people="主席团", text="因病，已康复", by=people.insider)
    assert flags(people) == []
    poor(people, 2026)
    assert flags(people) == [("poor_years", "2025年、2026年")]


def test_an_office_has_its_own_list(people, signed_in):
    poor(people, 2025, 2026)
    Appraisal.objects.create(congress=people.town, year=2026, data={"poor_years": 3})
    office, sent = signed_in(people.insider), {"used": ["poor_years"], "text": "两年未述职"}
    assert "poor_years" not in office.get(reverse("set_grounds")).context["form"].fields
    assert office.post(reverse("set_grounds"), sent).status_code == 422  # no source
    office.post(reverse("set_grounds"), sent | {"source": "本镇办法第九条"})
    assert [ground.text for ground in Grounds(people.town.pk).used.values()] == ["届内连续3年考核不合格", "两年未述职"]
    assert flags(people) == []
    with pytest.raises(errors.NoGround):
        exits.open_case(mandate=people.deputy_mandate, grounds=["health"], by=people.insider)


def test_an_office_without_an_appraisal_sets_the_years_in_its_list(people, signed_in):
    for sent, stored in ((3, 3), (2, None)):
        signed_in(people.insider).post(reverse("set_grounds"), {"used": ["poor_years"], "poor_years": sent})
        assert (Grounds(people.town.pk).poor_years, Grounds(people.town.pk).own_years) == (sent, stored)


@pytest.mark.parametrize(("stored", "kept"), [(2, None), (3, 3)])
def test_a_list_keeps_another_number_of_years_until_it_is_given_up(people, signed_in, stored, kept):
    listed = exits.set_grounds(congress=people.town, used=["poor_years"], poor_years=stored, by=people.insider)
    upgrade = import_module("evaluation.outcomes.succession.migrations.0004_years_of_the_appraisal")
    upgrade.follow_the_appraisal(apps, connection.schema_editor())
    listed.refresh_from_db()
    assert listed.poor_years == kept
    Appraisal.objects.create(congress=people.town, year=2026, data={"poor_years": 4})
    office = signed_in(people.insider)
    for sent, years in ((kept or "", kept or 4), ("", 4)):
        assert office.post(reverse("set_grounds"), {"used": ["poor_years"], "poor_years": sent}).status_code == 302
        assert Grounds(people.town.pk).poor_years == years


def test_a_final_appraisal_asks_the_office_until_a_case_is_opened(people):
    appraisal = Appraisal.objects.create(congress=people.town, year=2026, data={})
    appraisal.deputy_appraisals.create(mandate=people.deputy_mandate, talk=True, band="不称职")
    assert flags(people) == []
    Appraisal.objects.update(
        state="final", finalised_at=datetime(2026, 12, 20, tzinfo=SHANGHAI), finalised_by=people.insider
    )
    refresh_all(Appraisal)
    asked = Todo.objects.filter(kind__startswith="succession").values_list("kind", flat=True)
    assert (flags(people), list(asked.all())) == ([("appraisal", "2026年，不称职")], ["succession.look"])
    case = exits.open_case(mandate=people.deputy_mandate, grounds=["appraisal"], by=people.insider)
    assert list(asked.all()) == ["succession.go_on"]
    exits.delete_case(case=case, by=people.insider)
    assert list(asked.all()) == ["succession.look"]


LINE = {field.name: "" for field in fields(CountedLine)} | {"counts": [3, 5, 20]}
RANKED = {field.name: None for field in fields(Standing)} | {
    "kind": "grade",
    "grade": "称职",
    "scale": ["优秀", "称职", "不称职"],
    "lines": [LINE],
    "deciding": LINE,
}


@pytest.mark.parametrize(
    ("facts", "evidence"),
    [
        ({"grade": ""}, ["2026年"]),
        ({"grade": "称职", "standing_json": RANKED | {"last": True}}, ["2026年，称职"]),
        ({"grade": "称职", "standing_json": RANKED | {"last": False}}, []),
        ({"grade": "称职"}, []),
    ],
)
def test_a_result_is_also_poor_by_its_votes_or_its_place(people, facts, evidence):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 3), ("称职", 5), ("不称职", 20), state="fed_back", **facts)
    assert flags(people) == [("poor_result", words) for words in evidence]


def test_a_talk_after_a_poor_result_is_not_typed_twice(people, signed_in):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    result = make_result(about, ("优秀", 3), ("称职", 5), ("不称职", 20), state="fed_back", grade="不称职")
    talk = Talk.objects.create(
        result=result, day=date(2026, 12, 3), talked_by="祝溪", summary="谈过", by=people.insider
    )
    assert flags(people) == [("poor_result", "2026年，不称职")]
    case = exits.open_case(mandate=people.deputy_mandate, grounds=["poor_result"], by=people.insider)
    page = signed_in(people.insider).get(reverse("record_exit_step", args=[case.code, "talked"]), {"talk": talk.pk})
    assert [field.value() for field in page.context["form"]][:4] == [talk.day, "祝溪", None, "谈过"]


@pytest.mark.slow
def test_the_clerk_records_the_whole_way_with_real_days_and_papers(people, signed_in):
    poor(people, 2025, 2026)
    office, mandate = signed_in(people.insider), Mandate.objects.filter(pk=people.deputy_mandate.pk)
    office.post(reverse("open_exit_case", args=[mandate.get().pk]), {"grounds": ["poor_years"]})
    case = ExitCase.objects.get()
    assert set(papers_of(case)) == {"talk-form", "resignation"}
    for day, kind in enumerate(("talked", "decided", "advised", "resigned", "accepted"), 10):
        assert mandate.get().ended_on is None
        scan = SimpleUploadedFile(f"{kind}.pdf", b"%PDF-1.4")
        sent = {"recorded_on": f"2026-12-{day}", "people": "镇人大六次会议", "text": "长期在外", "recorded_scans": scan}
        page = office.post(reverse("record_exit_step", args=[case.code, kind]), sent, follow=True)
        assert f"{kind}.pdf" in page.text
    assert mandate.values_list("ended_on", "end_reason").get() == (date(2026, 12, 14), "辞职被接受")
    assert "2026年12月10日，已就有关情况与您约谈" in text_of(case, "advice")
    assert "届内连续2年考核不合格（2025年、2026年）" in text_of(case, "talk-1")
    assert "2026年12月14日，镇人大六次会议决定接受" in text_of(case, "notice")
    assert "考核" not in text_of(case, "notice") + text_of(case, "decision")
    assert reverse("record_by_election", args=[mandate.get().pk]) in page.text
    assert not Todo.objects.filter(kind__startswith="succession").exists()
    assert not Notice.objects.filter(user=people.deputy.user).exists()
    assert "长期在外" not in str(list(AuditEvent.objects.values_list("facts")))
    exits.take_back_step(step=case.steps.last(), by=people.insider)
    assert (Scan.objects.count(), "（草案）" in text_of(case, "decision")) == (4, True)


def test_steps_keep_their_order_and_their_days(people):
    case = exits.open_case(mandate=people.deputy_mandate, grounds=["health"], by=people.insider)
    with pytest.raises(errors.OutOfOrder):
        exits.accept_resignation(case=case, people="人代会", by=people.insider)
    talk = exits.record_talk(case=case, people="祝溪", text="谈过", by=on(people, 10))
    with pytest.raises(errors.DayOutOfOrder):
        exits.decide_to_advise(case=case, people="主席团", by=on(people, 9))
    with pytest.raises(DayInFuture):
        exits.decide_to_advise(case=case, people="主席团", by=on(people, 27))
    exits.decide_to_advise(case=case, people="主席团", by=on(people, 10))
    with pytest.raises(errors.DayOutOfOrder):
        exits.correct_step(step=talk, day=date(2026, 12, 11), people="祝溪", text="谈过", by=people.insider)
    exits.correct_step(step=talk, day=date(2026, 12, 9), people="何清", text="谈过", by=people.insider)
    assert "2026年12月9日" in text_of(case, "talk-1")
    with pytest.raises(errors.NotTheLastStep):
        exits.take_back_step(step=talk, by=people.insider)


@pytest.mark.slow
def test_a_resignation_ends_the_mandate_although_the_next_term_was_entered_ahead(people, signed_in):
    by, mandate = people.insider, people.deputy_mandate
    case = resigned(people, mandate)
    change_term(congress=people.town, number=16, started_on=date(2027, 2, 1), by=by)
    assert "2027" not in signed_in(by).get(reverse("exit_case", args=[case.code])).content.decode()
    accepted = exits.accept_resignation(case=case, people="人代会", by=on(people, 20))
    assert Mandate.objects.get(pk=mandate.pk).ended_on == date(2026, 12, 20)
    exits.take_back_step(step=accepted, by=by)
    assert Mandate.objects.get(pk=mandate.pk).ended_on == date(2027, 1, 31)


@pytest.mark.slow
def test_taking_back_an_acceptance_restores_seat_and_role_unless_the_seat_is_filled(people):
    by, mandate = people.insider, people.leader_mandate
    case = resigned(people, mandate)
    accepted = exits.accept_resignation(case=case, people="人代会", by=on(people, 20))
    people.colleague.refresh_from_db()
    assert people.colleague.ended_at
    with pytest.raises(errors.ResignationStands):
        resume_mandate(mandate=mandate, by=by)
    assert exits.take_back_step(step=accepted, by=by).state == "resigned"
    people.colleague.refresh_from_db()
    assert (Mandate.objects.get(pk=mandate.pk).ended_on, people.colleague.ended_at) == (None, None)
    accepted = exits.accept_resignation(case=case, people="人代会", by=on(people, 21))
    record_by_election(mandate=mandate, name="路新", elected_on=TODAY - timedelta(days=1), by=by)
    with pytest.raises(errors.SeatFilled):
        exits.take_back_step(step=accepted, by=by)
    assert case.steps.count() == 2


@pytest.mark.parametrize(("number", "words"), [(6, "六"), (10, "十"), (15, "十五"), (20, "二十"), (21, "二十一")])
def test_papers_name_the_seat_as_an_office_does(number, words):
    congress, mandate = (
        Congress(name="临江县人大常委会", level="county"),
        Mandate(term=Term(number=number, started_on=date(2021, 12, 1)), level="county"),
    )
    assert seat_in_words(congress, mandate) == f"临江县第{words}届人民代表大会代表"


def test_a_town_prints_no_decision_about_a_deputy_of_the_district(people):
    case = resigned(people, people.other_mandate)
    exits.accept_resignation(case=case, people="区人大常委会", by=people.insider)
    assert papers_of(ExitCase.objects.get()) == {}


@pytest.mark.slow
@pytest.mark.parametrize("ground", BY_LAW)
def test_where_the_law_ends_a_mandate_nobody_is_advised_or_left_in_office(people, signed_in, ground):
    by, office = people.insider, signed_in(people.insider)
    case = exits.open_case(mandate=people.deputy_mandate, grounds=["health", ground], by=by)
    exits.record_talk(case=case, people="祝溪", text="谈过", by=on(people, 10))
    with pytest.raises(errors.EndsByLaw):
        exits.decide_to_advise(case=case, people="主席团", by=by)
    with pytest.raises(errors.EndsByLaw):
        exits.close_case(case=case, people="主席团", text="继续任职", by=by)
    assert "登记代表资格终止" in office.get(reverse("exit_case", args=[case.code])).text
    assert set(papers_of(ExitCase.objects.get())) == {"talk-1", "report"}
    assert office.post(reverse("record_exit_step", args=[case.code, "ended"]), {DAY: "2026-12-20"}).status_code == 302
    assert Mandate.objects.get(pk=case.mandate_id).ended_on == date(2026, 12, 20)
    report, notice = text_of(case, "report"), text_of(case, "termination")
    assert f"大会实有代表{people.term.mandates.filter(level='town', ended_on=None).count()}名" in notice
    assert all(words in report for words in ("青禾镇人大：", BY_LAW[ground], "青禾镇人大代表资格审查委员会"))
    assert (BY_LAW[ground] in notice, "主席团" in notice, "身体" in report) == (
        ground in {"moved", "transferred", "died"},
        False,
        False,
    )
    exits.take_back_step(step=case.steps.last(), by=by)
    assert Mandate.objects.get(pk=case.mandate_id).ended_on is None
    untrue = {DAY: "2026-12-21", "people": "主席团", "text": "记录有误", "untrue": "on"}
    assert office.post(reverse("record_exit_step", args=[case.code, "closed"]), untrue).status_code == 302


def test_a_towns_congress_announces_a_resignation_itself(people):
    case = resigned(people, people.deputy_mandate)
    with pytest.raises(errors.NoGroundInLaw):
        exits.record_end_by_law(case=case, by=people.insider)
    exits.accept_resignation(case=case, people="人代会", by=people.insider)
    assert papers_of(ExitCase.objects.get())["notice"].round.issuer == "青禾镇人大"
    assert "辞职被接受" in text_of(case, "report")


def test_nobody_reads_or_runs_their_own_case_in_any_role(people):
    poor(people, 2025, 2026)
    selves = [join(people.deputy.user, people.town, role) for role in (Role.ORGANISER, Role.PRESIDIUM)]
    assert [flagged(by) for by in selves] == [[], []]
    case = resigned(people, people.deputy_mandate)
    others = [people.deputy, people.colleague, people.administrator, people.superior, people.stranger]
    assert [by for by in (*selves, *others, people.presidium) if visible_to(by).exists()] == [people.presidium]
    for by in (selves[0], people.presidium):
        with pytest.raises(NotAllowed):
            exits.close_case(case=case, people="本人", text="不辞", by=by)
