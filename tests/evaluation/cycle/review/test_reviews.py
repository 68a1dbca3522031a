from datetime import date, datetime, time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.errors import Refusal
from documents.papers import render
from evaluation.base.core.errors import DayTooEarly
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.actions.accounts import end_role
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.errors import NotItsTurn
from evaluation.cycle.plan.forms.subjects import subjects_in
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import running_plan, schedule_of
from evaluation.cycle.plan.schemes.shipped import review_presets
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.result.actions import write_letter
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.review.actions import rate_again, record_step
from evaluation.cycle.review.errors import (
    BeforeTheResult,
    NotAfterLastRating,
    NothingToRateAgain,
    NotRecorded,
    TextMissing,
)
from evaluation.cycle.review.lead_times import lead_times
from evaluation.cycle.review.transitions import RECORD_STEP
from evaluation.cycle.single.actions import call_off
from tests.architecture.private_facts.crawling import ROUTES
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, announced, rate, running_review
from tests.evaluation.cycle.review.words import about_deputies, main_of
from tests.evaluation.cycle.single.typed import confirming, hold
from tests.factories import make_department, released
from tests.golden.reading_back import lines_of
from tests.people import join, make_user


def asked(plan):
    return set(Todo.objects.filter(period=f"plan:{plan.pk}").values_list("kind", flat=True))


def again(plan, by, days):
    starts_at = timezone.make_aware(datetime.combine(days_ago(days), time(0)))
    return rate_again(plan=plan, subjects=list(plan.assessments.all()), starts_at=starts_at, place="会议室", by=by)


def failed_review(by):
    plan = running_review(by, names=UNITS[:1], days=9)
    rate(plan, by, best=16, days=9)
    about = plan.assessments.get()
    record_step(assessment=about, step="letter", day=days_ago(9), by=by)
    close_list(assessment=about, by=by)
    return plan, about


def test_a_pasted_list_keeps_brackets_and_years_and_drops_serial_numbers():
    typed = "序号\t单位名称\t负责人\n1\t县教育局\t温知远\n\n"
    typed += "2、县发改局（粮食局）：江 晚舟\n（三）2026年老旧小区改造\n120急救中心"
    assert subjects_in(typed) == [
        ("县教育局", "温知远"),
        ("县发改局（粮食局）", "江 晚舟"),
        ("2026年老旧小区改造", ""),
        ("120急救中心", ""),
    ]


@pytest.mark.parametrize(("stage", "days"), [("drafting", 20), ("review", 10), ("circulation", 7)])
@pytest.mark.parametrize(("after", "is_late"), [(-1, False), (0, False), (1, True)])
def test_a_report_is_due_20_10_and_7_days_before_the_meeting(stage, days, after, is_late):
    meeting_on = date(2026, 6, 25)
    for preset in review_presets().values():
        leads = lead_times(meeting_on, preset.around_meeting, {stage: meeting_on - timedelta(days=days - after)})
        assert [(lead.days, lead.is_late) for lead in leads if lead.done_on] == [(days, is_late)]


def test_whatever_a_preset_calls_a_rule_of_a_scheme_names_its_source():
    for preset in review_presets().values():
        assert all(entry["basis"] for entry in preset.parameters.values() if entry["source"] == "scheme")
        assert all(days.basis for days in preset.around_meeting.values() if days.source == "scheme")


@pytest.mark.slow
def test_one_page_starts_a_review_and_several_run_beside_the_year(insider, signed_in):
    client, meeting_on = signed_in(insider), days_ago(-70)
    typed = {"scheme": "official", "names": "江晚舟：镇水利站站长\n江晚舟", "meeting_on": meeting_on}
    assert "出现了两次" in client.post(reverse("start_review"), typed).content.decode()
    page = client.post(reverse("start_review"), typed | {"names": "江晚舟：镇水利站站长"}, follow=True)
    plan = Plan.objects.get()
    assert page.redirect_chain == [(reverse("publish_plan", args=[plan.code]), 302)]
    assert about_deputies(main_of(page.content.decode()), "代表") == []
    assert schedule_of(plan)["drafting"][1] == meeting_on - timedelta(days=20)
    client.post(reverse("choose_deputies", args=[plan.code]), {"names": "温知远\n江晚舟"})
    assert [(about.kind, about.name) for about in plan.assessments.all()] == [
        ("official", "温知远"),
        ("official", "江晚舟"),
    ]
    first, second = running_review(insider), running_review(insider)
    assert asked(first) == asked(second) == {"review.investigate", "review.pass_on", "report.draft"}
    assert running_plan(insider) is None
    assert second.title == first.title.replace("年", "年第二批")


