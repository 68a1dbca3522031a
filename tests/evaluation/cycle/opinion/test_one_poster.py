"""One poster serves all deputies; its form leads to their reports only where the office has chosen so."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.report.models import DutyReport, ReportVersion
from tests.factories import make_assessment, make_plan
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def deputies(people):
    plan = make_plan(people.town, channels=["visit", "web"])
    return [make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate)]


def form_of(poster):
    return reverse("post_opinion", args=[poster.code])


def test_one_poster_names_all_and_takes_opinions_about_each(deputies, people, signed_in):
    clerk, address = signed_in(people.insider), reverse("make_plan_poster", args=[deputies[0].plan.code])
    assert clerk.post(address)["Location"] == clerk.post(address)["Location"]
    poster = OpinionPoster.objects.get()
    assert "唐小溪、阿依古丽·买买提代表" in clerk.get(reverse("poster_picture", args=[poster.code, "svg"])).text
    form = Tab(Client(), form_of(poster)).enter("text", "多来走访")
    assert form.copy().press().status == 422, "nobody is chosen for the voter"
    receipt = form.enter("assessment", str(deputies[1].pk)).press()
    assert Opinion.objects.get().assessment == deputies[1]
    assert form_of(poster) in receipt.root.xpath("//a/@href")
    assert "多来走访" in receipt.press().text, "the look-up opens without typing"


def test_the_form_about_one_deputy_leads_to_the_others(deputies, people):
    plan, by = deputies[0].plan, people.insider
    first, second = (make_poster(plan=plan, assessment=about, by=by) for about in deputies)
    assert form_of(second) in Client().get(form_of(first)).text
    joint = make_poster(plan=plan, by=by)
    assert form_of(joint) in Client().get(form_of(first)).text
    close_collection(assessment=deputies[1], by=by)
    assert 'href="/say/' not in Client().get(form_of(first)).text


def test_an_accepted_report_is_shown_while_the_office_wants_and_opinions_are_taken(deputies, people, signed_in):
    clerk, poster = signed_in(people.insider), make_poster(plan=deputies[0].plan, by=people.insider)
    report = DutyReport.objects.create(assessment=deputies[0], state="accepted")
    report.accepted = ReportVersion.objects.create(
        report=report,
        number=1,
        text_in_row="修了路，电话13912345678",
        words_low=9,
        words_high=9,
        saved_by=people.deputy,
    )
    report.save()
    DutyReport.objects.create(assessment=deputies[1], state="submitted", draft="还没审")
    accepted, unread = (reverse("report_for_voters", args=[poster.code, about.pk]) for about in deputies)

    def offered():
        form = Client().get(form_of(poster)).text
        return [(address in form, Client().get(address).status_code) for address in (accepted, unread)]

    def press(words):
        Tab(clerk, reverse("poster", args=[poster.code]), "shown").press(words)

    assert offered() == [(False, 404)] * 2
    press("向扫码的群众公开")
    assert offered() == [(True, 200), (False, 404)]
    assert "修了路，电话×××" in Client().get(accepted).text
    press("停止公开")
    assert offered() == [(False, 404)] * 2
    press("向扫码的群众公开")
    close_collection(assessment=deputies[0], by=people.insider)
    assert offered() == [(False, 404)] * 2


@pytest.mark.parametrize(("days_ago", "is_told"), [(0, False), (1, True)])
def test_a_voter_is_told_that_the_day_on_the_poster_has_passed(deputies, people, days_ago, is_told):
    plan, day = deputies[0].plan, timezone.localdate() - timedelta(days=days_ago)
    plan.schedule.filter(stage="opinions").update(starts_on=day, due_on=day)
    page = Client().get(form_of(make_poster(plan=plan, by=people.insider))).text
    assert ("截止日期" in page, 'name="text"' in page) == (is_told, True)
