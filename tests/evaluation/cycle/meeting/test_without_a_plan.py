"""An office without a plan for its own meetings is led to the single meeting."""

import pytest
from django.urls import reverse


@pytest.mark.parametrize("name", ["create_meeting", "record_held_meeting"])
def test_a_page_that_needs_a_plan_offers_a_single_meeting(people, signed_in, name):
    main = signed_in(people.insider).get(reverse(name)).text.partition("<main")[2]
    assert f'href="{reverse("hold_meeting")}"' in main
    assert "已经开过的也可以补录" in main
