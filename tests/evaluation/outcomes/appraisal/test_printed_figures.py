"""A total can be recomputed from what is printed beside it, and the office's note stays."""

from dataclasses import replace
from decimal import Decimal

import pytest
from django.urls import reverse

from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, edit_scheme, finalise_appraisal
from evaluation.outcomes.appraisal.actions.spreadsheets import take_ratings
from evaluation.outcomes.appraisal.forms.scheme import SchemeForm
from evaluation.outcomes.appraisal.papers.results import appraisal_bulletin, appraisal_sheet
from evaluation.outcomes.appraisal.rules import RECORDS, Source
from evaluation.outcomes.appraisal.schemes import presets
from evaluation.outcomes.appraisal.sheets.columns import ratings_layout
from evaluation.outcomes.points.schemes import presets as tables
from tests.evaluation.outcomes.points.office import adopt, as_shown
from tests.people import sign_in
from tests.tables import workbook

pytestmark = pytest.mark.slow


def begin(people, points):
    adopt(people, replace(tables()["shigu"], base=Decimal(points)))
    return begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)


def weighted(people, points, **rules):
    appraisal, sources = begin(people, points), (Source("group", "小组评分", 1), Source(RECORDS, "履职积分", 1))
    edit_scheme(appraisal=appraisal, rules=replace(appraisal.scheme, sources=sources, **rules), by=people.insider)
    names = appraisal.deputy_appraisals.values_list("mandate__deputy__name", flat=True)
    ratings = workbook(("姓名", "小组评分"), *((name, 70) for name in names))
    appraisal.refresh_from_db()
    take_ratings(
        appraisal=appraisal,
        reading=read_records(ratings, ratings_layout(appraisal.scheme.handed_in)),
        by=people.insider,
    )
    return finalise_appraisal(appraisal=appraisal, by=people.insider)


@pytest.mark.parametrize(("points", "scaled", "total"), [("55", "68.8", "69.4"), ("90", "100", "85")])
def test_converted_points_are_printed_beside_the_points(people, points, scaled, total):
    appraisal = weighted(people, points, full_points=Decimal(80))
    sheet = appraisal_sheet(appraisal)
    assert sheet.headings == ("小组评分", "履职积分", "折合分", "总分")
    assert sheet.rows[0].cells == ("70", points, scaled, total)
    for paper in (sheet, appraisal_bulletin(appraisal)):
        assert "履职积分按80分折合100分，最高计100分。" in paper.scoring
    assert "折合分" in sign_in(people.insider).get(reverse("appraisal", args=[appraisal.code])).text


@pytest.mark.parametrize(("points", "total", "remark"), [("120", "85", "履职积分按100分计"), ("100", "85", "")])
def test_points_that_are_cut_off_say_so(people, points, total, remark):
    row = appraisal_sheet(weighted(people, points)).rows[0]
    assert (row.cells, row.remark) == (("70", points, total), remark)


@pytest.mark.parametrize("typed", [None, "经主席团会议通过。", presets()["rongchang"].note])
def test_what_stands_in_the_notes_field_outlasts_new_weights(people, typed):
    appraisal = begin(people, 60)
    sent = as_shown(SchemeForm(scheme=appraisal.scheme), **{"source-1-weight": 35}) | ({"note": typed} if typed else {})
    assert sign_in(people.insider).post(reverse("edit_appraisal_rules", args=[appraisal.code]), sent).status_code == 302
    appraisal = type(appraisal).objects.get()
    assert SchemeForm(scheme=appraisal.scheme)["note"].value() == sent.get("note", "")
    assert appraisal_sheet(appraisal).note.endswith(sent.get("note", ""))
