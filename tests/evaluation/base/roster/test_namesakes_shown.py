"""A deputy who has a namesake is shown with the unit on every page that names deputies."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.states import Level
from evaluation.cycle.opinion.actions.importing import OpinionRow, import_opinions
from evaluation.cycle.opinion.errors import RowErrors
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.report.collection import report_collection
from evaluation.cycle.report.models import DutyReport
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People

SHOWN = "唐小溪（第一代表小组）"


@pytest.fixture
def assessment(people: People) -> Assessment:
    add_deputy(congress=people.town, name="唐小溪", level=Level.TOWN, namesake=True, by=people.insider)
    people.deputy_mandate.deputy.refresh_from_db()
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    open_report(assessment=assessment, by=people.insider)
    return assessment


@pytest.mark.slow
def test_pages_name_the_unit_of_a_namesake(
    people: People, assessment: Assessment, signed_in: Callable[[Membership], Client]
) -> None:
    client = signed_in(people.insider)
    addresses = [
        "/deputies/",
        reverse("deputy", args=[people.deputy_mandate.deputy_id]),
        reverse("assessment", args=[assessment.code]),
        reverse("list_reports"),
        reverse("report", args=[assessment.code]),
        reverse("add_opinion"),
    ]
    assert [address for address in addresses if SHOWN not in client.get(address).content.decode()] == []


def test_an_opinion_about_a_mere_name_reaches_neither_of_two_who_report(people: People, assessment: Assessment) -> None:
    make_assessment(assessment.plan, Mandate.objects.filter(deputy__name="唐小溪").latest("pk"))
    row = OpinionRow(row=2, deputy="唐小溪", channel="visit", heard_on=None, text="路灯坏了")
    with pytest.raises(RowErrors) as refused:
        import_opinions(plan=assessment.plan, rows=[row], by=people.insider)
    assert SHOWN in str(refused.value.errors)


def test_the_collected_reports_head_a_namesakes_report_with_the_name_alone(
    people: People, assessment: Assessment
) -> None:
    report = DutyReport.objects.get(assessment=assessment)
    report = save_draft(
        report=report, text="一年来，我走访了选民。", lock_version=report.lock_version, by=people.deputy
    )
    submit_report(report=report, by=people.deputy)
    assert [bound.name for bound in report_collection(assessment.plan).reports] == ["唐小溪"]
