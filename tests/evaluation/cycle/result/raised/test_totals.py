"""Totals count an opinion once, a referred problem as raised, and a public matter as one problem of its year."""

from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.overview import by_group, by_year
from evaluation.cycle.rectification.papers.items import rectify_ledger
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.papers.outgoing import news_brief
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.raised_counts import number_counted, number_in_all
from evaluation.outcomes.figures.county.own_year import own_year
from tests.evaluation.cycle.result.raised.public import done, matter, said
from tests.evaluation.cycle.result.raised.town import Town
from workflows.overview.year import Year
from workflows.overview.year_charts import YearCharts

pytestmark = pytest.mark.slow
REFERRED = {"state": "referred", "state_reason": "县纪委"}


@pytest.fixture
def town(people, signed_in):
    return Town(people, signed_in, ballot_remarks=True, sign_off=False)


def in_the_return(town):
    figures = own_year(town.plan.congress, town.plan.year).figures
    return figures.problems_raised, figures.problems_solved


def raised_everywhere(town):
    (year,) = by_year(town.by)
    return year.counts.raised, presidium_report(town.plan).problems, in_the_return(town)[0]


def test_totals_count_a_joint_opinion_once_and_those_about_nobody_too(town):
    said(town, "水发黄", "public", town.tang, town.other, label="饮水")
    said(town, "走访少", "problem", town.tang, town.other, label="联系选民不够")
    said(town, "路灯不亮", "public", label="照明")
    said(town, "水压低", "public", label="饮水")
    said(town, "试一下", "other", state="set_aside")
    town.meets()
    report, brief = presidium_report(town.plan), news_brief(town.plan.meetings.get())
    assert (report.opinions, report.complaints, report.kinds_raised.public.count) == (4, 1, 3)
    assert (brief.opinions, brief.topics) == (4, ("饮水", "照明"))
    assert number_in_all(town.plan.assessments.all(), [town.plan.pk]) == 4
    assert number_in_all(town.plan.assessments.all()) == 2
    assert [about.own for about in town.plan.assessments.annotate(own=number_counted())] == [2, 2]
    assert opinion_summary(town.other).total == 2
    assert dict(YearCharts(Year(town.plan, town.by)).topics["rows"])["联系选民不够"] == 1


def test_a_joint_opinion_is_about_an_absent_deputy_only_if_all_are_absent(town):
    said(town, "水发黄", "public", town.other, town.tang)
    said(town, "走访少", "problem", town.other)
    said(town, "路灯不亮", "public")
    Assessment.objects.filter(pk=town.other.pk).update(participation="deferred")
    report = presidium_report(town.plan)
    assert (report.opinions, report.about_absent, report.about_nobody) == (3, 1, 1)


def test_a_referred_problem_still_counts_as_raised(town):
    said(town, "走访少", "problem", town.tang)
    charge = said(town, "收了红包", "problem", town.tang)
    town.meets()
    VoterRemark.objects.create(assessment=town.other, text="虚报补贴", state="passed_on", is_problem=True)
    assert raised_everywhere(town) == (3, 3, 3)
    Opinion.objects.filter(pk=charge.pk).update(**REFERRED)
    VoterRemark.objects.update(**REFERRED)
    assert raised_everywhere(town) == (3, 3, 3)
    (year,) = by_year(town.by)
    assert (year.counts.referred, year.counts.undecided) == (2, 1)
    account = "评议中共提出问题3项，其中2项转交有关机关处理，其余1项尚未明确处理意见。"
    assert (presidium_report(town.plan).account, rectify_ledger(town.plan).account) == (account, account)
    page = town.signed_in(town.by).get(reverse("rectification_overview")).text
    assert ("已转交2项" in page, "红包" in page) == (True, False)


def test_no_figure_tells_a_deputy_or_a_group_leader_of_a_referral(town):
    said(town, "收了红包", "problem", town.tang, **REFERRED)
    town.meets()
    assert account_of(town.tang).counts.raised == 0
    assert sum(row.counts.referred for row in by_group(town.by, town.plan.year)) == 1
    for reader in (town.people.deputy, town.people.colleague):
        assert [row.counts.raised for row in by_year(reader)] == [0]
        assert YearCharts(Year(town.plan, reader)).rectification["rows"] == []


def test_a_referred_problem_whose_item_stays_counts_once(town):
    charge = said(town, "收了红包", "problem", town.tang)
    town.meets()
    add_item(assessment=town.tang, problem="遵守纪律不够", raised=charge, by=town.by)
    Opinion.objects.update(**REFERRED)
    assert raised_everywhere(town) == (1, 1, 1)


@pytest.mark.parametrize(("state", "raised"), [("running", 2), ("sealed", 1), ("finished", 1)])
def test_a_year_that_was_sealed_before_the_upgrade_counts_as_before(town, state, raised):
    said(town, "走访少", "problem", town.tang)
    said(town, "收了红包", "problem", town.tang, **REFERRED)
    town.meets()
    Plan.objects.update(state=state)
    import_module("evaluation.cycle.plan.migrations.0015_sealed_years_count_as_before").keep_figures(apps, None)
    assert raised_everywhere(town) == (raised,) * 3


def test_the_return_counts_each_matter_once_and_as_solved_when_it_is_done(town):
    water = [said(town, "水发黄", "public", town.tang, town.other), said(town, "水压低", "public")]
    lamp = said(town, "路灯不亮", "public", town.tang)
    said(town, "走访少", "problem", town.tang)
    said(town, "试一下", "public", state="set_aside")
    town.meets()
    assert in_the_return(town) == (4, 0)
    row = matter(town, *water, reply="正在修", replied_on=water[0].heard_on)
    assert in_the_return(town) == (3, 0)
    row.delete()
    done(town, *water)
    assert in_the_return(town) == (3, 1)
    Opinion.objects.filter(pk=lamp.pk).update(**REFERRED)
    assert in_the_return(town) == (3, 1)
    assert own_year(town.plan.congress, town.plan.year).public_matters == 2
    assert [account_of(about).counts.raised for about in (town.tang, town.other)] == [1, 0]
