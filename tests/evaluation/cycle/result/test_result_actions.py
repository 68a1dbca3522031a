"""From the certified count to the deputy's own answer: who tells, who is told, who sees what."""

import json
from collections.abc import Callable
from datetime import date

import pytest
import time_machine

from evaluation.base.roster.errors import NotAllowed, NotYourself
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.presenters.outcome import outcomes_of
from evaluation.cycle.plan.actions.editing import amend_plan
from evaluation.cycle.result.actions import (
    acknowledge_result,
    announce_results,
    answer_objection,
    feed_back,
    keep_results_private,
    make_results,
    raise_objection,
    write_letter,
)
from evaluation.cycle.result.errors import (
    AlreadyNotified,
    LateObjection,
    NoResultYet,
    NotCertified,
    NoText,
    NotOnTheSpot,
    OnTheSpot,
    WrongState,
)
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import last_day_to_object, measures_due, results_of, visible_to
from evaluation.cycle.result.states import ResultState
from tests.evaluation.cycle.meeting.hall import Hall
from tests.replay import replayed
from voting.actions.enrol_officer import renew_pin
from voting.actions.void_poll import void_poll
from voting.errors import ResultAltered
from voting.models import Poll
from voting.queries.results import totals_bytes
from voting.specs import SecondOfficer
from voting.states import State

pytestmark = pytest.mark.django_db(transaction=True)

Make = Callable[..., Hall]
GOOD = ("00",) * 6


@pytest.fixture
@replayed
def town(hall: Make) -> Hall:
    """A town meeting whose count is certified: the deputy's result, then the leader's own."""
    here = hall("town").to_certified(*GOOD)
    keep_results_private(meeting=here.meeting, by=here.by)
    return here


@pytest.fixture
@replayed
def county(hall: Make) -> Hall:
    here = hall("county").to_certified(*GOOD)
    announce_results(meeting=here.meeting, by=here.by)
    return here


def of_deputy(here: Hall) -> Result:
    return Result.objects.get(assessment=here.assessments[0])


def of_leader(here: Hall) -> Result:
    return Result.objects.get(assessment=here.assessments[1])


@pytest.mark.slow
def test_there_is_no_result_before_certification(hall: Make) -> None:
    here = hall("county").to_speeches()
    with pytest.raises(NotCertified):
        make_results(meeting=here.meeting, by=here.by)


@pytest.mark.slow
def test_making_results_again_changes_nothing(county: Hall) -> None:
    before = list(Result.objects.values())
    make_results(meeting=county.meeting, by=county.by)
    announce_results(meeting=county.meeting, by=county.by)
    assert list(Result.objects.values()) == before


@pytest.mark.slow
@pytest.mark.parametrize("planted", ["grade", "counts", "sheet"])
def test_a_result_planted_in_the_database_is_not_announced(hall: Make, planted: str) -> None:
    here = hall("county").to_certified(*GOOD)
    if planted == "sheet":
        Poll.objects.update(state=State.ANNOUNCED, totals=here.poll.totals.replace(" 6,", " 5,"))
    else:
        make_results(meeting=here.meeting, by=here.by)
        if planted == "grade":
            Result.objects.update(grade="不称职")
        else:
            GradeCount.objects.update(count=2)
    with pytest.raises(ResultAltered):
        announce_results(meeting=here.meeting, by=here.by)


@pytest.mark.slow
def test_a_plan_without_a_rule_gives_counts_and_no_grade(hall: Make) -> None:
    here = hall("county", grading=None).to_certified(*GOOD)
    result = make_results(meeting=here.meeting, by=here.by)[0]
    assert (result.grade, result.rule_text, result.base) == ("", "", 6)


@pytest.mark.slow
def test_the_share_of_valid_ballots_leaves_out_the_invalid_lines_of_this_deputy(hall: Make) -> None:
    """优秀 3, 不称职 2 and 2 blank lines that are invalid: 3 of 5 is more than half, wherever it stands."""
    scale = ["优秀", "称职", "基本称职", "不称职", "差"]
    step = {"grade": "优秀", "counts": ["优秀"], "op": ">", "share": "1/2"}
    rule = {"base": "valid", "steps": [step], "otherwise": "不称职"}
    here = hall("county", voters=7, scale=scale, grading=rule, blank_is="invalid")
    here.to_certified("00", "00", "00", "30", "30", "-0", "-0")
    announce_results(meeting=here.meeting, by=here.by)
    result, shown = of_deputy(here), outcomes_of(here.meeting)[0]
    signed = json.loads(totals_bytes(here.poll))["questions"][0]
    assert (result.grade, result.base, result.invalid_rows) == ("优秀", 5, 2)
    assert (shown.grade, shown.invalid) == ("优秀", 2)
    assert (signed["base"], signed["percent"][0]) == (5, "60.0")