@pytest.mark.slow
def test_the_office_is_asked_for_a_unit_while_it_has_no_account(people):
    running_review(people.insider, names=UNITS[:1])
    drafts = Todo.objects.filter(kind="report.draft")
    assert drafts.get().role == Role.ORGANISER
    contact = make_department(people.insider, UNITS[0].name)
    assert (drafts.get().role, drafts.get().department_id) == (Role.DEPARTMENT, contact.department_id)
    end_role(membership=contact, by=people.administrator)
    assert drafts.get().role == Role.ORGANISER


@pytest.mark.slow
def test_changing_a_further_meeting_keeps_the_rule_of_its_review(insider, signed_in):
    plan, _about = failed_review(insider)
    meeting = again(plan, insider, -3)
    client, address = signed_in(insider), reverse("revise_meeting", args=[meeting.code])
    shown = {name: value for name, value in client.get(address).context["form"].initial.items() if value}
    confirming(client, address, shown | {"minutes_limit": 8})
    rules = Plan.objects.get(pk=meeting.plan_id).parameters
    assert (rules["minutes_limit"]["value"], rules["grading"]) == (8, plan.parameters["grading"])


@pytest.mark.slow
def test_a_step_is_recorded_once_it_has_happened_and_for_all_at_once(insider, signed_in):
    plan = running_review(insider)
    about = plan.assessments.first()
    for refusal, step, days in (
        (NotRecorded, "opinions", -1),
        (TextMissing, "investigation", 0),
        (BeforeTheResult, "letter", 0),
    ):
        with pytest.raises(refusal):
            record_step(assessment=about, step=step, day=days_ago(days), by=insider)
    typed = {"step": "opinions", "opinions-day": days_ago(0), "opinions-for_all": "on"}
    signed_in(insider).post(reverse("record_review_step", args=[about.code]), typed)
    assert asked(plan) == {"review.investigate", "report.draft"}
    with pytest.raises(Refusal):
        add_opinion(assessment=about, channel="visit", heard_on=days_ago(0), text="太迟了", by=insider)


@pytest.mark.slow
def test_more_than_half_of_the_members_passes_and_needs_no_further_rating(insider):
    plan = running_review(insider, "special_report", [TypedName("饮水安全情况报告")], days=9)
    rate(plan, insider, best=17, days=9)
    with pytest.raises(NothingToRateAgain):
        again(plan, insider, 0)


@pytest.mark.slow
def test_a_subject_is_rated_again_until_it_passes_and_only_then_archived(insider, signed_in):
    plan, _about = failed_review(insider)
    for too_early in (10, 9):
        with pytest.raises(NotAfterLastRating):
            again(plan, insider, too_early)
    call_off(meeting=again(plan, insider, 8), reason="改期", by=insider)
    for days, best in ((8, 16), (0, 17)):
        assert asked(plan) == {"review.rate_again"}
        meeting = again(plan, insider, days)
        assert asked(plan) == set()
        with pytest.raises(NotItsTurn):
            seal_bundle(plan=plan, by=insider)
        record_tally(meeting=meeting, sheet=announced(meeting.plan.assessments.all(), best, days), by=insider)
    assert asked(plan) == {"review.archive"}
    assert meeting.plan.title.endswith("第三次测评会")
    page = main_of(signed_in(insider).get(reverse("review", args=[plan.code])).content.decode())
    assert (page.count("“满意”16票"), page.count("“满意”17票")) == (2, 1)


@pytest.mark.slow
def test_the_office_may_close_without_another_rating_and_think_better_of_it(insider):
    plan, about = failed_review(insider)
    record_step(assessment=about, step="waiver", day=days_ago(0), text="改为专题询问。", by=insider)
    assert asked(plan) == {"review.archive"}
    again(plan, insider, 0)
    assert asked(plan) == set()


@pytest.mark.slow
def test_the_people_of_a_unit_and_an_official_are_conflicted(people):
    unit = running_review(people.insider).assessments.first()
    official = running_review(people.insider, "official", [TypedName("江晚舟")]).assessments.get()
    head = join(make_user("head", "江晚舟"), people.town, Role.ORGANISER)
    clerk = join(make_department(people.insider, unit.name).user, people.town, Role.ORGANISER)
    may = {by: [allowed(by, RECORD_STEP, about) for about in (unit, official)] for by in (people.insider, head, clerk)}
    assert list(may.values()) == [[True, True], [False, False], [False, True]]


