"""A total that its file gives no level covers everybody on the office's list."""

from dataclasses import replace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.roster.models import Deputy
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.completing import completed
from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    LevelFigures,
    NamedResult,
    UnnamedTotal,
)
from tests.evaluation.outcomes.figures.county.office import County
from tests.evaluation.outcomes.figures.returns.lists import calls, confirms, counted, names, sends
from tests.evaluation.outcomes.figures.returns.uploads import save
from tests.tables import workbook

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    county = County(people)
    Deputy.objects.filter(name__in=["代表3", "代表4", "代表8"]).update(township="青禾镇")
    return county


def sends_list(county, count=5):
    sends(county, names(county, count))
    confirms(county, f"{reverse('returned_deputies')}?year={county.year}")


def sends_total(county, total, heading="述职人数"):
    table = workbook((f"{county.year}年代表述职统计表",), ("乡镇", "评议会场次", heading), ("青禾镇", 1, total))
    shown = county.browser.post(reverse("returns_in"), {"returns": SimpleUploadedFile("表.xlsx", table)}, follow=True)
    for answer in ("乡镇级", "两份合并"):
        questions = getattr(shown.context["page"], "questions", ())
        if asked := {each.key: answer for each in questions if answer in dict(each.choices)}:
            shown = save(county.browser, shown, **asked)
    if "shown" in shown.context:
        save(county.browser, shown)
    assert county.account.returns[0].meetings == 1


def reported(county):
    return {level: count for level, (_seats, count) in counted(county)[0].items()}


@pytest.mark.parametrize("is_list_first", [True, False])
@pytest.mark.parametrize(("total", "towns"), [(7, 5), (5, 3), (4, 3), (1, 3)])
def test_nobody_counts_twice(county, is_list_first, total, towns):
    if is_list_first:
        sends_list(county)
    sends_total(county, total)
    if not is_list_first:
        sends_list(county)
    assert counted(county) == ({"district": (None, 2), "town": (None, towns)}, 2)


def test_a_total_of_town_deputies_stays(county):
    sends_list(county)
    sends_total(county, 7, "镇代表述职人数")
    assert reported(county) == {"district": 2, "town": 7}


def test_a_corrected_total_is_divided_too(county):
    sends_list(county)
    for total in (7, 8, 5):
        sends_total(county, total)
        assert reported(county) == {"district": 2, "town": total - 2}


@pytest.mark.parametrize(("typed", "towns"), [({"voters": 40}, 4), ({"town_reported": 6}, 6)])
def test_it_covers_a_longer_list_until_a_level_is_typed(county, typed, towns):
    sends_list(county)
    sends_total(county, 7)
    calls(county, **typed)
    sends_list(county, 6)
    assert reported(county) == {"district": 3, "town": towns}


@pytest.mark.parametrize(
    ("delivery", "stated", "ours", "towns"),
    [
        ("", (7, 0), (2, 0), (5, 0)),
        (ORAL, (4, 3), (2, 0), (2, 3)),
        (WRITTEN, (4, 3), (0, 2), (4, 1)),
        ("", (4, 3), (None, None), (None, None)),
    ],
)
def test_its_other_figures_cover_the_list_too(delivery, stated, ours, towns):
    named = [NamedResult("青禾镇", name, "county", delivery=delivery, grade="优秀") for name in "甲乙"]
    named += [NamedResult("青禾镇", name, "town", grade="优秀") for name in "丙丁戊"]
    levels = LevelFigures("county", reported=2), LevelFigures("town", reported=3)
    listed = Contents("青禾镇", 2026, levels=levels, named=tuple(named))
    grades, figures = UnnamedTotal("青禾镇", "town", 7, grades=(("优秀", 7),)), LevelFigures("town", 40, 7, *stated, 12)
    total = Contents("青禾镇", 2026, levels=(figures,), unnamed=(grades,), is_undivided=True)
    for whole in completed(total, listed), completed(listed, total):
        assert set(whole.levels) == {LevelFigures("county", None, 2, *ours), LevelFigures("town", 40, 5, *towns, 10)}
        assert (whole.unnamed, conflicts_in(whole)) == ((replace(grades, level=""),), [])
        assert completed(total, whole) == completed(listed, whole) == whole
