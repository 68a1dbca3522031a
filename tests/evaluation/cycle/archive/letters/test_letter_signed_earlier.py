"""A deputy's feedback letter gives no last day to object that was set after it was signed."""

import io

import docx
import pytest

from documents.statements.count import day_words
from documents.templates import default_file
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.wording import take_template
from evaluation.cycle.archive.letters.issuing import framed
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import last_day_to_object
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


@pytest.fixture
def result(people):
    assessment = make_assessment(make_plan(people.town, objection_days=5), people.deputy_mandate)
    result = make_result(assessment, ("满意", 20), ("基本满意", 5), ("不满意", 3))
    return feed_back(result=result, text="", by=recording(people.insider, on=days_ago(40)))


def signed(result, day):
    congress = result.assessment.plan.congress
    return "".join(lines_of(render_own(congress, framed(congress, feedback_letter(result), Letter(signed_on=day)))))


def test_a_letter_signed_before_the_entry_gives_the_days_to_object(result):
    last_day, rule = f"于{day_words(last_day_to_object(result))}前", "得知结果之日起5日内"
    letters = [signed(result, days_ago(days)) for days in (40, 1, 0)]
    assert [(last_day in words, rule in words) for words in letters] == [(False, True), (False, True), (True, True)]


def test_an_own_template_that_knows_only_a_last_day_keeps_the_right_to_object(result, people):
    template, file = docx.Document(io.BytesIO(default_file("feedback_letter"))), io.BytesIO()
    for paragraph in template.paragraphs:
        if "异议告知" in paragraph.text:
            paragraph.text = "可以于{{异议期限}}前书面提出" if paragraph.text == "{{异议告知}}" else ""
    template.save(file)
    take_template(
        congress=people.town, kind="feedback_letter", file_name="反馈.docx", data=file.getvalue(), by=people.insider
    )
    assert "可以于得知结果之日起5日期满前书面提出" in signed(result, days_ago(40))
    assert f"可以于{day_words(last_day_to_object(result))}前" in signed(result, days_ago(0))