@pytest.mark.slow
def test_private_results_are_not_announced(town: Hall) -> None:
    with pytest.raises(NotOnTheSpot):
        announce_results(meeting=town.meeting, by=town.by)


@pytest.mark.slow
def test_public_results_are_not_kept_back(county: Hall) -> None:
    with pytest.raises(OnTheSpot):
        keep_results_private(meeting=county.meeting, by=county.by)


@pytest.mark.slow
def test_the_leader_tells_the_deputy_and_the_deputy_takes_note(town: Hall) -> None:
    told = feed_back(result=of_deputy(town), text="履职认真，希望多到联络站接待群众。", by=town.people.colleague)
    assert (told.state, told.notified_by) == (ResultState.FED_BACK, town.people.colleague)
    done = acknowledge_result(result=told, by=town.people.deputy)
    assert done.state == ResultState.ACKNOWLEDGED
    assert done.acknowledged_at is not None
    with pytest.raises(WrongState):
        acknowledge_result(result=done, by=town.people.deputy)


def test_a_leader_gets_their_own_result_only_from_the_substitute(town: Hall) -> None:
    """Town scheme: the leader is a deputy too; the plan names a substitute."""
    with pytest.raises(NotYourself):
        feed_back(result=of_leader(town), text="很好", by=town.people.colleague)
    feed_back(result=of_leader(town), text="群众评价较好。", by=town.people.other_leader)
    assert of_leader(town).state == ResultState.FED_BACK


def test_the_leader_of_another_group_does_not_tell(town: Hall) -> None:
    with pytest.raises(NotAllowed):
        feed_back(result=of_deputy(town), text="很好", by=town.people.other_leader)


def test_a_leader_tells_without_writing_an_evaluation(town: Hall) -> None:
    told = feed_back(result=of_deputy(town), text=" ", by=town.people.colleague)
    assert (told.state, told.feedback_text) == ("fed_back", "")


@pytest.mark.slow
def test_an_objection_is_raised_answered_and_then_acknowledged(town: Hall) -> None:
    feed_back(result=of_deputy(town), text="意见如下。", by=town.people.colleague)
    with pytest.raises(NoText):
        raise_objection(result=of_deputy(town), text="", by=town.people.deputy)
    raise_objection(result=of_deputy(town), text="有一票应属有效。", by=town.people.deputy)
    with pytest.raises(WrongState):
        acknowledge_result(result=of_deputy(town), by=town.people.deputy)
    with pytest.raises(NoText):
        answer_objection(result=of_deputy(town), answer="", by=town.people.colleague)
    answer_objection(result=of_deputy(town), answer="经监票人复核，计票无误。", by=town.people.colleague)
    assert of_deputy(town).state == ResultState.ANSWERED
    assert acknowledge_result(result=of_deputy(town), by=town.people.deputy).state == ResultState.ACKNOWLEDGED


@pytest.mark.slow
def test_an_objection_has_a_last_day_that_an_amendment_moves(town: Hall) -> None:
    """Told on Monday the 30th; five days end on Saturday, so that the last day is the Monday after."""
    with time_machine.travel("2026-11-30 15:00+08:00", tick=False):
        feed_back(result=of_deputy(town), text="意见如下。", by=town.people.colleague)
    assert last_day_to_object(of_deputy(town)) == date(2026, 12, 7)
    with time_machine.travel("2026-12-08 00:10+08:00", tick=False):
        with pytest.raises(LateObjection) as refused:
            raise_objection(result=of_deputy(town), text="请复核。", by=town.people.deputy)
        assert refused.value.facts["day"] == "2026年12月7日"
        amend_plan(
            plan=town.plan,
            lock_version=town.plan.lock_version,
            reason="代表外出",
            by=town.people.insider,
            parameters={"objection_days": {"value": 10}},
        )
        raise_objection(result=of_deputy(town), text="请复核。", by=town.people.deputy)
    assert of_deputy(town).state == ResultState.DISPUTED


