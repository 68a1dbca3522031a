"""Addresses of plans; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from django.utils import timezone

from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import draft_fingerprint, list_fingerprint
from tests.factories import make_plan, publish
from tests.people import People

# `plan` and what follows it are about a plan under way, the pages of drawing up about a draft
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_plans         GET    200     200    200    200    200   404     404    200    200   | 200    200   200    | in
create_plan        GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
create_plan        POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
read_plan          GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
read_plan          POST   422     403    403    403    403   403     403    403    403   | 422    403   422    | in
confirm_scheme     GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
confirm_scheme     POST   422     403    403    404    404   404     404    403    403   | 404    404   404    | in
write_plan         GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
write_plan         POST   422     403    403    404    404   404     404    403    403   | 404    404   404    | in
plan               GET    200     200    200    200    200   404     404    200    200   | 404    404   200    | in
export_rules       GET    200     200    200    200    200   404     404    200    200   | 404    404   200    | in
simulate           GET    200     200    200    200    200   404     404    200    200   | 404    404   200    | in
edit_grading       GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_ballot        GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_plan          GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_grading       POST   422     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_ballot        POST   422     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_plan          POST   422     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_schedule      GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
edit_schedule      POST   422     403    403    404    404   404     404    403    403   | 404    404   404    | in
choose_deputies    GET    200     200    200    404    404   404     404    403    403   | 404    404   404    | in
choose_deputies    POST   set     409    set    404    404   404     404    403    403   | 404    404   404    | in
export_coverage    GET    200     200    200    404    404   404     404    403    403   | 404    404   404    | in
publish_plan       GET    200     403    403    404    404   404     404    403    403   | 404    404   404    | in
publish_plan       POST   set     403    403    404    404   404     404    403    403   | 404    404   404    | in
record_approval    POST   set     403    403    404    404   404     404    403    403   | 404    404   404    | in
amend_plan         GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
amend_plan         POST   422     403    403    403    403   404     404    403    403   | 404    404   403    | in
record_paper_stages GET   200     403    403    403    403   404     404    403    403   | 404    404   403    | in
record_paper_stages POST  422     403    403    403    403   404     404    403    403   | 404    404   403    | in
tie_names          GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
tie_names          POST   422     403    403    403    403   404     404    403    403   | 404    404   403    | in
untie_name         POST   409     403    404    403    404   404     404    403    403   | 404    404   404    | in
take_over_plan     POST   set     404    404    404    404   404     404    404    404   | set    404   404    | in
copy_plan          GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
copy_plan          POST   set     403    403    403    403   404     404    403    403   | 404    404   403    | in
add_own_step       GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
add_own_step       POST   set     403    403    403    403   404     404    403    403   | 404    404   403    | in
change_own_step    GET    200     403    403    403    403   404     404    403    403   | 404    404   404    | in
change_own_step    POST   set     403    403    403    403   404     404    403    403   | 404    404   404    | in
add_step           POST   409     403    403    403    403   404     404    403    403   | 404    404   403    | in
drop_step          POST   409     403    403    403    403   404     404    403    403   | 404    404   403    | in
add_assessment     GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
add_assessment     POST   422     403    403    403    403   404     404    403    403   | 404    404   403    | in
amend_grading      GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
amend_grading      POST   422     403    403    403    403   404     404    403    403   | 404    404   403    | in
amend_ballot       GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
amend_ballot       POST   422     403    403    403    403   404     404    403    403   | 404    404   403    | in
cancel_plan        GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
cancel_plan        POST   set     403    403    403    403   404     404    403    403   | 404    404   403    | in
assessment         GET    200     200    404    200    404   404     404    200    200   | 404    404   404    | in
defer_assessment   POST   set     set    404    403    404   404     404    403    403   | 404    404   404    | in
withdraw_assessment POST   set     set    404    403    404   404     404    403    403   | 404    404   404    | in
rejoin_round       POST   409     409    404    403    404   404     404    403    403   | 404    404   404    | in
remove_assessment  POST   409     403    404    403    404   404     404    403    403   | 404    404   404    | in
replace_assessment POST   set     set    404    403    404   404     404    403    403   | 404    404   404    | in
set_delivery       POST   set     set    404    403    404   404     404    403    403   | 404    404   404    | in
choose_delivery    GET    200     200    200    403    403   404     404    403    403   | 404    404   403    | in
choose_delivery    POST   set     set    set    403    403   404     404    403    403   | 404    404   403    | in
name_reviewer      POST   set     403    404    403    404   404     404    403    403   | 404    404   404    | in
"""

