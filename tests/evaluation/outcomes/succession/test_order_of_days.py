"""A seat lies in the term of its election and cannot end before it begins. No first day moves unasked."""

from datetime import date

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.roster.actions.mandates import add_deputy, end_mandate
from evaluation.base.roster.errors import SeatBackwards
from evaluation.base.roster.models import Mandate, Term
from evaluation.base.roster.states import Level
from evaluation.outcomes.succession.actions.seats import change_term
from evaluation.outcomes.succession.models import ByElection
from tests.people import make_deputy

CHANGED_ON = date(2027, 1, 10)
LISTED = "任期终止日期早于起始日期，请点击"


@pytest.fixture(autouse=True)
def _mid_january():
    with time_machine.travel("2027-01-14T10:00:00+08:00"):
        yield


@pytest.fixture
def new_term(people):
    change_term(congress=people.town, number=16, started_on=CHANGED_ON, by=people.insider)
    return Term.objects.get(congress=people.town, number=16)


def save_details(clerk, seat, **days):
    address = reverse("edit_deputy", args=[seat.deputy_id])
    shown = {field.name: field.value() for field in clerk.get(address).context["form"] if field.value() is not None}
    response = clerk.post(address, shown | days)
    seat.refresh_from_db()
    return response.status_code


def stored_backwards(people, term):
    seat = make_deputy(people.town, term, "莫远山")
    Mandate.objects.filter(pk=seat.pk).update(started_on=date(2024, 12, 20), ended_on=date(2024, 12, 1))
    return seat


@pytest.mark.usefixtures("new_term")
@pytest.mark.parametrize(
    ("elected_on", "number"), [(date(2024, 10, 20), 15), (date(2025, 6, 1), 15), (date(2026, 12, 20), 16)]
)
def test_a_deputy_is_added_to_the_term_of_the_election(people, elected_on, number):
    seat = add_deputy(congress=people.town, name="莫远山", level=Level.TOWN, started_on=elected_on, by=people.insider)
    assert seat.term.number == number


def test_a_seat_cannot_end_before_its_term_begins(people, new_term):
    seat = add_deputy(
        congress=people.town, name="路新", level=Level.TOWN, started_on=date(2026, 12, 1), by=people.insider
    )
    with pytest.raises(SeatBackwards):
        end_mandate(mandate=seat, ended_on=date(2026, 12, 20), reason="调离", by=people.insider)
    assert new_term.mandates.get(deputy__name="路新").ended_on is None


@pytest.mark.usefixtures("new_term")
def test_the_end_of_a_seat_in_a_closed_term_is_entered_in_the_deputys_details(people, signed_in):
    clerk, seat = signed_in(people.insider), people.deputy_mandate
    assert save_details(clerk, seat, started_on_end="2023-06-01") == 422
    assert save_details(clerk, seat, started_on_end="2025-06-01") == 302
    assert (seat.term, seat.ended_on) == (people.term, date(2025, 6, 1))


def test_a_stored_seat_that_ends_before_it_begins_is_listed_until_it_is_corrected(people, signed_in, new_term):
    clerk, seat = signed_in(people.insider), stored_backwards(people, new_term)
    assert LISTED in clerk.get(reverse("deputies")).text
    assert save_details(clerk, seat, started_on_end="2025-06-01") == 302
    assert (seat.term, seat.started_on, seat.ended_on) == (people.term, date(2024, 12, 20), date(2025, 6, 1))
    assert LISTED not in clerk.get(reverse("deputies")).text


def test_such_a_seat_does_not_stop_a_change_of_term(people):
    stored_backwards(people, people.term)
    change_term(congress=people.town, number=16, started_on=CHANGED_ON, by=people.insider)
    assert people.town.terms.get(ended_on=None).number == 16


def test_a_by_election_asks_before_it_moves_a_sitting_deputys_first_day(people, signed_in):
    vacancy = end_mandate(mandate=people.deputy_mandate, ended_on=date(2026, 12, 10), reason="调离", by=people.insider)
    clerk, address = signed_in(people.insider), reverse("record_by_election", args=[vacancy.pk])
    sent = {"name": "苏映荷", "elected_on": "2026-12-20", "person": people.leader_mandate.deputy_id}
    asked = clerk.post(address, sent)
    assert ("苏映荷自2024年11月1日起任职" in asked.text, ByElection.objects.exists()) == (True, False)
    (tick,) = asked.context["form"].errors
    clerk.post(address, sent | {tick: "on"})
    assert Mandate.objects.get(pk=people.leader_mandate.pk).started_on == date(2026, 12, 20)
