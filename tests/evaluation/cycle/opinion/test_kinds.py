"""A suggestion counts with the problems on every road, and no released opinion is missing from the papers."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.forms import OpinionForm
from evaluation.cycle.opinion.sheets.columns import OPINIONS, rows_of
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.papers.results import feedback_letter
from tests.factories import make_assessment, make_plan, make_result, release_opinion
from tests.golden.reading_back import lines_of
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def about(people):
    return make_assessment(make_plan(people.town, channels=["visit"]), people.deputy_mandate)


def papers(about):
    result = make_result(about, ("优秀", 20), due=30, grade="优秀", state="acknowledged", notified_at=timezone.now())
    return ["".join(lines_of(render(facts))) for facts in (feedback_letter(result), presidium_report(about.plan))]


def test_a_suggestion_on_the_sheet_reaches_the_letter_the_measures_and_the_report(about, people, signed_in):
    tab = Tab(signed_in(people.insider), reverse("opinion_sheet", args=[about.plan.code]), "day")
    tab.enter("new0-about", "唐小溪").enter("new0-text", "多办讲座").enter("new0-nature", "建议").press()
    letter, report = papers(about)
    assert "多办讲座" in letter.partition("提出的问题和建议")[2]
    assert [candidate.problem for candidate in account_of(about).undecided] == ["多办讲座"]
    assert "意见1条，其中问题和建议1条。" in report


def test_a_general_opinion_is_in_the_letter_and_the_figures_add_up(about, people):
    for text, nature in (("路灯不亮", "problem"), ("热心", "praise"), ("今年雨水多", "other"), ("未经审核", "other")):
        opinion = add_opinion(
            assessment=about, channel="visit", heard_on=date(2026, 11, 8), text=text, nature=nature, by=people.insider
        )
        if text != "未经审核":
            release_opinion(opinion, people.insider)
    letter, report = papers(about)
    assert ("今年雨水多" in letter.partition("其他意见")[2], "未经审核" in letter) == (True, False)
    assert "意见4条。" in report, "one that waits is counted, and its kind is not known"
    release_opinion(opinion, people.insider)
    assert "意见4条，其中肯定性意见1条、问题和建议1条、其他意见2条。" in "".join(
        lines_of(render(presidium_report(about.plan)))
    )


def test_the_choice_of_a_form_names_suggestions():
    assert dict(OpinionForm.base_fields["nature"].choices)["problem"] == "履职问题"


@pytest.mark.parametrize(
    ("head", "cells", "kind"),
    [
        ("意见,意见性质", "多办讲座,建议", (True, "")),
        ("意见,意见性质", "热心,表扬", (False, "praise")),
        ("意见,性质", "雨水多,一般意见", (False, "other")),
        ("意见,意见性质", "多办讲座,", (False, "")),
        ("建议", "多办讲座", (True, "")),
        ("意见和建议", "热心", (False, "")),
    ],
)
def test_a_list_is_believed_about_the_kind(head, cells, kind):
    reading = read_records(f"代表,方式,日期,{head}\n唐小溪,走访,2026-11-08,{cells}\n".encode(), OPINIONS)
    assert [(row.is_problem, row.nature) for row in rows_of(reading)] == [kind]
    assert not reading.errors