@pytest.mark.slow
def test_a_unit_reads_only_its_own(insider, signed_in):
    """Every route that takes a code is tried with every row that holds a marker."""
    plan = running_review(insider)
    about = plan.assessments.first()
    own, other = (
        make_department(insider, name, f"联络{number}") for number, (name, _head) in zip("甲乙", UNITS, strict=True)
    )
    released(
        add_opinion(
            assessment=about, channel="visit", heard_on=days_ago(0), text="QZ-opinion", place="QZ-place", by=insider
        )
    )
    record_step(assessment=about, step="investigation", day=days_ago(0), text="QZ-inquiry", by=insider)
    subject = reverse("review_subject", args=[about.code])
    assert "QZ-" not in signed_in(own).get(subject).content.decode()
    record_step(assessment=about, step="opinions", day=days_ago(0), by=insider)
    report = save_draft(report=about.report, text="QZ-report", lock_version=0, by=own)
    submit_report(report=report, by=recording(insider, on=days_ago(0)))
    rate(plan, insider, best=16)
    about = plan.assessments.first()
    write_letter(result=about.result, text="QZ-letter", by=insider)
    item = add_item(assessment=about, problem="QZ-item", by=own)
    codes = {
        "reviews": [plan, about],
        "plans": [plan],
        "papers": [plan],
        "archive": [plan],
        "rectification": [about, item],
    }
    codes |= {"meetings": [plan.meetings.get()]} | {
        first: [about] for first in ("reports", "results", "opinions", "reporting")
    }
    routes = [(route, codes.get(route.split("/")[1], ())) for route in ROUTES.values() if route.count("<") <= 1]
    addresses = {route.replace("<slug:code>", row.code) for route, rows in routes for row in rows} | {"/"}
    markers = {"QZ-opinion", "QZ-place", "QZ-inquiry", "QZ-report", "QZ-letter", "QZ-item"}
    seen = {}
    for member in (own, other):
        client = signed_in(member)
        pages = b"".join(client.get(address).getvalue() for address in sorted(addresses) if "<" not in address)
        seen[member] = {marker for marker in markers if marker.encode() in pages}
    assert seen == {own: markers - {"QZ-place", "QZ-inquiry"}, other: set()}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("subjects", "typed", "said", "never"),
    [
        ("matter", "1.老旧小区改造：镇城建办\n2.村道硬化：镇城建办", "请镇城建办汇报村道硬化有关情况。", "代表|述职"),
        ("official", "江晚舟：镇水利站站长", "请江晚舟同志述职。", "代表"),
    ],
)
def test_a_single_meeting_speaks_of_its_own_subjects(insider, signed_in, subjects, typed, said, never):
    client = signed_in(insider)
    hold(client, title="测评会", subjects=subjects, reporting=typed, voting_by="both")
    plan = Plan.objects.get()
    meeting = plan.meetings.get()
    booth = client.post(reverse("prepare_phones", args=[meeting.code]))
    meeting.refresh_from_db()
    pages = [reverse(name, args=[meeting.code]) for name in ("single_meeting", "wall", "record_tally", "run_sheet")]
    pages += [booth["Location"], reverse("vote", args=[meeting.poll_code])]
    texts = [main_of(client.get(address, follow=True).content.decode()) for address in pages]
    texts += [line for entry in entries(plan) for line in lines_of(render(entry.facts()))]
    assert about_deputies("\n".join(texts), never) == []
    assert any(said in text for text in texts)


@pytest.mark.slow
def test_a_step_is_not_dated_before_its_review(insider):
    plan = running_review(insider)
    about, first = plan.assessments.first(), min(date(plan.year, 1, 1), plan.schedule.first().starts_on, days_ago(0))
    for day in (date(2001, 1, 1), first - timedelta(days=1)):
        with pytest.raises(DayTooEarly):
            record_step(assessment=about, step="circulation", day=day, by=insider)
    for day in (first, first + timedelta(days=first < days_ago(0))):
        assert record_step(assessment=about, step="circulation", day=day, by=insider).day == day


@pytest.mark.slow
def test_a_letter_is_not_dated_before_its_meeting(insider):
    _plan, about = failed_review(insider)
    with pytest.raises(BeforeTheResult):
        record_step(assessment=about, step="letter", day=days_ago(10), by=insider)
    for day in (days_ago(9), days_ago(8)):
        assert record_step(assessment=about, step="letter", day=day, by=insider).day == day
