"""From the dropped files to the duty file, through the pages."""

from dataclasses import replace
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Term
from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan.selection.proposal import proposed_mandates
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.figures.models import OfficeReturn, ReturnFile
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return, withdraw_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.own_deputies import matches_in
from evaluation.outcomes.figures.returns.queries import current_returns
from evaluation.outcomes.figures.returns.workbook import filled_workbook
from tests.factories import make_plan
from tests.people import join, make_deputy, make_user, sign_in

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
VOTES = (("满意", 817), ("基本满意", 2), ("不满意", 0))


@pytest.fixture
def year():
    return timezone.localdate().year


@pytest.fixture
def seat(people, year):
    term = Term.objects.create(congress=people.district, number=6, started_on=date(year - 1, 1, 10))
    return make_deputy(people.district, term, "石晚晴", level=Level.DISTRICT)


def naming(office, year, *names, level="district"):
    rows = tuple(NamedResult(office.name, name, level, votes=VOTES, grade="优秀") for name in names)
    return Contents(office.name, year, meetings=1, named=rows)


def drop(client, **files):
    uploads = [SimpleUploadedFile(f"{name}.xlsx", filled_workbook(contents)) for name, contents in files.items()]
    return client.post(reverse("returns_in"), {"returns": uploads}, follow=True)


def save(client, preview, **answers):
    return client.post(reverse("returns_preview"), {"save": preview.context["shown"], **answers}, follow=True)


def meetings(people, year):
    return {each.sender: each.contents.meetings for each in current_returns(people.district, year)}


def test_good_files_go_in_and_the_bad_stay_in_the_preview(people, year):
    client = sign_in(people.superior)
    preview = drop(client, 青禾=Contents("青禾镇", year, 2), 白石=Contents("白石镇", year - 1, 3))
    assert not OfficeReturn.objects.exists()
    assert "白石.xlsx" in preview.context["page"].errors[0][0]
    after = save(client, preview)
    assert meetings(people, year) == {people.town: 2}
    assert [file.name for file in after.context["page"].files] == ["白石.xlsx"]
    client.post(reverse("returns_preview"), {"discard": after.context["shown"]})
    assert [(file.name, file.waits_for) for file in ReturnFile.objects.all()] == [("青禾.xlsx", None)]


def test_a_correction_replaces_the_earlier_return_and_the_same_file_changes_nothing(people, year):
    client = sign_in(people.superior)
    for count in (2, 3, 3):
        save(client, drop(client, 青禾=Contents("青禾镇", year, count)))
    assert (meetings(people, year), OfficeReturn.objects.count()) == ({people.town: 3}, 2)
    original = client.get(reverse("office_return", args=[OfficeReturn.objects.last().code]), {"as": "file"})
    assert original.content == filled_workbook(Contents("青禾镇", year, 3))


def test_the_preview_asks_whose_return_it_is_and_which_of_two_counts(people, year):
    client = sign_in(people.superior)
    preview = drop(
        client, 原=Contents("青禾镇", year, 2), 改=Contents("青禾镇", year, 3), 错=Contents("白右镇", year, 4)
    )
    whose, which = preview.context["page"].questions
    assert whose.choices[0][0] == people.neighbour.name
    save(client, preview, **{whose.key: people.neighbour.name, which.key: which.choices[1][0]})
    assert meetings(people, year) == {people.town: 3, people.neighbour: 4}
    assert not ReturnFile.objects.exclude(waits_for=None).exists()


def test_a_preview_that_was_left_open_saves_no_later_files(people, year):
    client = sign_in(people.superior)
    earlier = drop(client, 青禾=Contents("青禾镇", year, 2))
    drop(client, 白石=Contents("白石镇", year, 3))
    save(client, earlier)
    assert not OfficeReturn.objects.exists()


def test_totals_by_telephone_are_typed_and_what_is_empty_stays_unknown(people, year):
    client, today = sign_in(people.superior), timezone.localdate()
    typed = {"sender": "baishi", "received_on": today, "voters": 20, "town_reported": 3, "votes_0": 61, "votes_1": 2}
    assert client.post(reverse("return_typed"), typed).status_code == 422
    assert client.post(reverse("return_typed"), {"sender": "baishi", "received_on": today}).status_code == 422
    assert client.post(reverse("return_typed"), typed | {"votes_0": 50}).status_code == 302
    name, votes = people.neighbour.name, (("满意", 50), ("基本满意", 2), ("不满意", 0))
    assert current_returns(people.district, year).get().contents == Contents(
        name,
        year,
        voters=20,
        levels=(LevelFigures("town", reported=3),),
        unnamed=(UnnamedTotal(name, "town", 3, votes),),
    )
    assert client.get(reverse("return_typed"), {"office": "baishi"}).context["form"]["votes_0"].value() == 50


def test_typed_totals_replace_a_file_only_when_that_is_confirmed(people, year):
    client = sign_in(people.superior)
    save(client, drop(client, 青禾=Contents("青禾镇", year, 2)))
    typed = {"sender": "qinghe", "received_on": timezone.localdate(), "meetings": 5}
    asked = client.post(reverse("return_typed"), typed)
    assert meetings(people, year) == {people.town: 2}
    client.post(reverse("return_typed"), typed | {"confirmed": asked.context["form"].fields["confirmed"].choices[0][0]})
    assert meetings(people, year) == {people.town: 5}


def evaluation(seat, reader):
    return DutyFile(seat, reader).years[-1].evaluation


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


def confirmed(people, seat, year):
    stored = store_return(sender=people.town, contents=naming(people.town, year, "石晚晴"), by=people.superior)
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seat.pk}, by=people.superior)
    return stored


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


def test_a_file_with_the_readers_own_result_is_not_handed_to_them(people, seat, year):
    client = sign_in(people.superior)
    save(client, drop(client, 青禾=naming(people.town, year, "石晚晴")))
    address = reverse("office_return", args=[OfficeReturn.objects.get().code]) + "?as=file"
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    assert (client.get(address).status_code, sign_in(herself).get(address).status_code) == (200, 404)


def test_a_replaced_return_takes_its_results_along_and_confirmations_that_hold_stay(people, seat, year):
    confirmed(people, seat, year)
    store = {"sender": people.town, "by": people.superior}
    moved = store_return(contents=naming(people.town, year, "霍知远", "石晚晴"), **store)
    assert list(moved.deputies.values_list("position", "mandate")) == [(1, seat.pk)]
    for names in (["霍知远"], ["石晚晴", "石晚晴"]):
        later = store_return(contents=naming(people.town, year, *names), **store)
        assert reported_years([seat])[seat.pk] == set()
        withdraw_return(office_return=later, by=people.superior)
        assert reported_years([seat])[seat.pk] == {year}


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
