"""What a voter has typed and not sent does not wait for the next user of the device."""

import pytest

from tests.factories import make_station

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_voters_draft_ends_ten_minutes_after_the_last_typing(phone, people):
    address = f"/meet/{make_station(people.insider, people.deputy_mandate).code}/"
    voter = phone(first_visit=True)  # a profile keeps its clock, so no other test may get this one
    page = voter.page
    page.clock.install()
    voter.opens(address)
    page.locator("textarea").fill("路灯坏了")
    page.clock.fast_forward("09:00")
    page.clock.fast_forward("09:00")  # the draft was stored at the end of the first nine minutes
    voter.opens(address)
    assert page.locator("textarea").input_value() == "路灯坏了"
    page.clock.fast_forward("01:30")
    assert page.evaluate("sessionStorage.length + localStorage.length") == 0
    voter.opens(address)
    assert page.locator("textarea").input_value() == ""
