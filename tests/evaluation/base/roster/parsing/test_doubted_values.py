"""Values that can be read, but should not be taken without a word."""

from dataclasses import replace
from decimal import Decimal
from types import SimpleNamespace

import pytest
from django.template.loader import render_to_string

from evaluation.base.roster.models import Mandate
from evaluation.base.table_reader.layouts import read_number
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.appraisal.importers import EarlierResultsImporter
from evaluation.outcomes.appraisal.models import DeputyAppraisal
from evaluation.outcomes.appraisal.rules import RESULT
from evaluation.outcomes.appraisal.schemes import presets
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS, ratings_layout
from evaluation.outcomes.appraisal.tables import DeputyAppraisalsTable
from tests.evaluation.base.roster.parsing.test_office_tables import rows, values
from tests.table_habits import xlsx

WITH_RESULT = next(scheme for scheme in presets().values() if scheme.weighs(RESULT) and scheme.handed_in)


@pytest.mark.parametrize(
    ("word", "last", "is_doubted"),
    [
        ("得分", 100, False),
        ("得分", 100.5, True),
        ("得分", 0, False),
        ("得分", -1, True),
        ("积分", 240, False),
        ("积分", 241, True),
    ],
)
def test_an_earlier_score_out_of_line(word, last, is_doubted):
    reading = read_records(
        xlsx(rows(f"姓名|年度|{word};柳承安|2025|80;石晚晴|2025|80;霍知远|2025|{last}")), EARLIER_RESULTS
    )
    assert [(warning.code, warning.row) for warning in reading.warnings] == [("points_implausible", 4)] * is_doubted


def test_a_result_of_a_year_to_come(people):
    data = xlsx(rows(f"姓名|年度|得分;{people.deputy.deputy.name}|2062|80"))
    assert [error.code for error in EarlierResultsImporter(people.insider).read(data).errors] == ["year_ahead"]


def test_a_point_before_three_digits_is_not_guessed():
    table = "姓名|日期|项目|数量;柳承安|2025-03-05|走访选民|1.200"
    assert values("ledger", xlsx(rows(table)), "quantity") == ("None", [("number_unclear", 2)])
    assert read_number("1.200次", "次") is None
    assert [str(read_number(cell)) for cell in ("1.20", "0.125", "88.333", 1.125)] == [
        "1.20",
        "0.125",
        "88.333",
        "1.125",
    ]


def test_a_source_that_the_rules_do_not_import_is_explained():
    source = replace(WITH_RESULT.handed_in[0], title="主席团评分")
    data = xlsx(rows(f"姓名|{source.title}|选民评价;柳承安|90|80"))
    reading = read_records(data, ratings_layout([source], {"选民评价"}))
    assert [warning.code for warning in reading.warnings] == ["source_unused"]


def test_a_total_without_the_voters_result_says_so():
    appraisal = SimpleNamespace(scheme=WITH_RESULT, year=2026, finalised_at=None)
    table = DeputyAppraisalsTable(DeputyAppraisal.objects.none(), appraisal)
    scores = {source.key: "80" for source in WITH_RESULT.sources}
    without = {key: score for key, score in scores.items() if key != RESULT}
    for talk in (True, False):
        row = {"mandate": Mandate(), "total": Decimal(80), "talk": talk}
        assert "其余各项" in table.render_talk(DeputyAppraisal(scores=without, **row))
        assert "其余各项" not in table.render_talk(DeputyAppraisal(scores=scores, **row))


def test_a_row_that_was_left_out_is_called_so():
    page = {"corrected": [{"key": "cell:7:name", "place": 7, "column": "姓名", "value": ""}]}
    assert "第7行：您已选择不导入" in render_to_string("roster/corrected.html", {"page": page})
