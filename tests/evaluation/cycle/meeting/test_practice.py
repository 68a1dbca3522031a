"""Practice touches nothing real: it runs on a copy, a week before if need be, and only the record tells of it."""

import pytest
from django.apps import apps

from evaluation.base.core.models import AuditEvent
from evaluation.cycle.meeting.actions.practice import end_practice, start_practice
from evaluation.cycle.meeting.actions.run_sheet import add_remark, close_meeting, start_clock
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.actions.vote_steps import end_trial_vote, open_trial
from evaluation.cycle.meeting.errors import NotInPractice, PracticeOnly
from evaluation.cycle.meeting.models import Meeting, Remark
from evaluation.cycle.meeting.presenters.script import script_of
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.queries import cast_and_issued, deputies_without_meeting, visible_to
from evaluation.cycle.meeting.states import RemarkKind, VotingBy
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.result.actions import make_results
from evaluation.cycle.result.errors import PracticeHasNoResult
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.meeting.views import Make
from voting.actions.cast_ballot import cast_ballot
from voting.codes import new_tracker
from voting.keys import folder as key_folder

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]

LOG = {"core.auditevent"}


def dump() -> dict[str, list[dict[str, object]]]:
    """Every row of every table but the log."""
    tables = [model for model in apps.get_models(include_auto_created=True) if model._meta.label_lower not in LOG]
    return {model._meta.label: list(model._base_manager.order_by("pk").values()) for model in tables}


def as_created(here: Hall) -> None:
    """Neither agenda nor list nor vote."""


def with_slips(here: Hall) -> None:
    """Declared ready, the slips printed, one person signed in already, the officers enrolled."""
    here.prepare().call().arrive().enrol()


@pytest.mark.parametrize("prepared", [as_created, with_slips])
def test_all_tables_are_the_same_after_a_practice_but_for_the_log(hall: Make, prepared: object) -> None:
    here = hall("county")
    assert callable(prepared)
    prepared(here)
    real, before = here.fresh(), dump()

    here.meeting = copy = start_practice(meeting=real, by=here.by)
    assert start_practice(meeting=real, by=here.by) == copy, "two people practise together"
    here.arrive().do("sign_in", "quorum", "scrutineers", "box")
    start_clock(agenda_item=here.place(), by=here.by)
    add_remark(agenda_item=here.place(), kind=RemarkKind.COMMENT, text="演练发言", by=here.by)
    here.do("report:1", "report:2", "questions").hand_out().do("slips")
    slips = list(open_trial(meeting=here.fresh(), by=here.by, count=2).secrets)
    trackers = [new_tracker(), new_tracker()]
    cast_ballot(code=here.poll.code, secret=slips[0], marks="02", trackers=trackers)
    assert sentence(here.fresh(), RunSheetStep("close_vote")).endswith("投票结束。")
    assert cast_and_issued(here.poll) == (1, 7), "one trial ballot, and all seven have drawn"
    report = end_trial_vote(meeting=here.meeting, by=here.by)
    here.do("count", "certify", "announce", "leadership", "close")
    assert report.trial_counts == ((1, 0, 0, 0, 0), (0, 0, 1, 0, 0))
    with pytest.raises(PracticeOnly):
        close_meeting(meeting=here.meeting, by=here.by)
    with pytest.raises(PracticeHasNoResult):
        make_results(meeting=here.meeting, by=here.by)

    assert end_practice(meeting=here.meeting, by=here.by) == real
    assert dump() == before
    assert not list(key_folder.folder().glob("*-trial.json"))
    record = AuditEvent.objects.values_list("action", flat=True)
    assert {"meeting.start_practice", "meeting.end_practice"} <= set(record)
    with pytest.raises(NotInPractice):
        end_practice(meeting=real, by=here.by)


def test_while_somebody_practises_the_real_meeting_is_prepared_as_always(hall: Make) -> None:
    here = hall()
    copy = start_practice(meeting=here.meeting, by=here.by)
    Remark.objects.create(agenda_item=copy.deputies.all()[0], kind=RemarkKind.COMMENT, text="演练发言", by=here.by)
    assert not Remark.objects.filter(
        agenda_item__assessment=here.assessments[0], agenda_item__meeting__practice_of=None
    ).exists()
    assert list(visible_to(here.by)) == list(Meeting.objects.all()) == [here.meeting]
    assert set(deputies_without_meeting(here.meeting)) == set(here.assessments)
    here.prepare()
    assert call_vote(meeting=here.meeting, by=here.by).state == "prepared"


@pytest.mark.parametrize("way", VotingBy.values)
def test_the_chair_rehearses_the_lines_of_the_real_way_of_voting(hall: Make, way: str) -> None:
    here = hall("county")
    Meeting.objects.update(voting_by=way)
    script = script_of(start_practice(meeting=here.fresh(), by=here.by))
    assert (script.by_phone, script.phone_only) == (way != "paper", way == "phone")
