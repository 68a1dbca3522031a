"""A returned result is kept from those who may not read it, and they cannot change its return."""

import pytest
from django.urls import reverse

from evaluation.base.roster.states import Role
from evaluation.cycle.archive.errors import OwnCase
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return, withdraw_return
from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.evaluation.outcomes.figures.county.office import County
from tests.evaluation.outcomes.figures.returns.own_sheet import VOTES, preview, save
from tests.evaluation.outcomes.figures.returns.uploads import confirmed, evaluation
from tests.people import join, make_user, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def stored(people):
    County(people).gets(people.town, LevelFigures("district", 6, 3), names=(3, 4, 5), rated=VOTES)
    return OfficeReturn.objects.get()


@pytest.fixture
def rated(people):
    return join(make_user("rated", "代表3"), people.district, Role.ORGANISER)


def test_she_does_not_withdraw_it(people, stored, rated):
    with pytest.raises(OwnCase):
        withdraw_return(office_return=stored, by=rated)
    pages = [sign_in(who).get(reverse("office_return", args=[stored.code])).text for who in (rated, people.superior)]
    assert ["撤回这份统计表" in page for page in pages] == [False, True]


def test_she_does_not_replace_it(people, stored, rated):
    with pytest.raises(OwnCase):
        store_return(sender=people.town, contents=stored.contents, by=rated)
    shown = preview(browser := sign_in(rated))
    assert "本人的测评结果" in shown.text
    assert (save(browser, shown).status_code, OfficeReturn.objects.get()) == (302, stored)


@pytest.mark.parametrize("is_nobody", [False, True])
def test_she_says_who_the_others_are_but_gives_her_row_to_nobody(people, stored, rated, is_nobody):
    seats = dict(ReturnedDeputy.objects.values_list("position", "mandate"))
    with pytest.raises(OwnCase):
        confirm_deputies(congress=people.district, answers={(stored.pk, 0): None if is_nobody else seats[1]}, by=rated)
    assert dict(ReturnedDeputy.objects.values_list("position", "mandate")) == seats
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seats[0], (stored.pk, 1): None}, by=rated)
    assert ReturnedDeputy.objects.get(position=1).mandate is None


def test_a_clerk_does_not_take_over_the_return_with_her_own_result(people, sent):
    herself = sign_in(join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER))
    assert herself.get(reverse("return_typed"), {"office": "qinghe"}).status_code == 403


@pytest.mark.django_db
def test_a_returned_result_has_the_readers_of_a_private_one(people, seat, year):
    address, district = reverse("office_return", args=[confirmed(people, seat, year).code]), people.district
    herself = make_user("shiwanqing", "石晚晴")
    readers = {
        people.superior: True,
        join(make_user("zhuren", "祝仁"), district, Role.PRESIDIUM): True,
        join(make_user("quguanli", "关理"), district, Role.ADMINISTRATOR): False,
        join(herself, district, Role.ORGANISER): False,
        join(herself, district, Role.DEPUTY, seat): False,
        people.insider: False,
    }
    for reader, reads in readers.items():
        summary = evaluation(seat, reader)
        assert ("817" in summary.words, summary.state == "优秀") == (reads, reads), reader.role
        assert (">817<" in sign_in(reader).get(address).text) == reads, reader.role
