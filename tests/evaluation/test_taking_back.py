"""Who may take what back, what stands in the way, and what the people who were told then read."""

from datetime import timedelta

import pytest
from django.urls import reverse

from evaluation.base.cases.errors import StepBuiltOn
from evaluation.base.cases.models import Step
from evaluation.base.core.errors import ChangedMeanwhile, NotAllowed, ReasonMissing
from evaluation.base.core.models import AuditEvent, Job, Notice, Recording
from evaluation.base.core.recording import recording
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.actions.checking import ask_to_check, object_to_appraisal
from evaluation.outcomes.appraisal.actions.taking_back import delete_appraisal
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.points import actions as points
from evaluation.outcomes.points.actions import take_back_adoption
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.public import actions as public
from evaluation.work.duty.actions.attendance import record_attendance
from evaluation.work.duty.actions.records import check_record
from evaluation.work.duty.actions.taking_back import delete_activity, delete_record, reopen_activity, take_back_decision
from evaluation.work.duty.attendance.text import Mark
from evaluation.work.duty.errors import DeputiesReplied
from evaluation.work.duty.models import Activity, DutyYear, Record
from evaluation.work.library import actions as library
from evaluation.work.station.actions import concerns, taking_back
from evaluation.work.station.presenters import SlipPage
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.raisers import edit, rate, sign, withdraw
from evaluation.work.suggestion.actions.taking_back import take_back_step
from evaluation.work.suggestion.errors import ReplyIsPublic
from evaluation.work.suggestion.models import Suggestion
from tests import factories
from tests.evaluation.test_random_walks import cast  # noqa: F401 - a fixture
from tests.walker.walker import reload
from tests.walker.world import World


@pytest.fixture
def world(cast):  # noqa: F811
    return World(cast)


def take_back(row, by, **more):
    return take_back_step(suggestion=row, by=by, reason="点错了", **more)


def answered(world):
    return answer(suggestion=world.suggestion_in_hand, text="已更换", contact="路平", by=world.cast.lead_unit)


@pytest.mark.slow
def test_steps_go_back_one_by_one_and_a_second_press_takes_no_second_step(world, signed_in):
    row, unit = answered(world), world.cast.lead_unit
    seen = row.steps.last().pk
    assert take_back(row, unit, seen=seen).state == "handling"
    with pytest.raises(ChangedMeanwhile):
        take_back(row, unit, seen=seen)
    assert take_back(row, unit).state == "handed_over"
    assert take_back(row, world.by).state == "numbered"
    assert (take_back(row, world.by).state, reload(row).number) == ("submitted", None)
    assert not Record.objects.filter(kind="suggestion").exclude(state="withdrawn")
    page = signed_in(world.people.deputy).get(reverse("suggestion", args=[row.code])).text
    assert page.count("（已撤销）") == 4
    assert "已更换" not in page


@pytest.mark.slow
def test_the_office_cannot_take_back_a_deputys_own_rating(world):
    row, deputy = answered(world), world.people.deputy
    rate(suggestion=row, process="not", result="not", reason="没有修", by=deputy)
    for other in (world.by, world.cast.lead_unit, world.people.other_deputy):
        with pytest.raises(NotAllowed):
            take_back(row, other)
    take_back(row, deputy)
    assert not row.signers.filter(ratings__isnull=False)


@pytest.mark.slow
def test_a_reply_on_the_public_pages_is_taken_down_first_and_the_next_is_reviewed_anew(world):
    row, unit = answered(world), world.cast.lead_unit
    public.approve_suggestion(suggestion=row, by=world.by)
    with pytest.raises(ReplyIsPublic):
        take_back(row, unit)
    public.withhold_suggestion(suggestion=row, by=world.by)
    assert reload(take_back(row, unit)).approval.seen_turn == 0


def test_a_submission_is_not_taken_back_past_an_edit(world):
    row, deputy = world.draft_suggestion, world.people.deputy
    sign(suggestion=row, by=world.people.other_deputy)
    text = {
        "title": "另一件事",
        "situation": "路坏了",
        "proposal": "请修",
        "wished": "",
        "others": [world.people.other_mandate],
    }
    edit(suggestion=row, lock_version=row.lock_version, by=deputy, **text)
    with pytest.raises(StepBuiltOn):
        take_back(row, world.people.other_deputy)


@pytest.mark.parametrize("last", ["receive", "answer", "withdraw"])
def test_a_step_of_an_earlier_release_is_taken_back_by_its_history(world, last):
    row, by = world.suggestion_in_hand, world.by if last == "withdraw" else world.cast.lead_unit
    before = Suggestion.objects.values().get(pk=row.pk) | {"state": "handed_over" if last == "receive" else "handling"}
    if last == "answer":
        answered(world)
    elif last == "withdraw":
        withdraw(suggestion=row, by=by)
    Step.objects.update(changes=None)
    take_back(row, by)
    assert Suggestion.objects.values().get(pk=row.pk) == before
    assert not row.replies.exists()
    assert {record.state for record in Record.objects.filter(kind="suggestion")} == {"verified"}


