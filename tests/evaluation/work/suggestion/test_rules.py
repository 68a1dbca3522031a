"""Deadlines by the rules of a place: in working days and months, from the day on which the clock began."""

from collections.abc import Callable
from datetime import date

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from evaluation.base.cases.deadlines import months_after
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.office import set_rules
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.deadlines import due_on, longest, return_due
from evaluation.work.suggestion.forms.rules import RulesForm
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import RuleBook, rules_of
from evaluation.work.suggestion.schemes import presets, rules_data, rules_from
from evaluation.work.suggestion.states import State
from tests.factories import hand_over, make_department, make_suggestion
from tests.people import People

HANDED_OVER = date(2026, 4, 28)  # before the holidays of May, with 9 May worked


def standing(state: State, turn: int = 0) -> Suggestion:
    return Suggestion(state=state, clock_from=HANDED_OVER, turn=turn)


@pytest.mark.parametrize(
    ("place", "state", "turn", "day"),
    [
        ("shanghai", State.SUBMITTED, 0, date(2026, 5, 11)),  # seven working days (art. 11)
        ("shanghai", State.HANDLING, 0, date(2026, 7, 28)),
        ("shanghai", State.HANDLING, 1, date(2026, 5, 28)),  # again within a month (art. 21)
        ("beijing", State.HANDLING, 1, date(2026, 6, 28)),  # within two (art. 27)
        ("beijing", State.SUBMITTED, 0, None),
        ("shanghai", State.ANSWERED, 1, None),
        ("plain", State.HANDLING, 0, date(2026, 7, 28)),
        ("plain", State.HANDLING, 1, date(2026, 7, 28)),  # no rule of its own: the time to reply
    ],
)
def test_what_is_due_follows_the_rules_of_the_place(place: str, state: State, turn: int, day: date | None) -> None:
    assert due_on(standing(state, turn), presets()[place]) == day


def test_a_month_ends_where_the_shorter_one_does() -> None:
    assert months_after(date(2026, 11, 30), 3) == date(2027, 2, 28)
    assert months_after(date(2026, 10, 1), 3) == date(2027, 1, 1)


def test_an_extension_is_bounded_and_a_return_has_its_day() -> None:
    assert longest(standing(State.HANDLING), presets()["beijing"]) == date(2026, 10, 28)  # six months in all
    assert return_due(standing(State.HANDED_OVER), presets()["shanghai"]) == date(2026, 5, 11)
    assert return_due(standing(State.HANDED_OVER), presets()["beijing"]) is None


@pytest.mark.parametrize("place", ["plain", "shanghai", "beijing"])
def test_rules_are_kept_as_they_are(place: str) -> None:
    assert rules_from(rules_data(presets()[place])) == presets()[place]
    for name, value in rules_data(presets()[place])["periods"].items():
        assert (value is None) == (name not in presets()[place].basis), f"{name} needs a source"


def test_new_rules_change_no_deadline_that_runs(people: People) -> None:
    with time_machine.travel("2026-03-02 09:00+08:00"):
        suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        suggestion = hand_over(suggestion, people.insider, make_department(people.insider))
    with time_machine.travel("2026-03-03 09:00+08:00"):
        set_rules(congress=people.town, by=people.insider, rules=presets()["shanghai"])
        assert RuleBook(people.town.pk).on().key == "shanghai"
        assert rules_of(suggestion).key == "plain"


def test_what_an_office_changes_has_its_own_source(people: People, signed_in: Callable[[Membership], Client]) -> None:
    client = signed_in(people.insider)
    client.post(reverse("handling_rules"), {"preset": "shanghai"})
    form = RulesForm(rules=presets()["shanghai"])
    unchanged = {name: form[name].value() or "" for name in form.fields}
    page = reverse("change_handling_rules")
    client.post(page, unchanged | {"name": "青禾镇办法", "basis": "青禾镇办法第五条", "again_months": 2})
    rules = RuleBook(people.town.pk).on()
    assert (rules.name, rules.again_months, rules.reply_months) == ("青禾镇办法", 2, 3)
    assert rules.basis["again_months"] == "青禾镇办法第五条"
    assert rules.basis["reply_months"] == presets()["shanghai"].basis["reply_months"]
    assert rules.classes == presets()["shanghai"].classes
    assert "青禾镇办法第五条" in client.get(reverse("handling_rules")).content.decode()
