"""Addresses of rectification; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import date, timedelta
from typing import Any

from django.core.files.base import ContentFile
from django.utils.timezone import localdate

from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, report_progress
from evaluation.cycle.rectification.actions.lists import add_item
from tests.factories import make_assessment, make_plan
from tests.people import People

# an item of `deputy` in the first group, handed in for sign-off, with a file as evidence
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_items         GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
list_of_items      GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
add_item           POST   set     set    404    set    404   404     404    403    404   | 404    404   404    | in
close_lists        POST   set     set    set    set    set   set     set    set    set   | set    set   set    | in
close_list         POST   409     409    404    403    404   404     404    403    404   | 404    404   404    | in
reopen_list        POST   409     409    404    403    404   404     404    403    404   | 404    404   404    | in
item               GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
plan_item          POST   409     403    404    409    404   404     404    403    404   | 404    404   404    | in
suggest_item       POST   403     403    404    409    404   404     404    403    404   | 404    404   404    | in
report_progress    POST   409     403    404    409    404   404     404    403    404   | 404    404   404    | in
evidence           GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
hand_in_item       POST   409     403    404    409    404   404     404    403    404   | 404    404   404    | in
finish_item        POST   409     403    404    409    404   404     404    403    404   | 404    404   404    | in
add_rectification  POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
unconfirmed_sheet  GET    set     404    404    404    404   404     404    404    404   | set    404   set    | in
unconfirmed_sheet  POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
return_item        POST   set     set    404    403    404   404     404    403    404   | 404    404   404    | in
sign_off_item      POST   set     set    404    403    404   404     404    403    404   | 404    404   404    | in
reopen_item        POST   409     409    404    403    404   404     404    403    404   | 404    404   404    | in
end_item           POST   409     403    404    403    404   404     404    403    404   | 404    404   404    | in
resume_item        POST   409     409    404    403    404   404     404    403    404   | 404    404   404    | in
measures_sheet     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
measures_sheet     POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
progress_sheet     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
progress_sheet     POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
matters_sheet      GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
matters_sheet      POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
correct_item       GET    200     403    404    403    404   404     404    403    404   | 404    404   404    | in
correct_item       POST   422     403    404    403    404   404     404    403    404   | 404    404   404    | in
delete_item        POST   set     403    404    403    404   404     404    403    404   | 404    404   404    | in
rectification_overview GET 200    200    200    404    404   404     404    200    404   | 200    404   200    | in
decide_problems    GET    200     200    404    403    404   404     404    403    404   | 404    404   404    | in
decide_problems    POST   422     422    404    403    404   404     404    403    404   | 404    404   404    | in
take_back_decision POST   set     set    404    403    404   404     404    403    404   | 404    404   404    | in
take_back_approval POST   409     409    404    403    404   404     404    403    404   | 404    404   404    | in
unlist_item        POST   409     409    404    403    404   404     404    403    404   | 404    404   404    | in
rule_on_disputes   GET    200     403    404    403    404   404     404    403    404   | 404    404   404    | in
rule_on_disputes   POST   422     403    404    403    404   404     404    403    404   | 404    404   404    | in
take_back_ruling   POST   set     403    404    403    404   404     404    403    404   | 404    404   404    | in
look_up            GET    200
look_up            POST   404
confirm_resolved        POST   404
settle_earlier_problem POST set   404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    item = add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    item = plan_item(
        item=item, measure="进站", responsible="唐小溪", due_on=date(2026, 12, 10), lock_version=0, by=people.deputy
    )
    file = ContentFile(b"%PDF-1.4", name="签到.pdf")
    report_progress(item=item, text="进站一次", by=people.deputy, evidence=file)
    item = hand_in_item(item=item, text="已进站", by=people.deputy)
    names = {line.split()[0] for line in TABLE.splitlines() if line and not line.startswith("#")}
    found: dict[str, dict[str, Any]] = {name: {"code": item.code} for name in names}
    found["measures_sheet"] = found["progress_sheet"] = found["add_rectification"] = {"code": assessment.plan.code}
    found["matters_sheet"] = {"code": assessment.plan.code}
    for name in ("list_of_items", "decide_problems", "add_item", "close_list", "reopen_list"):
        found[name] = {"code": assessment.code}
    for name in (
        "list_items",
        "close_lists",
        "look_up",
        "confirm_resolved",
        "rectification_overview",
        "unconfirmed_sheet",
    ):
        del found[name]
    earlier = people.deputy_mandate.prior_reports.create(year=2025, is_listed=True, problem="走访偏少")
    found["settle_earlier_problem"] = {"number": earlier.pk}
    found["take_back_decision"] = {"code": assessment.code, "number": 1}
    return found | {"evidence": {"code": item.code, "number": item.evidence.get().pk}}


def posted(people: People) -> dict[str, dict[str, Any]]:
    words = {"words-words": "属实"}
    return {
        "add_item": {"problem": "调研不深"},
        "plan_item": {
            "measure-measure": "进站",
            "measure-responsible": "唐小溪",
            "measure-due_on": (localdate() + timedelta(days=20)).isoformat(),
            "measure-lock_version": 1,
        },
        "suggest_item": {"suggest-title": "路灯", "suggest-proposal": "请更换"},
        "report_progress": {"progress-text": "进站"},
        "hand_in_item": words,
        "return_item": words,
        "sign_off_item": words,
        "reopen_item": words,
        "resume_item": words,
        "add_rectification": {"last_day": "2027-03-31"},
        "reopen_list": {"reason": "误点"},
        "look_up": {"code": "AAAA"},
        "confirm_resolved": {"code": "AAAA", "resolved": "yes"},
    }
