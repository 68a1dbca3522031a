"""Two officers void a certified count, through its pages."""

from django.test import Client
from django.urls import reverse

from voting.models import Poll
from voting.states import Role, State

PIN = "314159"


def void_count(clerk: Client, poll: Poll, reason: str) -> None:
    first, second = poll.officers.filter(role__in=[Role.CHIEF, Role.SCRUTINEER])[:2]
    for officer in (first, second):
        clerk.post(reverse("officers", args=[poll.code]), {"officer": officer.pk, "pin": PIN})
    typed = {"first": first.pk, "first_pin": PIN, "second": second.pk, "second_pin": PIN, "reason": reason}
    answer = clerk.post(reverse("void_poll", args=[poll.code]), typed)
    poll.refresh_from_db()
    assert poll.state == State.VOID, f"the count still stands: {answer.status_code}"
