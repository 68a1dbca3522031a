"""After a poor result a talk is asked for and stays private; results published later are public only then."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.errors import DayTooEarly
from evaluation.base.core.models import Scan, Todo
from evaluation.base.core.todos import KINDS, Who, refresh
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.result.follow_up.actions import publish_results
from evaluation.cycle.result.follow_up.errors import NotPublishedLater
from evaluation.cycle.result.models import Objection, Result, Talk
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.todos import GIVE_RESULT
from evaluation.outcomes.public.queries import results_of
from tests.factories import make_assessment, make_plan, make_result
from workflows.definitions import flow_of, steps_in
from workflows.overview.desk import desks_of


def told(plan, mandate, place=-1, state="fed_back"):
    about, scale = make_assessment(plan, mandate), plan.parameters["scale"]["value"]
    make_result(about, (scale[0], 12), (scale[-1], 16), grade=scale[place], state=state, notified_at=timezone.now())
    refresh(Assessment, [about.pk])
    return about


def asked():
    return list(Todo.objects.filter(kind__in=["outcome.talk", "outcome.decide"]).values_list("kind", flat=True))


@pytest.mark.parametrize(
    ("scheme", "follows", "place", "kinds"),
    [
        ("town", ["talk"], -1, ["outcome.talk"]),
        ("town", ["talk"], -2, []),
        ("town", [], -1, []),  # rectification follows
        ("county", [], -1, ["outcome.decide"]),
    ],
)
def test_a_poor_result_asks_for_what_the_plan_says(people, scheme, follows, place, kinds):
    about = told(make_plan(people.town, scheme, after_poor=follows), people.deputy_mandate, place)
    assert asked() == kinds
    Plan.objects.update(state="finished")
    refresh(Assessment, [about.pk])
    assert asked() == kinds


@pytest.mark.slow
def test_a_talk_is_recorded_after_the_year_and_read_by_three(people, signed_in):
    about = told(make_plan(people.town, after_poor=["talk"]), people.deputy_mandate)
    Plan.objects.update(state="finished")
    clerk, address, today = signed_in(people.insider), reverse("talks", args=[about.code]), timezone.localdate()
    assert address in clerk.get("/").text
    assert address not in signed_in(people.presidium).get("/").text
    typed = {"held": "yes", "talked_by": "镇人大主席", "summary": "指出了不足"}
    refused = clerk.post(address, typed | {"day": today + timedelta(days=1)})
    assert (refused.status_code, "指出了不足" in refused.text, Talk.objects.exists()) == (422, True, False)
    clerk.post(address, typed | {"day": today, "scans": SimpleUploadedFile("约谈.pdf", b"%PDF-1.4")})
    assert asked() == []
    scan = Scan.objects.get()
    pages = address, reverse("recording_scan", args=[scan.recording.code, scan.pk])
    for who in ("insider", "colleague", "deputy", "presidium", "teller", "other_leader", "other_deputy"):
        browser, status = signed_in(getattr(people, who)), 200 if who in {"insider", "colleague", "deputy"} else 404
        answers = [browser.get(page) for page in pages]
        assert [(answer.status_code, bool(answer.getvalue())) for answer in answers] == [(status, True)] * 2, who
        assert (address in browser.get(reverse("result", args=[about.code])).text) == (status == 200), who


def test_a_deputy_sees_the_reason_for_a_poor_grade_unfolded(people, signed_in):
    about = told(make_plan(people.town, "county"), people.deputy_mandate, state="announced")
    page = signed_in(people.deputy).get(reverse("result", args=[about.code]))
    assert page.context["page"].rule in page.text.partition("<details open>")[0]
    assert "<details open>" in page.text


@pytest.mark.slow
@pytest.mark.parametrize("announce", ["private", "on_the_spot"])
def test_results_are_public_only_once_the_office_has_published_what_it_saw(people, signed_in, announce):
    plan = make_plan(people.town, published_later=True, announce=announce)
    first, disputed = told(plan, people.deputy_mandate, 0), told(plan, people.other_mandate, 0, "disputed")
    clerk, address = signed_in(people.insider), reverse("publish_results", args=[plan.code])
    assert (address in clerk.get("/").text, list(results_of(people.town))) == (True, [])
    typed = {
        "day": timezone.localdate(),
        "way": "在选区公告栏张贴",
        "previewed": clerk.get(address).context["previewed"],
    }
    Result.objects.filter(assessment=disputed).update(state="answered")
    assert (clerk.post(address, typed).status_code, list(results_of(people.town))) == (409, [])
    Result.objects.filter(assessment=disputed).update(state="disputed")
    assert "在选区公告栏张贴" in clerk.post(address, typed, follow=True).text
    assert [result.assessment for result in results_of(people.town)] == [first]
    assert address not in clerk.get("/").text
    for reader in (people.superior, people.collector):
        assert signed_in(reader).get(reverse("result", args=[first.code])).status_code == 200


@pytest.mark.slow
@pytest.mark.parametrize("route", ["report_upward", "seal_bundle"])
def test_the_way_to_the_archive_asks_for_the_publication_until_it_is_made(people, signed_in, route):
    plan = told(make_plan(people.town, published_later=True), people.deputy_mandate, 0).plan
    clerk, page = signed_in(people.insider), reverse(route, args=[plan.code])
    address = reverse("publish_results", args=[plan.code])
    assert address in clerk.get(page).text
    assert address not in signed_in(people.presidium).get(page).text
    publish_results(plan=plan, day=timezone.localdate(), way="公告栏", by=people.insider)
    after = clerk.get(page)
    assert (after.status_code, address in after.text) == (200, False)


@pytest.mark.slow
@pytest.mark.parametrize("announce", ["private", "on_the_spot"])
def test_the_year_keeps_the_way_to_its_publication(people, signed_in, announce):
    plan = told(make_plan(people.town, published_later=True, announce=announce), people.deputy_mandate, 0).plan
    address, page = reverse("publish_results", args=[plan.code]), reverse("year_of", args=[plan.code])
    publish_results(plan=plan, day=timezone.localdate(), way="公告栏", by=people.insider)
    assert [address in signed_in(who).get(page).text for who in (people.insider, people.presidium)] == [True, False]


@pytest.mark.slow
def test_the_publication_is_a_task_of_the_year_between_feedback_and_the_report(people, signed_in):
    plan = told(make_plan(people.town, published_later=True), people.deputy_mandate, 0).plan
    address, asked = reverse("publish_results", args=[plan.code]), Who(Role.ORGANISER)

    def leads_to(kind):
        Todo.objects.all().delete()
        KINDS[kind].ask(asked, plan, congress_id=plan.congress_id, period=period_of(plan)).save()
        return desks_of(people.insider, [plan])[0].next.url

    upward = next(step for step in steps_in(flow_of(plan)) if step.name == "report_upward")
    assert leads_to(GIVE_RESULT.name) == reverse("telling_sheet", args=[plan.code])
    assert leads_to(upward.kind.name) == address
    assert [line.url for line in signed_in(people.insider).get("/").context["home"].todos].count(address) == 1
    publish_results(plan=plan, day=timezone.localdate(), way="公告栏", by=people.insider)
    assert leads_to(upward.kind.name) == reverse("report_upward", args=[plan.code])


@pytest.mark.slow
def test_a_publication_entered_late_leaves_out_a_result_that_was_disputed_on_its_day(people, signed_in):
    plan, now = make_plan(people.town, published_later=True), timezone.now()
    first, disputed = told(plan, people.deputy_mandate, 0), told(plan, people.other_mandate, 0, "answered")
    Objection.objects.create(result=disputed.result, text="票数有误", raised_by=people.insider, answered_at=now)
    Objection.objects.update(raised_at=now - timedelta(days=6))
    publish = partial(publish_results, plan=plan, way="公告栏", by=people.insider)
    assert "留待另行登记" in signed_in(people.insider).get(reverse("publish_results", args=[plan.code])).text
    posted_on = timezone.localdate() - timedelta(days=4)
    assert [result.assessment for result in publish(day=posted_on).results.all()] == [first]
    second = signed_in(people.insider).get(reverse("publish_results", args=[plan.code]))
    assert second.context["form"]["way"].value() == "公告栏"
    with pytest.raises(DayTooEarly):
        publish(day=posted_on)
    assert [result.assessment for result in publish(day=timezone.localdate()).results.all()] == [disputed]
    page = signed_in(people.insider).get(reverse("publish_results", args=[plan.code])).text
    assert page.index(first.subject.name) < page.index("撤销公布登记") < page.index(disputed.subject.name)


def test_a_letter_entered_after_the_objection_still_tells_of_the_right_to_object(people):
    plan, now = make_plan(people.town, objections=True, objection_days=7), timezone.now()
    about = told(plan, people.deputy_mandate, 0, "answered")
    Result.objects.update(notified_at=now - timedelta(days=30), notified_entered_at=now)
    Objection.objects.create(result=about.result, text="票数有误", raised_by=people.insider, answered_at=now)
    Objection.objects.update(raised_at=now - timedelta(days=27))
    assert feedback_letter(Result.objects.get()).objection_days == 7


def test_a_plan_without_the_rule_publishes_nothing(people):
    plan = told(make_plan(people.town), people.deputy_mandate).plan
    with pytest.raises(NotPublishedLater):
        publish_results(plan=plan, day=timezone.localdate(), way="公告栏", by=people.insider)
