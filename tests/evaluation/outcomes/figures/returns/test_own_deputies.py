"""A name that is confirmed as the congress's own deputy counts at the roster's level, whatever is sent later."""

from dataclasses import replace
from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, Term
from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.selection.proposal import proposed_mandates
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.adding import added, parts_of
from evaluation.outcomes.figures.returns.completing import at_levels
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult
from evaluation.outcomes.figures.returns.own_deputies import matches_in
from evaluation.outcomes.figures.returns.queries import current_returns
from tests.evaluation.outcomes.figures.county.office import County, confirms_two, papers
from tests.evaluation.outcomes.figures.returns.lists import calls, confirms, counted, names, sends, telephone
from tests.evaluation.outcomes.figures.returns.uploads import drop, evaluation, naming, save
from tests.factories import make_plan
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    county = County(people)
    confirms_two(county, names(county, 5))
    return county


@pytest.fixture
def unconfirmed(people):
    county = County(people)
    Deputy.objects.filter(name__in=["代表3", "代表4"]).update(township="青禾镇")
    return county


@pytest.mark.parametrize("more", [{}, {"district_reported": 2}, {"town_reported": 3, "town_reported_in_term": 9}])
def test_a_call_adds_the_seats(county, more):
    calls(county, town_deputies=20, **more)
    assert counted(county) == ({"district": (None, 2), "town": (20, 3)}, 2)


def test_a_file_adds_the_totals(county):
    levels = LevelFigures("district", 4, 2), LevelFigures("town", 20, 3)
    sends(county, replace(names(county, 0), levels=levels))
    assert counted(county) == ({"district": (4, 2), "town": (20, 3)}, 2)


def test_a_longer_list_follows_the_call(county):
    calls(county, town_deputies=20, town_reported_in_term=9)
    sends(county, names(county, 6))
    assert counted(county) == ({"district": (None, 2), "town": (20, 4)}, 2)


def test_the_list_comes_again_with_the_seats(county):
    store_return(sender=county.people.town, contents=names(county, 5, seats=20), by=county.people.superior)
    assert counted(county) == ({"district": (None, 2), "town": (20, 3)}, 2)


def test_the_same_list_is_known_again(county):
    (row,) = drop(county.browser, again=names(county, 5)).context["page"].rows
    assert row.is_stored


def test_the_returns_page_has_the_levels_of_the_sum(county):
    (stored,) = current_returns(county.people.district, county.year)
    assert "区级" in county.browser.get(reverse("office_return", args=[stored.code])).text


@pytest.mark.parametrize("seats", [None, 4])
def test_a_list_of_each_level_may_hold_the_same_names(unconfirmed, seats):
    county = unconfirmed
    confirms_two(county, names(county, 2, "district", seats))
    sends(county, names(county, 5))
    assert counted(county) == ({"district": (seats, 2), "town": (None, 5)}, 2)


@pytest.mark.parametrize("level", ["town", ""])
def test_a_call_begins_with_the_names_that_wait(unconfirmed, people, level):
    county = unconfirmed
    store_return(sender=people.town, contents=names(county, 5, level), by=people.superior)
    assert confirms(county, county.browser.get(telephone(county)).url) == telephone(county)
    calls(county, district_reported=2)
    assert counted(county) == ({"district": (None, 2), level: (None, 3)}, 2)


def test_a_second_file_begins_with_them_too(unconfirmed, people):
    county = unconfirmed
    store_return(sender=people.town, contents=names(county, 5), by=people.superior)
    address, _status = drop(county.browser, later=replace(names(county, 0), levels=(), meetings=2)).redirect_chain[-1]
    assert address.startswith(reverse("returned_deputies"))
    assert confirms(county, address) == reverse("returns_preview")


@pytest.mark.parametrize(("own", "towns"), [(2, 3), (3, 3), (2, 4), (2, 8), (None, None), (None, 3)])
def test_a_list_after_the_totals_leaves_them_as_stated(unconfirmed, people, own, towns):
    county = unconfirmed
    county.gets(people.town, LevelFigures("district", 4, own), LevelFigures("town", 20, towns, reported_in_term=9))
    sends(county, names(county, 5))
    figures = {"district": (4, own or 2), "town": (20, towns or 3)}
    assert (counted(county), county.account.unconfirmed()) == ((figures, 0), ["代表3（青禾镇）", "代表4（青禾镇）"])
    confirms(county, f"{reverse('returned_deputies')}?year={county.year}")
    assert counted(county) == (figures, 2)
    sends(county, names(county, 6))
    assert counted(county) == (figures | {"town": (20, max(towns or 0, 4))}, 2)


def test_a_longer_list_follows_totals_without_seats(unconfirmed, people):
    unconfirmed.gets(people.town, LevelFigures("district", reported=2), LevelFigures("town", reported=3))
    for count in (5, 6):
        sends(unconfirmed, names(unconfirmed, count))
    assert counted(unconfirmed) == ({"district": (None, 2), "town": (None, 4)}, 0)


@pytest.mark.parametrize("level", ["town", ""])
def test_one_total_for_the_whole_list_counts_nobody_twice(unconfirmed, people, level):
    county, total = unconfirmed, LevelFigures(level, reported=5)
    county.gets(people.town, total)
    sends(county, names(county, 5))
    confirms(county, f"{reverse('returned_deputies')}?year={county.year}")
    sends(county, replace(names(county, 0), levels=(total,), voters=31))
    assert counted(county) == ({"district": (None, 2), "town": (None, 3)}, 2)
    assert county.account.returns[0].voters == 31


