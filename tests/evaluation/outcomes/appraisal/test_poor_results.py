"""A poor result means the same in the appraisal, in the choice of outstanding deputies and for the talks."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.forms.doubts import tick_for
from evaluation.base.roster.models import Mandate, PriorReport
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.selection.poor_reports import poor_reports
from evaluation.cycle.result.models import Result
from evaluation.outcomes.appraisal.commending.candidates import Candidates
from evaluation.outcomes.appraisal.models import Commendation
from evaluation.outcomes.appraisal.queries import deputy_appraisals
from evaluation.outcomes.appraisal.working_out import work_out
from evaluation.outcomes.points.schemes import presets as tables
from evaluation.outcomes.succession.flags import flags_of
from evaluation.outcomes.succession.grounds import Grounds
from tests.evaluation.outcomes.appraisal.test_fixing import begin
from tests.evaluation.outcomes.points.office import adopt
from tests.factories import make_assessment, make_plan, make_result
from tests.people import sign_in

pytestmark = pytest.mark.slow
SCALE = ["满意", "基本满意", "不满意"]
PAGE = reverse("commend", args=[2025])


def hear(plan, mandate, *votes, **values):
    values = {"people": sum(votes), "notified_at": timezone.now()} | values
    return make_result(make_assessment(plan, mandate), *zip(SCALE, votes, strict=True), **values)


@pytest.fixture
def plan(people):
    plan = make_plan(people.town, year=2025, scale=SCALE, grading={}, warnings=[], after_poor=["talk"])
    Plan.objects.update(term=people.term)
    plan.refresh_from_db()
    return plan


def poor_names(people, reader=None):
    poor = poor_reports(people.town.pk, Mandate.objects.all(), reader)
    return [Mandate.objects.get(pk=each.report.mandate_id).deputy.name for each in poor]


def test_a_result_is_poor_once_it_is_told_and_an_imported_grade_is_too(people, plan):
    hear(plan, people.leader_mandate, 5, 5, 13)
    hear(plan, people.deputy_mandate, 5, 5, 13, notified_at=None)
    PriorReport.objects.create(mandate=people.other_mandate, year=2024, grade="不称职")
    assert sorted(poor_names(people)) == sorted(["苏映荷", people.other_mandate.deputy.name])
    assert poor_names(people, people.teller) == []


def test_an_imported_poor_result_flags_its_deputy_in_an_office_without_a_plan(people):
    PriorReport.objects.create(mandate=people.deputy_mandate, year=2025, grade="不满意")
    PriorReport.objects.create(mandate=people.other_mandate, year=2025, grade="基本满意")
    flags = flags_of(Mandate.objects.all(), Grounds(people.town.pk))
    assert {seat: [flag.evidence for flag in own] for seat, own in flags.items()} == {
        people.deputy_mandate.pk: ["2025年，不满意"]
    }


def test_the_ranking_has_the_base_of_the_announced_rates(people, plan):
    hear(plan, people.leader_mandate, 21, 1, 0, people=23)
    hear(plan, people.deputy_mandate, 21, 2, 0)
    Result.objects.update(base=23)
    Result.objects.filter(assessment__mandate=people.leader_mandate).update(invalid_rows=1, abstained=0)
    shown = Candidates(people.insider, 2025, people.term).shown
    assert [(row.mandate.deputy.name, row.rate) for row in shown] == [("唐小溪", "91.3%"), ("苏映荷", "91.3%")]
    assert "无效" in shown[1].votes


def test_the_choice_asks_about_a_poor_result_and_about_somebody_who_did_not_report(people, plan):
    hear(plan, people.leader_mandate, 5, 5, 13)
    clerk, chosen = sign_in(people.insider), [people.leader_mandate.pk, people.other_mandate.pk]
    assert "述职测评结果较差" in clerk.get(PAGE).text
    typed = {"mandate": chosen, "decided_by": "镇人大主席团", "decided_on": "2025-12-10"}
    asked = clerk.post(PAGE, typed)
    doubts = [doubt for _tick, doubt in asked.context["form"].fields["confirmed"].choices]
    assert doubts[:2] == [
        "苏映荷本年度述职测评结果较差。",
        f"以下代表本年度没有述职：{people.other_mandate.deputy.name}。",
    ]
    assert not Commendation.objects.exists()
    clerk.post(PAGE, typed | {"confirmed": list(map(tick_for, doubts))})
    assert Commendation.objects.get().mandates.count() == 2


def test_the_choice_asks_about_a_day_before_the_vote(people):
    PriorReport.objects.create(mandate=people.deputy_mandate, year=2025, grade="满意", day=date(2025, 11, 20))
    page, chosen = Candidates(people.insider, 2025, people.term), [str(people.deputy_mandate.pk)]
    assert [len(list(page.doubts(chosen, date(2025, 11, day)))) for day in (19, 20)] == [1, 0]


def test_the_appraisal_shows_a_poor_result_asks_for_its_talk_and_proposes_no_honour(people, plan):
    adopt(people, replace(tables()["shigu"], base=Decimal(99)))
    hear(plan, people.leader_mandate, 5, 5, 13)
    appraisal = begin(people)
    assert [row.mandate for row in deputy_appraisals(appraisal, "talk")] == [people.leader_mandate]
    assert "述职测评结果较差" in sign_in(people.insider).get(reverse("appraisal", args=[appraisal.code])).text
    PriorReport.objects.create(mandate=people.other_mandate, year=2025, grade="不称职")
    Plan.objects.update(parameters=plan.parameters | {"after_poor": plan.parameters["after_poor"] | {"value": []}})
    work_out(appraisal)
    best = {row.mandate for row in deputy_appraisals(appraisal, "best")}
    assert (people.deputy_mandate in best, best & {people.leader_mandate, people.other_mandate}) == (True, set())
    assert Candidates(people.insider, 2025, people.term).ticked == {mandate.pk for mandate in best}
