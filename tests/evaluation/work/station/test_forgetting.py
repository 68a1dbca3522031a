"""A voter's network address and telephone number stay no longer than they are needed."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from lxml import html

from evaluation.work.station.actions import concerns
from evaluation.work.station.models import Concern
from tests.factories import make_station
from workflows.jobs.runners.pruning import delete_what_is_over

NUMBER = "13800001234"


@pytest.fixture
def station(people):
    return make_station(people.insider, people.deputy_mandate)


def test_the_checksum_of_a_sender_is_blanked_after_its_day(people, station, time_machine):
    concerns.hear(station=station, by=people.insider, text="路灯坏了", sender="of yesterday")
    time_machine.move_to(timezone.localtime() + timedelta(days=1))  # a time in UTC would also move the process's zone
    concerns.hear(station=station, by=people.insider, text="水渠堵了", sender="of today")
    delete_what_is_over()
    assert list(Concern.objects.values_list("sender", flat=True)) == ["of today", ""]


def test_a_number_is_blanked_everywhere_a_year_after_its_concern_was_closed(people, station, time_machine):
    closed, waiting = (
        concerns.hear(station=station, by=people.insider, text=f"路灯坏了，请打{NUMBER}", phone=NUMBER).concern
        for _ in range(2)
    )
    time_machine.move_to(timezone.now() + timedelta(days=30))
    concerns.answer(concern=closed, words="已致电138 0000 1234。", by=people.insider)
    time_machine.move_to(timezone.now() + timedelta(days=364))
    delete_what_is_over()
    assert Concern.objects.filter(phone=NUMBER).count() == 2

    time_machine.move_to(timezone.now() + timedelta(days=2))
    delete_what_is_over()
    closed.refresh_from_db()
    assert (closed.phone, closed.text, closed.steps.get().words) == ("", "路灯坏了，请打×××", "已致电×××。")
    assert Concern.objects.get(phone=NUMBER) == waiting


def test_a_browser_is_not_offered_what_a_voter_types(people, station):
    slip = concerns.hear(station=station, by=people.insider, text="路灯坏了")
    concerns.answer(concern=slip.concern, words="已更换。", by=people.insider)
    for address in (reverse("meet", args=[station.code]), reverse("slip", args=[slip.code]), reverse("look_up")):
        forms = html.fromstring(Client().get(address).text).xpath("//main//form[@method='post']")
        assert {form.get("autocomplete") for form in forms} == {"off"}, address
