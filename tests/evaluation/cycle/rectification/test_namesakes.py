"""A namesake who is told apart by the post keeps, in an earlier term's year, the post of that term."""

import pytest
from django.urls import reverse

from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Deputy, Mandate
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.rectification.actions.items import plan_item
from tests.evaluation.cycle.result.sheets import days_ago
from tests.people import sign_in
from workflows.overview.results_table import results_table


def promote(people, mark="小学校长", last_mark="小学教师"):
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(employer_title="小学校长", mark=mark)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(last_post="小学教师", last_mark=last_mark)


@pytest.mark.parametrize(
    ("mark", "last_mark", "name"),
    [
        ("小学校长", "小学教师", "唐小溪（小学教师）"),
        ("小学校长", None, "唐小溪（小学校长）"),
        ("小学校长", "", "唐小溪"),
        ("", None, "唐小溪"),
    ],
)
def test_queries_and_the_export_name_the_deputy_as_the_page_does(assessment, people, mark, last_mark, name):
    promote(people, mark, last_mark)
    about = Assessment.objects.annotate(queried=subject_name()).get(pk=assessment.pk)
    _heading, [row] = results_table(about.plan, people.insider)
    assert (about.subject.name, about.queried, row[0]) == (name, name, name)


@pytest.mark.parametrize("is_recorded", [True, False])
def test_the_history_of_an_item_has_the_post_of_its_term(item, people, is_recorded):
    by = recording(people.insider, on=days_ago(0)) if is_recorded else people.deputy
    plan_item(item=item, measure="走访", responsible="本人", due_on=days_ago(-9), lock_version=item.lock_version, by=by)
    promote(people)
    page = sign_in(people.insider).get(reverse("item", args=[item.code])).text
    assert "· 唐小溪（小学教师）" in page
    assert "唐小溪（小学校长）" not in page
