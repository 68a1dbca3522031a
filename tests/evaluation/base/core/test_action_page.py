"""What every declared page does, shown on the page for a deputy's leave."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Membership
from tests.people import People


@pytest.fixture
def office(people: People, signed_in: Callable[[Membership], Client]) -> Client:
    return signed_in(people.insider)


@pytest.fixture
def address(people: People) -> str:
    return reverse("grant_leave", args=[people.deputy_mandate.pk])


def end_mandate(people: People) -> None:
    people.deputy_mandate.ended_on = timezone.localdate() - timedelta(days=1)
    people.deputy_mandate.save()


def test_the_form_runs_the_action_and_leads_back(people: People, office: Client, address: str) -> None:
    page = office.post(address, {"reason": "住院治疗"}, follow=True)
    people.deputy_mandate.refresh_from_db()
    assert people.deputy_mandate.leave_reason == "住院治疗"
    assert page.redirect_chain == [(reverse("deputy", args=[people.deputy_mandate.deputy_id]), 302)]
    assert [message.level_tag for message in page.context["messages"]] == ["success"]


def test_a_form_that_cannot_succeed_is_not_shown(people: People, office: Client, address: str) -> None:
    end_mandate(people)
    page = office.get(address)
    assert page.status_code == 409
    assert 'name="reason"' not in page.text


def test_a_refused_form_comes_back_as_typed(people: People, office: Client, address: str) -> None:
    end_mandate(people)
    page = office.post(address, {"reason": "住院治疗"})
    assert page.status_code == 409
    assert "住院治疗" in page.text


def test_other_methods_are_refused(office: Client, address: str) -> None:
    assert office.put(address).status_code == 405
