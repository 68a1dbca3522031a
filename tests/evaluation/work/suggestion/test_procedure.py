"""A suggestion from the first word until those who made it say that it is solved."""

from datetime import date

import pytest
import time_machine
from django.utils import timezone

from evaluation.base.cases.states import Outcome
from evaluation.base.core.errors import NotAllowed, ReasonMissing
from evaluation.base.core.models import Notice, Todo
from evaluation.base.roster.models import Membership
from evaluation.work.duty.kinds import Part
from evaluation.work.duty.queries import verified
from evaluation.work.suggestion.actions import departments, office, promises, raisers
from evaluation.work.suggestion.errors import (
    DayNeeded,
    LongerThanAllowed,
    NobodyRated,
    NoMoreTime,
    NotNow,
    NumberTaken,
    OthersSigned,
)
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.states import State
from tests.factories import department_of, hand_over, make_department, make_suggestion
from tests.people import People

GOOD = {"process": "satisfied", "result": "satisfied"}
BAD = {"process": "satisfied", "result": "not", "reason": "路灯仍然不亮"}


@pytest.fixture(autouse=True)
def spring() -> object:
    with time_machine.travel("2026-03-02 09:00+08:00"):
        yield


@pytest.fixture
def roads(people: People) -> Membership:
    return make_department(people.insider)


def asked(suggestion: Suggestion) -> set[str]:
    """What somebody is asked about it now."""
    found = Todo.objects.filter(subject_type="suggestion.suggestion", subject_id=suggestion.pk)
    return set(found.values_list("kind", flat=True))


def handled(people: People, roads: Membership) -> Suggestion:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    return hand_over(suggestion, people.insider, roads)


def answer(suggestion: Suggestion, by: Membership, **facts: object) -> Suggestion:
    values = {"text": "已全部更换。", "contact": "路平 0710-5550101", "answer_class": "solved"} | facts
    return departments.answer(suggestion=suggestion, by=by, **values)  # type: ignore[arg-type]


@pytest.mark.slow
def test_it_is_solved_when_everybody_who_signed_says_so(people: People, roads: Membership) -> None:
    suggestion = make_suggestion(people.deputy, people.other_mandate, people.leader_mandate)
    assert asked(suggestion) == {"suggestion.sign"}
    raisers.sign(suggestion=suggestion, by=people.other_deputy)
    suggestion = raisers.submit(suggestion=suggestion, by=people.deputy)
    assert suggestion.signers.count() == 2, "who did not sign is no signer"
    suggestion = hand_over(suggestion, people.insider, roads)
    suggestion = answer(suggestion, roads)
    raisers.rate(suggestion=suggestion, by=people.deputy, **GOOD)
    suggestion.refresh_from_db()
    assert suggestion.state == State.ANSWERED, "one of two is still to say it"
    suggestion = raisers.rate(suggestion=suggestion, by=people.other_deputy, **GOOD)
    assert suggestion.state == State.SOLVED
    assert not asked(suggestion)


@pytest.mark.slow
def test_a_promise_is_followed_until_it_is_kept_and_rated(people: People, roads: Membership) -> None:
    suggestion = handled(people, roads)
    with pytest.raises(DayNeeded):
        answer(suggestion, roads, answer_class="planned")
    answer(suggestion, roads, answer_class="planned", promise="更换七盏路灯", due_on=date(2026, 5, 29))
    suggestion = raisers.rate(suggestion=suggestion, by=people.deputy, **GOOD)
    assert suggestion.state == State.PROMISED
    assert Todo.objects.get(kind="suggestion.keep").due_on == date(2026, 5, 29)
    with time_machine.travel("2026-06-01 09:00+08:00"):
        promises.move_promise(suggestion=suggestion, by=roads, reason="灯具未到货", due_on=date(2026, 6, 30))
        promises.postpone(suggestion=suggestion, by=people.insider, reason="灯具未到货", due_on=date(2026, 6, 30))
        suggestion = promises.keep_promise(suggestion=suggestion, by=roads, text="七盏路灯已更换并亮灯。")
        assert [one.outcome for one in suggestion.promises.all()] == [Outcome.MISSED, Outcome.KEPT]
        assert raisers.rate(suggestion=suggestion, by=people.deputy, **GOOD).state == State.SOLVED


@pytest.mark.slow
def test_who_is_not_satisfied_says_why_and_it_is_handled_again(people: People, roads: Membership) -> None:
    suggestion = answer(handled(people, roads), roads)
    with pytest.raises(ReasonMissing):
        raisers.rate(suggestion=suggestion, by=people.deputy, process="satisfied", result="not")
    suggestion = raisers.rate(suggestion=suggestion, by=people.deputy, **BAD)
    assert suggestion.state == State.NOT_SATISFIED
    assert asked(suggestion) == {"suggestion.study"}
    suggestion = office.handle_again(suggestion=suggestion, by=people.insider, reason="请到现场查看")
    suggestion = answer(suggestion, roads, text="线路已修复。")
    assert raisers.rate(suggestion=suggestion, by=people.deputy, **GOOD).state == State.SOLVED
    assert [one.turn for one in suggestion.replies.all()] == [1, 2]


@pytest.mark.slow
def test_the_office_cannot_call_it_solved(people: People, roads: Membership) -> None:
    suggestion = answer(handled(people, roads), roads)
    with pytest.raises(NobodyRated):
        office.close_rating(suggestion=suggestion, by=people.insider)
    suggestion = raisers.rate(suggestion=suggestion, by=people.deputy, **BAD)
    assert office.explain(suggestion=suggestion, by=people.insider, reason="须待电网改造").state == State.EXPLAINED


