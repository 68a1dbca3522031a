"""A trial meeting whose results were announced is withdrawn from its own page."""

import pytest
from django.urls import reverse

from tests.evaluation.cycle.single.test_taking_back import NAMES, enter
from tests.evaluation.cycle.single.typed import day, hold

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_trial_is_withdrawn_in_two_clicks(people, signed_in, desk, phone):
    client = signed_in(people.insider)
    meeting = hold(client, reporting=NAMES, day=day(0))
    enter(client, meeting)
    page = reverse("single_meeting", args=[meeting.code])
    clerk = desk(people.insider).opens(page).presses("撤回会议").sees("不再计入任何统计")
    clerk.writes("理由", "试办").presses("撤回会议").sees("会议已撤回")
    phone(people.insider).opens(page).sees("原有记录（不再计入）").sees("试办")
