"""Each step of a first set-up leads on to the next."""

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.setting_up import set_up_congress
from evaluation.base.roster.queries.people import memberships_of
from tests.people import PASSWORD, sign_in
from tests.tabs import Tab
from workflows.overview.onboarding import onboarding_steps

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def organiser():
    office = {"code": "qinghe", "name": "青禾镇人大", "level": "town", "term": None, "since": None}
    user, _is_new = set_up_congress(**office, username="clerk", user_name="何清", password=PASSWORD)
    user.must_change_password = False
    user.save()
    return memberships_of(user).get(role="organiser")


def test_the_term_leads_on_to_the_roster(organiser):
    term, roster, *_later = onboarding_steps(organiser, None)
    saved = Tab(sign_in(organiser), term.url).enter("number", "15").enter("started_on", "2022-01-15").press()
    assert saved.response["Location"] == roster.url


def test_the_accounts_lead_back_to_the_steps(organiser):
    assert reverse("start_year") in Tab(sign_in(organiser), reverse("users")).root.xpath("//main//a/@href")
