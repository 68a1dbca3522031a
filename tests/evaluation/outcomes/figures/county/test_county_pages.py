"""The list of towns, a town's return, and the page of the sum."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Term
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.offices import list_offices, names_in
from evaluation.outcomes.figures.county.own_year import own_year
from evaluation.outcomes.figures.county.tables import total_of
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.queries import lower_offices
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import day, hold, words_in
from tests.factories import make_assessment, make_plan, make_result
from tests.people import join, make_deputy, sign_in

pytestmark = pytest.mark.slow
VOTES = (("优秀", 17), ("称职", 7), ("基本称职", 3), ("不称职", 1))


def this_year():
    return timezone.localdate().year


def a_return(name, **changed):
    levels = (LevelFigures("town", 40, 4, 4, 0, 30),)
    usual = Contents(name, this_year(), 2, 60, levels, unnamed=(UnnamedTotal(name, "town", 4, VOTES),))
    return replace(usual, **changed)


@pytest.fixture
def private_year(people):
    """A deputy of the district and one of the town have private results."""
    plan = make_plan(people.town, year=this_year(), report_to="higher")
    for mandate in (people.other_mandate, people.deputy_mandate):
        make_result(make_assessment(plan, mandate), *VOTES, grade="优秀")
    return plan


@pytest.mark.parametrize(
    "pasted",
    [
        "石桥乡\n\n柳 岸 街 道\n",
        "1.石桥乡、2.柳岸街道。",
        "石桥乡 柳岸街道",
        "序号\t乡镇（街道）\t联系人\n1\t石桥乡\t何清\n2\t柳岸街道\t林居\n\t合计",
    ],
)
def test_names_are_pasted_as_an_office_has_them(pasted):
    assert names_in(pasted) == ["石桥乡", "柳岸街道"]


def test_somebody_with_two_seats_counts_once_in_the_seat_of_the_report(people, private_year):
    before = own_year(people.town, this_year()).figures.levels
    for mandate, level in ((people.other_mandate, Level.TOWN), (people.deputy_mandate, Level.DISTRICT)):
        mandate.deputy.mandates.create(term=people.term, level=level)
    assert own_year(people.town, this_year()).figures.levels == before


def test_a_town_is_listed_once_and_can_be_taken_off_the_list(people):
    county = sign_in(people.superior)
    county.post(reverse("send_down"), {"names": "青禾镇\n石桥乡\n云岚区石桥乡人大主席团\n柳岸街道"})
    listed = lower_offices(people.district)
    assert [office.name for office in listed] == ["青禾镇人大", "白石镇人大", "石桥乡人大", "柳岸街道人大工委"]
    offered = {
        office.name
        for office in listed
        if f"/figures.unlist_office/{office.pk}/" in county.get(reverse("send_down")).text
    }
    assert offered == {"石桥乡人大", "柳岸街道人大工委"}
    county.post(reverse("take_back", args=["figures.unlist_office", listed.last().pk]))
    assert lower_offices(people.district).count() == 3
    assert [row.name for row in county.get(reverse("subordinates")).context["table"].data] == [
        "白石镇人大",
        "青禾镇人大",
    ]


def test_a_town_with_single_meetings_alone_has_a_year(people):
    meeting = hold(sign_in(people.insider), reporting="柳承安、石晚晴", day=day(0))
    rated = [item.assessment for item in meeting.deputies.all()]
    sheet = signed_sheet(rated, title=meeting.title, announced_at_meeting=True, notified_on=day(0))
    record_tally(meeting=meeting, sheet=sheet, by=people.insider)
    contents = account_of(people.town, this_year()).as_return()
    assert (contents.meetings, contents.voters, contents.levels) == (1, 31, (LevelFigures("", None, 2, 2, 0),))
    county = sign_in(people.superior)
    (row,) = [row for row in county.get(reverse("subordinates")).context["table"].data if row.year]
    assert (row.name, row.counted, row.published) == ("青禾镇人大", 2, 2)
    earlier = county.get(reverse("subordinates"), {"year": this_year() - 1}).context["table"].data
    assert not any(row.counted for row in earlier)
    listed = county.get(reverse("list_results")).text
    assert all(words in listed for words in ("青禾镇人大", meeting.title, "20票"))


def test_a_town_releases_what_it_saw_and_names_only_by_choice(private_year, people):
    town, address = sign_in(people.insider), reverse("own_return")
    page = town.get(address)
    assert ("阿依古丽" in page.text, "不予公开" in page.text, "<td>17</td>" in page.text) == (True, True, False)
    assert "阿依古丽" not in town.get(address, {"names": "none"}).text
    stale = town.post(f"{address}?names=yes", {"seen": page.context["seen"]})
    assert (stale.status_code, OfficeReturn.objects.count()) == (409, 0)
    assert "<td>17</td>" in stale.text
    town.post(f"{address}?names=yes", {"seen": stale.context["seen"]})
    released = OfficeReturn.objects.get().contents
    assert [(row.name, row.votes) for row in released.named] == [("阿依古丽·买买提", VOTES), ("唐小溪", ())]
    assert released.unnamed == (UnnamedTotal("青禾镇人大", "town", 1, is_withheld=True),)
    again = town.get(address).context
    assert (again["with_names"], again["is_outdated"]) == (True, False)
    make_result(make_assessment(private_year, people.leader_mandate), *VOTES)
    assert town.get(address).context["is_outdated"]
    assert not account_of(people.district, this_year()).as_return(with_names=True).named


def test_a_clerk_who_is_not_told_her_result_yet_gets_no_return(private_year, people):
    clerk = join(people.deputy.user, people.town, Role.ORGANISER)
    assert sign_in(clerk).get(reverse("own_return"), {"format": "xlsx"}).status_code == 403


def test_the_report_upward_offers_the_same_choice(private_year, people):
    town = sign_in(people.insider)

    def report():
        return words_in(town.get(reverse("paper", args=[private_year.code, "upward"])))

    choice = reverse("names_upward", args=[private_year.code])
    assert choice in town.get(reverse("write_paper", args=[private_year.code, "upward"])).text
    assert not any(words in report() for words in ("阿依古丽", "唐小溪", "“优秀”的2名"))
    town.post(choice, {"names": "yes"})
    assert ("阿依古丽" in report(), "唐小溪" in report(), "已公布" in report()) == (True, False, False)
    town.post(choice, {"names": "no"})
    assert "阿依古丽" not in report()


def test_the_page_says_who_is_late_and_an_administrator_reads_no_results(people):
    county = sign_in(people.superior)
    county.post(reverse("send_down"), {"due_on": timezone.localdate() - timedelta(days=3)})
    store_return(sender=people.town, contents=a_return("青禾镇"), by=people.superior)
    page = county.get(reverse("subordinates")).text
    assert all(words in page for words in ("迟报", "未报送，逾期3天", "已报1/2", "85.7%", "75%"))
    keeper = join(people.teller.user, people.district, Role.ADMINISTRATOR)
    assert "85.7" not in sign_in(keeper).get(reverse("subordinates")).text


def test_a_deputy_whom_the_county_and_two_towns_heard_counts_once(people):
    term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
    seats = [
        make_deputy(people.district, term, name, level=Level.DISTRICT)
        for name in ("闻书远", "温若兰", "霍知远", "乔本")
    ]
    plan = make_plan(people.district, year=this_year())
    for seat in seats[:2]:
        make_result(make_assessment(plan, seat), *VOTES)
    for town in (people.town, people.neighbour):
        named = (NamedResult(town.name, "闻书远", "district", delivery="oral", votes=VOTES),)
        contents = Contents(town.name, this_year(), levels=(LevelFigures("district", 1, 1, 1, 0, 1),), named=named)
        stored = store_return(sender=town, contents=contents, by=people.superior)
        ReturnedDeputy.objects.create(office_return=stored, position=0, mandate=seats[0])
    account = account_of(people.district, this_year())
    total = total_of(account)
    assert (total.deputies, total.reported, total.in_term) == (4, 2, 2)
    assert sorted(row.name for contents in account.returns for row in contents.named) == ["温若兰", "闻书远"]


def test_a_deputy_on_the_presidium_does_not_read_her_own_result_in_the_sum(people):
    named = tuple(NamedResult("青禾镇", name, "district", votes=VOTES) for name in ("祝溪", "闻书远", "温若兰"))
    store_return(sender=people.town, contents=a_return("青禾镇", named=named, unnamed=()), by=people.superior)
    herself = sign_in(join(people.presidium.user, people.district, Role.PRESIDIUM))
    assert "85.7" in sign_in(people.superior).get(reverse("subordinates")).text
    assert "85.7" not in herself.get(reverse("subordinates")).text


def test_queries_do_not_grow_with_towns(people):
    county = sign_in(people.superior)

    def queries(names):
        for office in list_offices(congress=people.district, names=names, by=people.superior):
            store_return(sender=office, contents=a_return(office.name), by=people.superior)
        county.get(reverse("subordinates"))
        with CaptureQueriesContext(connection) as asked:
            for name in ("subordinates", "county_report", "returns_summary", "own_return"):
                assert county.get(reverse(name)).status_code == 200
        return len(asked)

    assert queries(["甲镇"]) == queries(["乙镇", "丙镇", "丁镇"])