@pytest.mark.parametrize(("level", "said"), [("town", "合并后述职人数为9"), ("", "一份分层级")])
def test_one_total_beside_a_shorter_list_is_explained(unconfirmed, people, level, said):
    unconfirmed.gets(people.town, LevelFigures(level, reported=7))
    (question,) = drop(unconfirmed.browser, later=names(unconfirmed, 5)).context["page"].questions
    assert said in question.label


def test_a_town_that_heard_none_of_ours_is_believed(unconfirmed, people):
    unconfirmed.gets(people.town, LevelFigures("district", 4, 0), LevelFigures("town", 20, 5))
    sends(unconfirmed, names(unconfirmed, 5))
    assert counted(unconfirmed) == ({"district": (4, 0), "town": (20, 5)}, 0)


def test_a_list_and_totals_are_uploaded_once(unconfirmed):
    county = unconfirmed
    totals = replace(names(county, 0), levels=(LevelFigures("district", 4, 2), LevelFigures("town", 20, 3)))
    shown = drop(county.browser, names=names(county, 5), totals=totals)
    (question,) = shown.context["choices"]
    shown = save(county.browser, shown, **{question.key: question.answer})
    assert shown.context["page"].questions == []
    shown = save(county.browser, shown)
    confirms(county, shown.redirect_chain[-1][0])
    assert counted(county) == ({"district": (4, 2), "town": (20, 3)}, 2)


def test_the_page_alone_says_that_names_wait(unconfirmed, people):
    store_return(sender=people.town, contents=names(unconfirmed, 5), by=people.superior)
    assert ["代表3（青禾镇）" in words for words in papers(unconfirmed)] == [True, False, False]
    confirms(unconfirmed, f"{reverse('returned_deputies')}?year={unconfirmed.year}")
    assert "代表3（青禾镇）" not in papers(unconfirmed)[0]


def test_corrected_totals_are_told_what_replacing_loses(county):
    calls(county, meetings=1)
    levels = LevelFigures("district", 4, 2), LevelFigures("town", 20, 4)
    (question,) = (
        drop(county.browser, later=replace(names(county, 0), levels=levels, meetings=1)).context["page"].questions
    )
    assert ["5人的测评结果" in question.label, "是更正数字的，选“两份合并”" in question.label] == [True, True]


def test_a_sum_of_meetings_still_knows_them():
    def meeting(*people):
        named = tuple(NamedResult("青禾镇", name, "town") for name in people)
        return Contents("青禾镇", 2026, meetings=1, levels=(LevelFigures("town", reported=2),), named=named)

    whole = at_levels(added(meeting("甲", "乙"), meeting("丙", "丁")), {3: "county"})
    assert [[row.level for row in part.named] for part in parts_of(whole)] == [["town", "town"], ["town", "county"]]


@pytest.mark.django_db
def test_a_misheard_name_can_be_confirmed_as_any_deputy_of_its_level(people, year):
    term = Term.objects.create(congress=people.district, number=9, started_on=date(year - 1, 1, 1))
    meant = make_deputy(people.district, term, "郑庚峰", level="district")
    named = NamedResult("青禾镇", "郑更丰", "district"), NamedResult("青禾镇", "闻书远", "city")
    store_return(sender=people.town, contents=Contents("青禾镇", year, named=named), by=people.superior)
    client = sign_in(people.superior)
    form = client.get(reverse("returned_deputies")).context["form"]
    (field,) = form.open
    assert (field.value(), form.unknown) == ("", ["闻书远（青禾镇）"])
    client.post(reverse("returned_deputies"), {field.name: meant.pk})
    assert ReturnedDeputy.objects.get().mandate == meant


@pytest.mark.django_db
def test_a_report_counts_for_coverage_and_the_duty_file_once_it_is_confirmed(people, seat, year):
    client = sign_in(people.superior)
    plan = make_plan(people.district, year=year + 1, reporting_level=["district"])
    plan.term = seat.term
    page = save(client, drop(client, 青禾=naming(people.town, year, "石晚晴")))
    (field,) = page.context["form"].open
    assert field.value() == str(seat.pk)
    assert (reported_years([seat])[seat.pk], proposed_mandates(plan)) == (set(), [seat])
    client.post(reverse("returned_deputies"), {field.name: field.value()})
    assert (reported_years([seat])[seat.pk], proposed_mandates(plan)) == ({year}, [])
    assert people.town.name in evaluation(seat, people.superior).words
    assert "817" in client.get(reverse("duty_file", args=[seat.pk])).text


@pytest.mark.django_db
def test_a_name_alone_proposes_nobody(people, seat, year):
    def proposed(contents):
        store_return(sender=people.town, contents=contents, by=people.superior)
        return [match.proposed for match in matches_in(people.district, year)]

    named = naming(people.town, year, "石晚晴")
    assert proposed(named) == [seat]
    assert proposed(naming(people.town, year, "石晚晴", level="")) == [None]
    assert proposed(naming(people.town, year, "石晚晴", level="town")) == []
    assert proposed(replace(named, named=(replace(named.named[0], name="石婉晴"),))) == [None]
    namesake = make_deputy(people.district, seat.term, "石晚晴", level=Level.DISTRICT)
    assert proposed(named) == [None]
    Deputy.objects.filter(pk=namesake.deputy_id).update(township="青禾镇")
    assert proposed(named) == [namesake]
