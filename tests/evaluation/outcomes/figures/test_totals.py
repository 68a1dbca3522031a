"""A county adds up its towns, as 通城 reported for 2021."""

import re
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Congress, Deputy, Mandate, Term
from evaluation.outcomes.figures.statistics import all_parts
from evaluation.outcomes.figures.totals import totals_of
from tests.people import sign_in
from tests.tables import workbook

HIDDEN = r'type="hidden" name="(\w+)" value="([^"]*)'


def seat(congress, term, **levels):
    wanted = [level for level, count in levels.items() for _ in range(count)]
    deputies = Deputy.objects.bulk_create(Deputy(congress=congress, name="某某", sex="male") for _ in wanted)
    Mandate.objects.bulk_create(
        Mandate(deputy=deputy, term=term, level=level) for deputy, level in zip(deputies, wanted, strict=True)
    )


def congress_of(code, level, parent=None, **levels):
    congress = Congress.objects.create(code=code, name=code, level=level, parent=parent)
    seat(congress, Term.objects.create(congress=congress, number=19, started_on=date(2021, 9, 20)), **levels)
    return congress


def counted(parts):
    return {part.title: {line.words: (line.count, line.share) for line in part.lines} for part in parts}


@pytest.mark.slow
def test_each_seat_counts_once_in_the_term_of_the_year(db, django_assert_max_num_queries):
    county = congress_of("county", "county", province=2, city=56, county=245)
    east = congress_of("east", "town", county, town=444, county=20, city=3)
    congress_of("west", "town", county, town=400, county=25)
    congress_of("empty", "town", county)
    congress_of("foreign", "town", town=50)
    east.terms.update(ended_on=date(2024, 12, 1))
    seat(east, Term.objects.create(congress=east, number=20, started_on=date(2024, 12, 1)), town=7)
    first = Deputy.objects.filter(congress=county).values_list("pk", flat=True)[:290]
    Deputy.objects.update(party="中共党员")
    Deputy.objects.filter(pk__in=list(first)).update(party="群众")
    with django_assert_max_num_queries(17):
        totals = counted(totals_of(county, 2024))
    seats = {name: count for name, (count, _share) in totals["各级汇总：代表"].items()}
    assert seats == {"合计": 1147, "county": 303, "east": 444, "empty": 0, "west": 400}
    assert [count for count, _share in totals["各级汇总：层级"].values()] == [2, 56, 245, 844]
    assert list(totals["各级汇总：政治面貌"].values()) == [(857, "74.7%"), (290, "25.3%")]
    assert counted(totals_of(county, 2025))["各级汇总：代表"]["east"][0] == 7
    assert not list(totals_of(east, 2024))


def test_only_an_office_with_lower_congresses_has_totals(people):
    page = sign_in(people.superior).get(reverse("figures"), {"about": "totals"})
    assert counted(page.context["parts"])["各级汇总：代表"]["合计"][0] == 5  # the district has no roster of its own
    assert "唐小溪" not in page.text
    assert "about=totals" not in sign_in(people.insider).get(reverse("figures")).text


@pytest.mark.slow
def test_ethnic_group_and_education_go_from_a_roster_to_the_composition(people):
    clerk = sign_in(people.insider)
    table = workbook(
        ("姓名", "民族", "学历", "代表层级"), ("甄小禾", "汉", "大专", "镇"), ("贾小苗", "汉族", "本科", "镇")
    )
    preview = clerk.post(reverse("import_roster"), {"table": SimpleUploadedFile("名册.xlsx", table)}, follow=True)
    clerk.post(
        reverse("table_import", args=[preview.context["table"].pk]),
        dict(re.findall(HIDDEN, preview.text)) | {"confirm": preview.context["preview"].digest},
    )
    figures = counted(all_parts(people.town, timezone.localdate().year))
    assert figures["民族"]["汉族"][0] == 2
    assert (figures["文化程度"]["大专"][0], figures["文化程度"]["本科"][0]) == (1, 1)
    address = reverse("deputy", args=[people.deputy.deputy_id])
    Deputy.objects.update(ethnicity="土家族", education="研究生")
    for reader, reads in ((people.insider, True), (people.colleague, True), (people.collector, False)):
        text = sign_in(reader).get(address).text
        assert ("土家族" in text, "研究生" in text) == (reads, reads)
