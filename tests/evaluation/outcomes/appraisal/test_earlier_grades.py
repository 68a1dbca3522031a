"""The grade of an earlier year says whether it was failed. The score does only where there is no grade."""

import pytest

from evaluation.base.roster.wording import reason_of
from evaluation.outcomes.appraisal.actions.spreadsheets import take_earlier_years
from evaluation.outcomes.appraisal.importers import EarlierResultsImporter
from evaluation.outcomes.appraisal.models import YearOutcome


def results(points, band):
    return f"姓名,年度,得分,等次\n唐小溪,2024,{points},{band}".encode()


@pytest.mark.parametrize(
    ("points", "band", "is_poor"),
    [
        (58, "基本称职", False), (45, "合格", False), (0, "不参加考核", False), (65, "不称职", True),
        (90, "一票否决", True), (59, "", True), (60, "", False),
    ],
)  # fmt: skip
def test_the_grade_decides_and_the_preview_names_the_failed_years(people, points, band, is_poor):
    reading = EarlierResultsImporter(people.insider).read(results(points, band))
    assert any("唐小溪2024年度计为不合格" in reason_of(each) for each in reading.warnings) == is_poor
    take_earlier_years(congress=people.town, reading=reading, by=people.insider)
    assert YearOutcome.objects.get().is_poor == is_poor


@pytest.mark.parametrize(("points", "answer"), [(45, "合格"), (90, "不合格")])
def test_an_unknown_grade_is_asked_about(people, points, answer):
    importer, data = EarlierResultsImporter(people.insider), results(points, "丙等")
    (asked,) = importer.read(data).errors
    assert "丙等" in reason_of(asked)
    reading = importer.read(data, {asked.facts["question"]: answer})
    take_earlier_years(congress=people.town, reading=reading, by=people.insider)
    assert list(YearOutcome.objects.values_list("band", "is_poor")) == [("丙等", answer == "不合格")]