def test_a_changed_text_is_signed_anew(people: People) -> None:
    suggestion = make_suggestion(people.deputy, people.other_mandate)
    raisers.sign(suggestion=suggestion, by=people.other_deputy)

    def edit(lock_version: int, proposal: str) -> Suggestion:
        return raisers.edit(
            suggestion=suggestion,
            by=people.deputy,
            lock_version=lock_version,
            title=suggestion.title,
            situation=suggestion.situation,
            proposal=proposal,
            wished="",
            others=[people.other_mandate],
        )

    assert not edit(0, suggestion.proposal).signers.filter(signed_at=None).exists()
    assert edit(1, "改为全部拆除。").signers.filter(signed_at=None).get().mandate == people.other_mandate


def test_what_is_returned_comes_back_to_its_writer(people: People) -> None:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    suggestion = office.return_to_change(suggestion=suggestion, by=people.insider, reason="请一事一议")
    assert asked(suggestion) == {"suggestion.rewrite"}
    assert Notice.objects.filter(user=people.deputy.user_id, link__contains=suggestion.code).exists()
    assert suggestion.steps.filter(words="请一事一议").exists()
    assert raisers.submit(suggestion=suggestion, by=people.deputy).state == State.SUBMITTED


def test_a_department_returns_what_is_not_its_business(people: People, roads: Membership) -> None:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    office.accept(suggestion=suggestion, series="闭会期间", number=1, by=people.insider)
    office.hand_over(suggestion=suggestion, lead=department_of(roads), by=people.insider)
    suggestion = departments.give_back(suggestion=suggestion, by=roads, reason="路灯由供电所维护")
    assert suggestion.state == State.NUMBERED
    assert asked(suggestion) == {"suggestion.hand_over"}
    with pytest.raises(NotAllowed):
        departments.receive(suggestion=suggestion, by=roads)


@pytest.mark.slow
def test_accepted_suggestions_are_on_the_record_of_who_signed_them(people: People, roads: Membership) -> None:
    suggestion = make_suggestion(people.deputy, people.other_mandate)
    raisers.sign(suggestion=suggestion, by=people.other_deputy)
    suggestion = raisers.submit(suggestion=suggestion, by=people.deputy)
    day = date(2026, 3, 2)
    assert not list(verified(people.town, day, day)), "it may still be no suggestion at all"
    hand_over(suggestion, people.insider, roads)
    parts = {fact.mandate_id: fact.part for fact in verified(people.town, day, day)}
    assert parts == {people.deputy_mandate.pk: Part.LEAD, people.other_mandate.pk: Part.CO_SIGNER}
    with pytest.raises(OthersSigned):
        raisers.withdraw(suggestion=suggestion, by=people.deputy)
    raisers.withdraw(suggestion=suggestion, by=people.insider)
    assert not list(verified(people.town, day, day))


@pytest.mark.slow
def test_numbers_run_in_a_session(people: People, roads: Membership) -> None:
    handled(people, roads)
    second = raisers.submit(suggestion=make_suggestion(people.other_deputy), by=people.other_deputy)
    with pytest.raises(NumberTaken):
        office.accept(suggestion=second, series="十五届人大三次会议", number=1, by=people.insider)
    assert office.accept(suggestion=second, series="闭会期间", number=1, by=people.insider).number == 1


@pytest.mark.slow
def test_time_is_extended_once_and_not_for_ever(people: People, roads: Membership) -> None:
    suggestion = handled(people, roads)
    suggestion = departments.ask_for_time(suggestion=suggestion, by=roads, until=date(2026, 8, 1), reason="需要立项")
    assert "suggestion.grant" in asked(suggestion)
    with pytest.raises(LongerThanAllowed):  # three months, and at most three more
        office.extend(suggestion=suggestion, by=people.insider, until=date(2026, 9, 3))
    suggestion = office.extend(suggestion=suggestion, by=people.insider, until=date(2026, 9, 2))
    assert Todo.objects.get(kind="suggestion.answer").due_on == date(2026, 9, 2)
    with pytest.raises(NoMoreTime):
        office.extend(suggestion=suggestion, by=people.insider, until=date(2026, 9, 2))


def test_nothing_is_answered_before_it_is_received(people: People, roads: Membership) -> None:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    office.accept(suggestion=suggestion, series="闭会期间", number=1, by=people.insider)
    suggestion = office.hand_over(suggestion=suggestion, lead=department_of(roads), by=people.insider)
    with pytest.raises(NotNow):
        answer(suggestion, roads)


@pytest.mark.slow
def test_what_went_to_the_wrong_department_is_handed_over_anew(people: People, roads: Membership) -> None:
    suggestion = handled(people, roads)
    suggestion = office.take_back(suggestion=suggestion, by=people.insider, reason="由供电所维护")
    power = make_department(people.insider, "供电所", "电安")
    suggestion = office.hand_over(suggestion=suggestion, lead=department_of(power), by=people.insider)
    with pytest.raises(NotAllowed):
        departments.receive(suggestion=suggestion, by=roads)
    assert departments.receive(suggestion=suggestion, by=power).state == State.HANDLING


def test_a_suggestion_does_not_wait_for_deputies_who_left(people: People, roads: Membership) -> None:
    suggestion = answer(handled(people, roads), roads)
    Membership.objects.filter(pk=people.deputy.pk).update(ended_at=timezone.now())
    assert office.close_rating(suggestion=suggestion, by=people.insider).state == State.EXPLAINED


def test_a_reply_may_be_as_long_as_its_form_allows(people: People, roads: Membership) -> None:
    text = "已现场查看。" * 1600
    assert answer(handled(people, roads), roads, text=text).replies.get().text == text
