"""A voter's opinion of the yearly evaluation becomes a suggestion, and the voter follows it with the same code."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.rectification.actions.disputes import accept_dispute
from evaluation.cycle.rectification.actions.items import suggest_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.transitions import SUGGEST
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.office import treat_as_letter
from evaluation.work.suggestion.actions.raisers import rate, reopen, submit, withdraw
from evaluation.work.suggestion.presenters import public_history
from evaluation.work.suggestion.states import State
from tests.factories import hand_over, make_assessment, make_department, make_plan, make_suggestion, released
from tests.people import People


@pytest.mark.slow
def test_the_voter_sees_every_step_and_can_say_not_solved(
    people: People, signed_in: Callable[[Membership], Client]
) -> None:
    plan = make_plan(people.town, channels=["web"])
    about = make_assessment(plan, people.deputy_mandate)
    poster = make_poster(plan=plan, assessment=about, by=people.insider)
    posted = post_opinion(poster=poster, assessment=about, text="路灯坏了", by=system_membership(people.town))
    item = add_item(assessment=about, problem="路灯坏了", raised=released(posted.opinion), by=people.insider)
    suggestion = suggest_item(item=item, title="关于修复路灯的建议", proposal="请更换路灯。", by=people.deputy)
    roads = make_department(people.insider)
    suggestion = hand_over(submit(suggestion=suggestion, by=people.deputy), people.insider, roads)
    suggestion = answer(
        suggestion=suggestion, by=roads, text="七盏路灯已全部更换。", contact="路平", answer_class="solved"
    )
    good = {"process": "satisfied", "result": "satisfied"}
    assert rate(suggestion=suggestion, by=people.deputy, **good).state == State.SOLVED

    voter, code = Client(), posted.private_code
    seen = voter.post(reverse("look_up"), {"code": code}).content.decode()
    assert "交通运输局" in seen
    assert "七盏路灯已全部更换。" in seen
    assert people.deputy.user.name not in seen
    voter.post(reverse("confirm_resolved"), {"code": code, "resolved": "no", "note": "昨晚还是黑的"})
    deputy, address = signed_in(people.deputy), reverse("suggestion", args=[suggestion.code])
    assert "昨晚还是黑的" not in deputy.get(address).text, "the office reads it first"
    accept_dispute(dispute=item.disputes.get(), reason="继续督办", passed_on="昨晚还是黑的", by=people.insider)
    assert "昨晚还是黑的" in deputy.get(address).text
    reopened = reopen(suggestion=suggestion, reason="选民反映仍然不亮", by=people.deputy)
    assert reopened.state == State.NOT_SATISFIED


def test_a_voter_reads_nothing_confidential(people: People) -> None:
    one = make_suggestion(people.deputy)
    assert public_history(one) == []
    one = submit(suggestion=one, by=people.deputy)
    one = treat_as_letter(suggestion=one, reason="涉及个人信息", by=people.insider)
    assert [step["note"] for step in public_history(one)] == ["", "涉及个人信息"]
    one.is_confidential = True
    assert [step["note"] for step in public_history(one)] == ["", ""]


def test_deputy_whose_mandate_has_ended_is_not_offered_to_make_a_suggestion_of_an_item(people: People) -> None:
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    item = add_item(assessment=about, problem="路灯坏了", by=people.insider)
    Mandate.objects.update(ended_on=people.term.started_on)
    assert not allowed(people.deputy, SUGGEST, item)


@pytest.mark.slow
def test_an_item_can_be_raised_anew_when_its_suggestion_is_withdrawn(people: People) -> None:
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    item = add_item(assessment=about, source="question", problem="路灯坏了", by=people.insider)
    first = suggest_item(item=item, title="关于路灯的建议", proposal="请更换。", by=people.deputy)
    withdraw(suggestion=first, by=people.deputy)
    second = suggest_item(item=item, title="关于路灯的建议", proposal="请全部更换。", by=people.deputy)
    item.refresh_from_db()
    assert item.taken_up_as == second