@pytest.mark.parametrize("stores_changes", [True, False])
def test_a_voter_reads_why_a_reply_was_taken_back_but_not_the_reply(world, stores_changes):
    concerns.answer(concern=world.concern, words="给别人的答复", by=world.by)
    if not stores_changes:
        Step.objects.update(changes=None)
    concern = taking_back.take_back_step(concern=world.concern, reason="答复错了对象", by=world.by)
    assert concern.state == "heard"
    assert [step["note"] for step in SlipPage(concern).steps] == ["答复错了对象", "", ""]


def test_the_office_cannot_take_back_a_voters_not_resolved(world):
    concerns.answer(concern=world.concern, words="已修", by=world.by)
    concerns.reopen(concern=world.concern, by=world.cast.system)
    with pytest.raises(NotAllowed):
        taking_back.take_back_step(concern=world.concern, reason="不算", by=world.by)


def test_an_appraisal_that_deputies_saw_is_deleted_only_with_a_reason_which_they_read(world):
    begun = begin_appraisal(congress=world.people.town, year=2026, scheme="rongchang", by=world.by)
    ask_to_check(appraisal=begun, check_until=world.today + timedelta(7), by=world.by)
    object_to_appraisal(row=begun.deputy_appraisals.get(mandate=world.mandate), words="少计", by=world.people.deputy)
    with pytest.raises(ReasonMissing):
        delete_appraisal(appraisal=begun, by=world.by)
    delete_appraisal(appraisal=begun, reason="年度选错", by=world.by)
    assert not Appraisal.objects.exists()
    assert Notice.objects.get(user=world.user).facts["reason"] == "年度选错"
    assert AuditEvent.objects.get(action="appraisal.delete").facts == {
        "year": 2026,
        "reason": "年度选错",
        "objections": 1,
    }


def test_an_activity_that_was_held_twice_over_stops_counting_and_can_go(world):
    first, twin = (factories.make_activity(world.by, days=-2) for _ in range(2))
    for activity in (first, twin):
        record_attendance(activity=activity, marks={world.mandate.pk: Mark("present")}, rest="absent", by=world.by)
    reopen_activity(activity=twin, reason="重复录入", by=world.by)
    assert DutyYear.objects.get(mandate=world.mandate).came == 1
    delete_activity(activity=twin, by=world.by)
    assert list(Activity.objects.all()) == [first]


def test_an_activity_to_which_a_deputy_replied_is_not_deleted(world):
    with pytest.raises(DeputiesReplied):
        delete_activity(activity=world.invitation.activity, by=world.by)


def test_a_check_that_is_taken_back_restores_the_claimed_quantity(world):
    check_record(record=world.record, quantity=5, by=world.by)
    record = take_back_decision(record=world.record, reason="数量看错", by=world.by)
    assert (record.state, record.quantity) == ("claimed", 1)


def test_deleting_entered_points_takes_them_back_at_once(world):
    record = points.enter_points(mandate=world.mandate, line="station_duty", day=world.today, by=world.by)
    assert YearScore.objects.get(mandate=world.mandate).points > 0
    delete_record(record=record, by=world.by)
    assert YearScore.objects.get(mandate=world.mandate).points == 0


def test_removing_a_new_version_makes_the_former_current_again(world):
    old, new = (
        library.add_text(congress=world.people.town, shelf="law", text="办法\n第一条 内容", replaces=True, by=world.by)
        for _ in range(2)
    )
    library.remove_text(text=new, by=world.by)
    assert reload(old).is_current


@pytest.mark.slow
def test_the_office_takes_back_a_reply_that_it_recorded_and_the_recording_is_withdrawn(world, signed_in):
    row, clerk = world.suggestion_in_hand, recording(world.by, on=world.today, note="来函")
    answer(suggestion=row, text="已更换", contact="路平", by=clerk)
    assert take_back(row, world.by).state == "handling"
    assert Recording.objects.get(action="suggestion.answer").withdrawn_at
    assert "（已撤销）" in signed_in(world.by).get(reverse("suggestion", args=[row.code])).text


def test_without_the_only_table_no_points_remain_and_adopting_it_again_counts_anew(world, signed_in):
    table = points.adopt_table(table=world.points_table, year=world.today.year, basis="主席团", by=world.by)
    mandate = world.people.deputy_mandate
    points.enter_points(mandate=mandate, line="station_duty", day=world.today, by=world.by)
    take_back_adoption(table=table, reason="尚未上会", by=world.by)
    assert not YearScore.objects.exists()
    assert signed_in(world.by).get(reverse("points_of", args=[mandate.pk]), follow=True).status_code < 500
    jobs = Job.objects.count()
    points.adopt_table(table=table, year=world.today.year, basis="主席团", by=world.by)
    assert Job.objects.count() == jobs + 1
