"""The papers of one kind about all deputies are one download."""

import io
import zipfile

import pytest
from django.urls import reverse

from documents.statements.count import day_words
from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.outdated import compare_copy
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.review.actions import record_step
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import rate, running_review
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


@pytest.fixture
def results(people):
    plan = make_plan(people.town)
    mandates = [people.deputy_mandate, Mandate.objects.get(deputy=people.other_deputy.deputy)]
    return [make_result(make_assessment(plan, mandate), ("优秀", 28), grade="优秀") for mandate in mandates]


def letters(client, plan, **query):
    return client.get(reverse("papers_of_kind", args=[plan.code, "feedback_letter"]), query)


def test_the_letters_come_before_the_talk_with_a_blank_or_the_stated_day(results, people, signed_in):
    clerk, plan, day = signed_in(people.insider), results[0].assessment.plan, days_ago(3)
    blank, dated = ("".join(lines_of(letters(clerk, plan, day=stated).content)) for stated in ("", day))
    assert all(result.assessment.subject.name in blank for result in results)
    assert (blank.count(day_words(day)), dated.count(day_words(day))) == (0, 2)
    for result in results:
        feed_back(result=result, text="", by=recording(people.insider, on=day))
    assert [compare_copy(copy) for copy in KeptCopy.objects.filter(is_replaced=False)] == [None, None]
    assert day_words(days_ago(1)) not in "".join(lines_of(letters(clerk, plan, day=days_ago(1)).content))


@pytest.mark.parametrize("day", ["9999-12-31", "明天"])
def test_an_impossible_day_leads_back_to_the_sheet(results, people, signed_in, day):
    plan = results[0].assessment.plan
    assert letters(signed_in(people.insider), plan, day=day).url == reverse("telling_sheet", args=[plan.code])


def test_a_leader_gets_only_the_letters_of_the_own_group(results, people, signed_in):
    text = "".join(lines_of(letters(signed_in(people.colleague), results[0].assessment.plan).content))
    assert [result.assessment.subject.name in text for result in results] == [True, False]


def test_a_final_version_stays_as_it_is_in_a_zip(results, people, signed_in):
    about, signed = results[0].assessment, b"%PDF-1.4"
    key = f"feedback_letter-{about.code}"
    upload_final(congress=people.town, plan=about.plan, key=key, files=[("信.pdf", signed)], by=people.insider)
    with zipfile.ZipFile(io.BytesIO(letters(signed_in(people.insider), about.plan).content)) as files:
        assert [files.read(name) == signed for name in files.namelist()] == [True, False]


def test_a_reviews_letter_bears_the_day_of_its_delivery(insider, signed_in):
    plan = running_review(insider, days=9)
    rate(plan, insider, best=16, days=9)
    about = plan.assessments.first()
    record_step(assessment=about, step="letter", day=days_ago(4), by=insider)
    assert find(plan, f"feedback_letter-{about.code}").facts().made_on == days_ago(4)
    text = "".join(lines_of(letters(signed_in(insider), plan, day=days_ago(2)).content))
    assert (text.count(day_words(days_ago(4))), text.count(day_words(days_ago(2)))) == (1, 1)
