"""A plan drawn up, published and amended through its pages, as an organiser would."""

from collections.abc import Callable
from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.test import Client
from django.utils import timezone

from evaluation.base.roster.models import Mandate, Membership, PriorReport
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.forms.parameter_fields import fields_for
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import due_on, rules_of
from evaluation.cycle.plan.schemes.shipped import usual_preset
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from tests.factories import make_plan
from tests.people import People

SignedIn = Callable[[Membership], Client]


def as_typed(client: Client, address: str) -> dict[str, object]:
    """What the page's forms would send if nothing were changed."""
    context = client.get(address).context
    typed = {field.html_name: field.value() for field in context["form"]}
    return {name: value for name, value in typed.items() if value is not None and value is not False}


@pytest.mark.slow
def test_a_year_begins_on_the_pages(people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    answer = client.post("/plans/new/", {"scheme": "town", "year": 2026, "title": ""})
    plan = Plan.objects.get()
    assert answer.headers["Location"] == f"/plans/{plan.code}/grading/"
    grades = as_typed(client, f"/plans/{plan.code}/grading/") | {"quorum__share": "2/3"}
    assert client.post(f"/plans/{plan.code}/grading/", grades).headers["Location"] == f"/plans/{plan.code}/rules/"
    rules = as_typed(client, f"/plans/{plan.code}/rules/")
    rules |= {"word_limit": 2000, "word_limit__basis": "镇人大通知"}
    assert client.post(f"/plans/{plan.code}/rules/", rules).headers["Location"] == f"/plans/{plan.code}/schedule/"
    dates = as_typed(client, f"/plans/{plan.code}/schedule/") | {"title": "2026年方案", "items": "一\n二"}
    assert client.post(f"/plans/{plan.code}/schedule/", dates).headers["Location"] == f"/plans/{plan.code}/deputies/"
    seen = client.get(f"/plans/{plan.code}/deputies/").context["choosing"].fingerprint
    chosen = {"seen": seen, "mandate": [people.deputy_mandate.pk, people.other_mandate.pk]}
    assert client.post(f"/plans/{plan.code}/deputies/", chosen).headers["Location"] == f"/plans/{plan.code}/publish/"
    plan.refresh_from_db()
    record_approval(plan=plan, body="主席团会议", decided_on=timezone.localdate(), by=people.insider)
    seen = client.get(f"/plans/{plan.code}/publish/").context["form"]["seen"].value()
    answer = client.post(f"/plans/{plan.code}/publish/", {"seen": seen})
    assert answer.headers["Location"] == f"/year/{plan.code}/"
    plan.refresh_from_db()
    assert (plan.state, plan.title, plan.content_items.count()) == (PlanState.RUNNING, "2026年方案", 2)
    assert plan.parameters["word_limit"] == {"value": 2000, "source": "local", "basis": "镇人大通知"}
    assert plan.parameters["scale"]["source"] == "scheme"
    assert plan.assessments.count() == 2


def test_saving_unchanged_rules_makes_nothing_the_offices_own(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client, before = signed_in(people.insider), draft.parameters
    client.post(f"/plans/{draft.code}/rules/", as_typed(client, f"/plans/{draft.code}/rules/"))
    draft.refresh_from_db()
    assert draft.parameters == before


@pytest.mark.slow
def test_two_clerks_meet_on_the_page(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    typed = as_typed(client, f"/plans/{draft.code}/rules/")
    client.post(f"/plans/{draft.code}/rules/", typed | {"word_limit": 1800})
    answer = client.post(f"/plans/{draft.code}/rules/", typed | {"word_limit": 2500})
    assert answer.status_code == 409
    draft.refresh_from_db()
    assert draft.parameters["word_limit"]["value"] == 1800
    pressed_again = {**typed, "lock_version": answer.context["form"]["lock_version"].value(), "word_limit": 2500}
    assert client.post(f"/plans/{draft.code}/rules/", pressed_again).status_code == 409


@pytest.mark.slow
def test_two_clerks_amend_and_the_second_is_refused(plan: Plan, people: People, signed_in: SignedIn) -> None:
    """The form holds every date: laid over the first amendment it would take its dates back."""
    client = signed_in(people.insider)
    typed = as_typed(client, f"/plans/{plan.code}/amend/")
    first = typed | {"reason": "台风停工", "drafting__last": "2026-11-23"}
    client.post(f"/plans/{plan.code}/amend/", first)
    second = typed | {"reason": "会场检修", "meeting__last": "2026-12-02"}
    answer = client.post(f"/plans/{plan.code}/amend/", second)
    assert answer.status_code == 409
    again = second | {"lock_version": answer.context["form"]["lock_version"].value()}
    assert client.post(f"/plans/{plan.code}/amend/", again).status_code == 409
    assert due_on(plan, Stage.DRAFTING) == date(2026, 11, 23)
    assert plan.amendments.count() == 1


@pytest.mark.slow
def test_an_organiser_does_not_overwrite_the_leaders_list(draft: Plan, people: People, signed_in: SignedIn) -> None:
    organiser = signed_in(people.insider)
    address = f"/plans/{draft.code}/deputies/"
    page = organiser.get(address)
    seen = page.context["choosing"].fingerprint
    assert f'name="seen" value="{seen}"' in page.content.decode()
    choose_deputies(plan=draft, mandates=[people.leader_mandate], by=people.colleague)
    listed = set(draft.assessments.values_list("mandate", flat=True))
    answer = organiser.post(address, {"seen": seen, "mandate": [people.deputy_mandate.pk]})
    assert answer.status_code == 409
    assert set(draft.assessments.values_list("mandate", flat=True)) == listed
    anew = {"seen": answer.context["choosing"].fingerprint, "mandate": [people.deputy_mandate.pk]}
    assert organiser.post(address, anew).status_code == 302


@pytest.mark.slow
def test_what_changed_after_it_was_read_is_not_published(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client, address = signed_in(people.insider), f"/plans/{draft.code}/publish/"
    seen = client.get(address).context["form"]["seen"].value()
    choose_deputies(plan=draft, mandates=[people.leader_mandate], by=people.colleague)
    answer = client.post(address, {"seen": seen, "reason": "住院"})
    assert answer.status_code == 409
    assert "已被他人修改" in answer.content.decode()
    assert (
        client.post(address, {"seen": answer.context["form"]["seen"].value(), "reason": "住院"}).status_code == 409
    ), "pressed again"
    draft.refresh_from_db()
    assert draft.state == PlanState.DRAFT


@pytest.mark.slow
def test_forms_of_a_closed_plan_do_not_open(plan: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    assert client.get(f"/plans/{plan.code}/amend/").status_code == 200
    for state in (PlanState.SEALED, PlanState.CANCELLED):
        Plan.objects.update(state=state)
        for form in ("rules", "schedule", "deputies", "publish", "amend", "cancel"):
            assert client.get(f"/plans/{plan.code}/{form}/").status_code == 409, form


def test_a_draft_without_deputies_says_so_and_offers_no_publishing(people: People, signed_in: SignedIn) -> None:
    draft = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    answer = signed_in(people.insider).get(f"/plans/{draft.code}/publish/")
    assert "还没有确定今年述职的代表。" in answer.content.decode()
    assert "form" not in answer.context


@pytest.mark.slow
def test_the_line_over_the_pages_says_where_one_is_and_what_is_settled(people: People, signed_in: SignedIn) -> None:
    """Going on with a draft leads to the first page that is not settled."""
    draft = create_plan(congress=people.town, scheme="town", year=timezone.localdate().year + 1, by=people.insider)
    client, plan = signed_in(people.insider), f"/plans/{draft.code}/"
    pages = ["grading", "rules", "schedule", "deputies", "publish"]
    for number, name in enumerate(pages):
        assert f'href="{plan}{name}/">继续制定' in client.get(plan).content.decode()
        states = [step["state"] for step in client.get(f"{plan}{name}/").context["page"].steps]
        assert states == ["done"] * number + ["now"] + ["next"] * (4 - number)
        if name == "deputies":
            choose_deputies(plan=draft, mandates=[people.deputy_mandate], by=people.insider)
        elif name != "publish":
            client.post(f"{plan}{name}/", as_typed(client, f"{plan}{name}/"))
    draft.refresh_from_db()
    draft.schedule.filter(stage="rectification").delete()
    assert PlanPage(draft, people.insider).open_step == "edit_schedule"


def test_dates_stay_settled_while_the_meeting_lies_ahead(people: People) -> None:
    yesterday = timezone.localdate() - timedelta(days=1)
    draft = create_plan(congress=people.town, scheme="town", year=yesterday.year + 1, by=people.insider)
    draft.steps_done = ["edit_grading", "edit_plan", "edit_schedule"]
    draft.schedule.filter(stage="deployment").update(starts_on=date(2020, 1, 1), due_on=date(2020, 1, 2))
    assert PlanPage(draft, people.insider).open_step == "choose_deputies"
    draft.schedule.filter(stage="meeting").update(starts_on=yesterday, due_on=yesterday)
    assert PlanPage(draft, people.insider).open_step == "edit_schedule"


def test_a_town_is_offered_its_own_scheme(people: People, signed_in: SignedIn) -> None:
    assert signed_in(people.insider).get("/plans/new/").context["form"]["scheme"].initial == "town"
    assert usual_preset("county").key == usual_preset("city").key == "county"


@pytest.mark.slow
def test_a_replacement_says_when_nobody_is_left(plan: Plan, people: People, signed_in: SignedIn) -> None:
    ours = plan.assessments.get(mandate=people.deputy_mandate)
    client = signed_in(people.insider)
    assert "没有可以接替的代表" not in client.get(f"/reporting/{ours.code}/").content.decode()
    Mandate.objects.filter(group=ours.group).exclude(pk=ours.mandate_id).update(ended_on=date(2026, 10, 1))
    assert "没有可以接替的代表" in client.get(f"/reporting/{ours.code}/").content.decode()


def test_reports_from_before_the_term_are_counted_and_shown(draft: Plan, people: People, signed_in: SignedIn) -> None:
    """A roster whose term was founded with too late a day: whoever reads the coverage can tell."""
    address, client = f"/plans/{draft.code}/deputies/", signed_in(people.insider)
    assert "早于本届开始" not in client.get(address).content.decode()
    PriorReport.objects.create(mandate=people.other_mandate, year=2023)
    assert "名册上有2023年度的述职记录，早于本届开始" in client.get(address).content.decode()


@pytest.mark.slow
def test_an_item_or_grade_that_no_column_holds_is_refused(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    typed = as_typed(client, f"/plans/{draft.code}/schedule/") | {"items": "出席会议\n" + "很长" * 101}
    answer = client.post(f"/plans/{draft.code}/schedule/", typed)
    assert answer.status_code == 422
    assert "述职内容第2项过长" in answer.content.decode()
    address = f"/plans/{draft.code}/grading/"
    answer = client.post(address, as_typed(client, address) | {"scale": "优" * 21 + "\n不称职"})
    shown = {field.html_name: field.value() for field in answer.context["form"] if field.value() not in (None, False)}
    assert "最多20个字" in client.post(address, shown).content.decode()


def test_an_invalid_share_shows_an_error_at_its_field(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    typed = as_typed(client, f"/plans/{draft.code}/grading/") | {"quorum__share": "half"}
    answer = client.post(f"/plans/{draft.code}/grading/", typed)
    assert "quorum__share" in answer.context["form"].errors


@pytest.mark.slow
def test_days_of_reminders_are_typed_as_numbers(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client, address = signed_in(people.insider), f"/plans/{draft.code}/rules/"
    typed = as_typed(client, address)
    assert typed["remind_after"] == "1、5"
    for wrong in ("三天", "0", "61", "1,2,3,4,5,6"):
        answer = client.post(address, typed | {"remind_before": wrong})
        assert answer.context["form"].errors["remind_before"] == ["请填写1至60之间的整数，最多5个，如5、3、1。"]
    client.post(address, typed | {"remind_before": "5，3 1", "remind_after": ""})
    draft.refresh_from_db()
    assert (rules_of(draft).remind_before, rules_of(draft).remind_after) == ((1, 3, 5), ())
    page = client.get(f"/plans/{draft.code}/").content.decode()
    assert "第1、3、5个工作日" in page
    assert "不提醒" in page


@pytest.mark.slow
def test_an_amendment_stands_on_the_plans_page(plan: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    typed = as_typed(client, f"/plans/{plan.code}/amend/") | {"reason": "台风停工", "drafting__last": "2026-11-23"}
    assert client.post(f"/plans/{plan.code}/amend/", typed).headers["Location"] == f"/plans/{plan.code}/"
    page = client.get(f"/plans/{plan.code}/").content.decode()
    assert "台风停工" in page
    assert "撰写述职报告：2026年11月1日" in page, "no half-width colon between Chinese words"


@pytest.mark.slow
def test_a_deputy_is_deferred_and_another_replaced(
    plan: Plan, assessment: Assessment, people: People, signed_in: SignedIn
) -> None:
    client = signed_in(people.insider)
    assert client.get(f"/reporting/{assessment.code}/").status_code == 200
    replaced = {"mandate": people.leader_mandate.pk, "reason": "辞职"}
    answer = client.post(f"/reporting/{assessment.code}/replace/", replaced)
    coming = plan.assessments.get(mandate=people.leader_mandate)
    assert answer.headers["Location"] == f"/reporting/{coming.code}/"
    client.post(f"/reporting/{coming.code}/defer/", {"reason": "住院"})
    coming.refresh_from_db()
    assert coming.participation == Participation.DEFERRED
    again = client.post(f"/reporting/{coming.code}/withdraw/", {"reason": "辞职"})
    assert again.status_code == 409


@pytest.mark.slow
def test_each_form_about_a_deputy_stands_alone(
    plan: Plan, assessment: Assessment, people: People, signed_in: SignedIn
) -> None:
    client, page = signed_in(people.insider), f"/reporting/{assessment.code}/"
    for id_ in ("defer_reason", "replace_reason", "withdraw_reason"):
        assert client.get(page).content.decode().count(f'id="{id_}"') == 1
    refused = client.post(f"{page}withdraw/", {"reason": ""}).context["forms"]
    assert refused["withdraw"].errors
    assert not refused["defer"].is_bound
    assert "defer_reason" in signed_in(people.colleague).get(page).content.decode()
    assert "defer_reason" not in signed_in(people.presidium).get(page).content.decode()  # who only reads


def test_next_year_is_copied_and_a_round_is_cancelled(plan: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    client.post(f"/plans/{plan.code}/copy/", {"year": 2027})
    assert Plan.objects.get(year=2027).copied_from == plan
    client.post(f"/plans/{plan.code}/cancel/", {"reason": "换届提前"})
    plan.refresh_from_db()
    assert plan.state == PlanState.CANCELLED
    assert "换届提前" in client.get(f"/plans/{plan.code}/").content.decode()


def test_a_leader_chooses_the_own_group_and_publishes_nothing(draft: Plan, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.colleague)
    answer = client.get(f"/plans/{draft.code}/deputies/")
    page, seen = answer.content.decode(), answer.context["choosing"].fingerprint
    assert "苏映荷" in page
    assert "阿依古丽" not in page
    answer = client.post(f"/plans/{draft.code}/deputies/", {"seen": seen, "mandate": [people.leader_mandate.pk]})
    assert answer.headers["Location"] == f"/plans/{draft.code}/"
    assert client.get(f"/plans/{draft.code}/publish/").status_code == 403


def test_the_days_stand_in_the_browsers_own_fields(draft: Plan, people: People, signed_in: SignedIn) -> None:
    days = signed_in(people.insider).get(f"/plans/{draft.code}/schedule/").context["dates"].days
    page = signed_in(people.insider).get(f"/plans/{draft.code}/schedule/").content.decode()
    assert f'value="{days[Stage.MEETING][1].isoformat()}"' in page


@pytest.mark.parametrize("rule", ["feedback_days", "measures_days", "objection_days"])
def test_a_date_typed_as_a_number_of_days_is_refused(rule):
    ((_name, field),) = fields_for(rule, 0)
    assert field.clean("15") == 15
    with pytest.raises(ValidationError):
        field.clean("20270625")


def test_a_new_plan_can_be_copied_from_the_last_year(people, signed_in):
    older, last = (make_plan(people.town, year=year) for year in (2024, 2025))
    page = signed_in(people.insider).get("/plans/new/").text
    assert [f"/plans/{plan.code}/copy/" in page for plan in (older, last)] == [False, True]


@pytest.mark.slow
def test_dating_a_stage_that_the_plan_lacks_adds_it(plan, people, signed_in):
    plan.parameters["stages"]["value"] = ["feedback"]
    plan.save()
    plan.schedule.filter(stage=Stage.OPINIONS).delete()
    client, address = signed_in(people.insider), f"/plans/{plan.code}/amend/"
    client.post(address, as_typed(client, address) | {"reason": "增加走访", "opinions__last": "2026-11-20"})
    assert Plan.objects.get().parameters["stages"]["value"] == ["opinions", "feedback"]