TEXT = "述职报告不超过2000字，述职不超过10分钟。测评分满意、基本满意、不满意三个等次。测评结果当场宣布。"
STEP = {"name": "鉴定", "concerns": "deputies", "after": "meeting", "unit": "days"}
DRAWN_UP = (
    "write_plan",
    "edit_grading",
    "edit_ballot",
    "edit_plan",
    "edit_schedule",
    "choose_deputies",
    "export_coverage",
    "publish_plan",
    "record_approval",
)
UNDER_WAY = (
    "plan",
    "export_rules",
    "simulate",
    "amend_plan",
    "record_paper_stages",
    "choose_delivery",
    "tie_names",
    "copy_plan",
    "add_own_step",
    "add_step",
    "drop_step",
    "add_assessment",
    "amend_grading",
    "amend_ballot",
    "cancel_plan",
)
OF_A_DEPUTY = (
    "assessment",
    "defer_assessment",
    "withdraw_assessment",
    "rejoin_round",
    "remove_assessment",
    "replace_assessment",
    "name_reviewer",
    "set_delivery",
    "untie_name",
)


def arguments(people: People) -> dict[str, dict[str, Any]]:
    draft = create_plan(congress=people.town, scheme="town", year=2027, by=people.insider)
    choose_deputies(plan=draft, mandates=[people.other_mandate], by=people.insider)
    record_approval(plan=draft, body="主席团会议", decided_on=timezone.localdate(), by=people.insider)
    read = read_plan(congress=people.town, text=TEXT, year=2029, by=people.insider)
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    publish(plan=plan, by=people.insider)
    deputy = plan.assessments.get()
    return {
        "take_over_plan": {"code": make_plan(people.district, year=2099).code},
        "confirm_scheme": {"code": read.code},
        "change_own_step": {"code": plan.own_steps.get().code},
        **{name: {"code": draft.code} for name in DRAWN_UP},
        **{name: {"code": plan.code} for name in UNDER_WAY},
        **{name: {"code": deputy.code} for name in OF_A_DEPUTY},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {
        "create_plan": {"scheme": "town", "year": 2028},
        # the list as it stands: of the whole congress and of the second group alike; the first group's leader saw none
        "choose_deputies": {"seen": list_fingerprint(Plan.objects.get(year=2027))},
        "publish_plan": {
            "seen": draft_fingerprint(Plan.objects.get(year=2027)),
            "reason": "外出挂职",
        },  # in the last year of the promise most are left off
        "record_approval": {
            "seen": draft_fingerprint(Plan.objects.get(year=2027)),
            "body": "主席团会议",
            "decided_on": timezone.localdate(),
        },
        "copy_plan": {"year": 2028},
        "add_own_step": STEP,
        "change_own_step": STEP,
        "cancel_plan": {"reason": "换届提前"},
        "defer_assessment": {"reason": "住院"},
        "withdraw_assessment": {"reason": "辞职"},
        "set_delivery": {"delivery": "written", "reason": "外出"},
        "choose_delivery": {"reason": "外出"},
        "rejoin_round": {"reason": "误录"},
        "replace_assessment": {"mandate": people.leader_mandate.pk, "reason": "辞职"},
        "name_reviewer": {"reviewer": people.insider.pk},
    }
