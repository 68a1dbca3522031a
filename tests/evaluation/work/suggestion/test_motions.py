"""A motion: signed by as many as the law asks, decided by the presidium, and a suggestion if it is none."""

from datetime import date

import pytest
import time_machine

from evaluation.base.core.errors import NotAllowed, ReasonMissing
from evaluation.base.core.models import Todo
from evaluation.work.duty.queries import verified
from evaluation.work.suggestion.actions.motions import advise, conclude, decide, register, take_name_off
from evaluation.work.suggestion.actions.office import accept, set_rules
from evaluation.work.suggestion.actions.raisers import sign, sign_as_delegation, submit
from evaluation.work.suggestion.deadlines import due_on
from evaluation.work.suggestion.errors import NotNow, TooFewSigned
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import rules_of
from evaluation.work.suggestion.rules import Rules, motion_signers
from evaluation.work.suggestion.schemes import presets
from evaluation.work.suggestion.states import Decision, State, SuggestionKind
from tests.factories import make_department, make_suggestion
from tests.people import People, join, make_deputy, make_user

DAY = date(2026, 3, 2)


@pytest.fixture(autouse=True)
def spring() -> object:
    with time_machine.travel("2026-03-02 09:00+08:00"):
        yield


def signed_motion(people: People, signers: int = 5) -> Suggestion:
    """A draft that so many deputies have signed, the first one among them."""
    names = ["林知秋", "顾长安", "沈青禾", "周砚"][: signers - 1]
    mandates = [make_deputy(people.town, people.term, name) for name in names]
    motion = make_suggestion(people.deputy, *mandates, kind=SuggestionKind.MOTION, title="关于制定村庄规划的议案")
    for mandate in mandates:
        user = make_user(f"deputy{mandate.pk}", mandate.deputy.name)
        sign(suggestion=motion, by=join(user, people.town, "deputy", mandate))  # type: ignore[arg-type]
    return motion


def registered(people: People) -> Suggestion:
    motion = submit(suggestion=signed_motion(people), by=people.deputy)
    return register(suggestion=motion, series="十五届人大三次会议", number=1, by=people.insider)


def test_a_motion_needs_the_signatures_that_the_law_asks(people: People) -> None:
    assert (motion_signers(people.town.level), motion_signers(people.district.level)) == (5, 10)
    with pytest.raises(TooFewSigned):
        submit(suggestion=signed_motion(people, 4), by=people.deputy)


@pytest.mark.parametrize("signers", [5, 6])
def test_a_motion_with_the_legal_minimum_is_taken(people, signers):
    assert submit(suggestion=signed_motion(people, signers), by=people.deputy).state == "submitted"


def test_a_delegation_raises_one_where_the_rules_of_the_place_allow_it(people: People) -> None:
    motion = make_suggestion(people.deputy, kind=SuggestionKind.MOTION, delegation=people.first_group)
    assert Todo.objects.get(subject_id=motion.pk).group_id == people.first_group.pk
    with pytest.raises(NotAllowed):
        sign_as_delegation(suggestion=motion, by=people.other_leader)
    sign_as_delegation(suggestion=motion, by=people.colleague)
    with pytest.raises(TooFewSigned):
        submit(suggestion=motion, by=people.deputy)
    plain = presets()["plain"]
    own = Rules("own", "本地办法", classes=plain.classes, basis=plain.basis, delegation_motions=True)
    set_rules(congress=people.town, by=people.insider, rules=own)
    assert submit(suggestion=motion, by=people.deputy).state == State.SUBMITTED


@pytest.mark.slow
def test_a_committee_advises_and_the_presidium_decides(people: People) -> None:
    motion = submit(suggestion=signed_motion(people), by=people.deputy)
    with pytest.raises(NotNow):
        accept(suggestion=motion, series="十五届人大三次会议", number=1, by=people.insider)
    committee = make_department(people.insider, "城建环保委员会", "程建")
    register(
        suggestion=motion, series="十五届人大三次会议", number=1, committee=committee.department, by=people.insider
    )
    set_rules(congress=people.town, by=people.insider, rules=presets()["shanghai"])
    motion = advise(suggestion=motion, text="建议闭会后审议。", by=committee)
    motion = decide(suggestion=motion, decision=Decision.STUDY, session_ends=date(2026, 3, 4), by=people.insider)
    assert due_on(motion, rules_of(motion)) == date(2026, 6, 4), "three months after the session (上海 art. 15)"
    motion = conclude(suggestion=motion, text="列入常务委员会工作计划。", by=people.insider)
    assert motion.state == State.CONCLUDED
    assert not Todo.objects.filter(subject_id=motion.pk).exists()


@pytest.mark.slow
def test_what_is_no_motion_goes_on_as_a_suggestion(people: People) -> None:
    motion = registered(people)
    assert {fact.kind for fact in verified(people.town, DAY, DAY)} == {"motion"}
    with pytest.raises(ReasonMissing):
        decide(suggestion=motion, decision=Decision.SUGGESTION, by=people.insider)
    motion = decide(suggestion=motion, decision=Decision.SUGGESTION, reason="属于镇政府职权", by=people.insider)
    assert (motion.kind, motion.state, motion.number) == (SuggestionKind.SUGGESTION, State.SUBMITTED, None)
    assert not list(verified(people.town, DAY, DAY))
    accept(suggestion=motion, series="十五届人大三次会议", number=1, by=people.insider)
    assert [fact.kind for fact in verified(people.town, DAY, DAY)] == ["suggestion"] * 5


@pytest.mark.slow
def test_a_motion_ends_when_too_few_stand_behind_it(people: People) -> None:
    motion = registered(people)
    last = motion.signers.order_by("pk").last()
    assert last is not None
    by = last.mandate.deputy.memberships.get()
    assert take_name_off(suggestion=motion, by=by).state == State.WITHDRAWN