@pytest.mark.slow
def test_a_plan_may_set_no_last_day(hall: Make) -> None:
    here = hall("town", objection_days=0).to_certified(*GOOD)
    keep_results_private(meeting=here.meeting, by=here.by)
    feed_back(result=of_deputy(here), text="意见如下。", by=here.people.colleague)
    assert last_day_to_object(of_deputy(here)) is None
    assert feedback_letter(of_deputy(here)).objection_due is None
    with time_machine.travel("2027-03-01 09:00+08:00", tick=False):
        raise_objection(result=of_deputy(here), text="请复核。", by=here.people.deputy)


@pytest.mark.slow
def test_measures_are_due_by_the_plan_and_never_after_the_stage(hall: Make) -> None:
    here = hall("town", measures_days=4).to_certified(*GOOD)
    told = date(2026, 12, 2)
    assert measures_due(here.plan, told) == date(2026, 12, 7), "the fourth day is a Sunday"
    assert measures_due(here.plan, date(2026, 12, 9)) == date(2026, 12, 10), "the stage ends"
    assert measures_due(here.plan, None) == date(2026, 12, 10)


@pytest.mark.slow
def test_nobody_answers_the_own_objection_or_speaks_for_the_deputy(town: Hall) -> None:
    feed_back(result=of_leader(town), text="意见如下。", by=town.people.other_leader)
    with pytest.raises(NotAllowed):
        raise_objection(result=of_leader(town), text="不服", by=town.people.deputy)
    raise_objection(result=of_leader(town), text="不服", by=town.people.colleague_as_deputy)
    with pytest.raises(NotYourself):
        answer_objection(result=of_leader(town), answer="有理", by=town.people.colleague)


@pytest.mark.slow
def test_a_result_that_was_announced_can_still_get_its_letter(county: Hall) -> None:
    result = of_deputy(county)
    result.assessment.group = None
    result.assessment.save()
    written = write_letter(result=result, text="书面意见。", by=county.by)
    assert (written.state, written.feedback_text) == (ResultState.ANNOUNCED, "书面意见。")


def seen(who: Membership) -> list[str]:
    return [result.assessment.mandate.deputy.name for result in visible_to(who).order_by("pk")]


@pytest.mark.slow
def test_who_sees_a_result_kept_for_private_feedback(town: Hall) -> None:
    people = town.people
    both = ["唐小溪", "苏映荷"]
    assert seen(people.insider) == seen(people.presidium) == both
    assert seen(people.colleague) == ["唐小溪"]  # the own one is told by the substitute first
    assert seen(people.other_leader) == ["苏映荷"]
    nobody = (people.deputy, people.colleague_as_deputy, people.other_deputy, people.collector)
    for who in (*nobody, people.teller, people.administrator, people.stranger, people.superior):
        assert seen(who) == []


@pytest.mark.slow
def test_the_deputy_sees_the_own_result_once_notified(town: Hall) -> None:
    feed_back(result=of_deputy(town), text="意见如下。", by=town.people.colleague)
    feed_back(result=of_leader(town), text="意见如下。", by=town.people.other_leader)
    assert seen(town.people.deputy) == ["唐小溪"]
    assert seen(town.people.colleague) == ["唐小溪", "苏映荷"]
    assert seen(town.people.other_deputy) == []


@pytest.mark.slow
def test_an_announced_result_is_no_secret_inside_the_congress(county: Hall) -> None:
    people = county.people
    for who in (people.deputy, people.other_deputy, people.collector, people.superior, people.administrator):
        assert len(seen(who)) == 2
    assert seen(people.stranger) == []
    assert [r.assessment_id for r in results_of(county.meeting)] == [a.pk for a in county.assessments]


@pytest.mark.slow
def test_told_results_are_not_exchanged_for_another_round(county: Hall) -> None:
    poll, (first, second) = county.poll, county.keys
    chief = poll.officers.get(pk=first.officer_id).actor
    renewed = renew_pin(poll=poll, by=organiser(county.by), officer_id=second.officer_id)  # the old ones have ended
    void_poll(poll=poll, by=chief, second=SecondOfficer(renewed.officer_id, renewed.pin), reason="复核发现多出一票")
    call_vote(meeting=county.meeting, by=county.by)
    county.print().enrol().do("scrutineers", "box").hand_out().do("slips").vote(*GOOD).certify()
    with pytest.raises(AlreadyNotified):
        announce_results(meeting=county.meeting, by=county.by)


def test_a_meeting_without_deputies_has_nothing_to_tell(hall: Make) -> None:
    here = hall("county").to_certified(*GOOD)
    here.meeting.deputies.all().delete()
    with pytest.raises(NoResultYet):
        announce_results(meeting=here.meeting, by=here.by)
