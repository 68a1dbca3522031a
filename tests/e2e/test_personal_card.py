"""A personal card is scanned: its secret does not stay in the address, and the next card takes its place."""

import pytest

from evaluation.base.roster.models import Membership
from tests.e2e.conftest import Opens
from tests.evaluation.base.roster.accounts.test_personal_link import card
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)


def test_another_card_in_the_same_window_signs_its_own_holder_in(people: People, phone: Opens) -> None:
    def scanned(who: Membership) -> str:
        _link, secret = card(people, who)
        visitor.opens(f"/enter/#{secret}")
        return secret

    visitor = phone()
    scanned(people.collector)
    secret = scanned(people.deputy)
    assert secret not in visitor.page.url
    visitor.presses("登录")
    assert people.deputy.user.name in visitor.page.content()  # in the folded menu
    assert secret not in visitor.page.url
