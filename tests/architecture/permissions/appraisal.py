"""Addresses of the appraisal; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from tests.factories import make_plan
from tests.people import People

TABLE = """
# name              method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
duty_file           GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
duty_file_paper     GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
appraisals          GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
appraisals          POST   set     404    404    404    404   404     404    403    404   | set    404   set    | in
commend             GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
commend             POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
commend_in_plan     GET    set     404    404    404    404   404     404    404    404   | 404    404   404    | in
allowances          GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
make_duty_files     POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
duty_files_progress GET    set     404    404    404    404   404     404    404    404   | set    404   set    | in
duty_files          GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
end_old_accounts    POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
take_earlier_years  POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
appraisal           GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
appraisal_paper     GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
take_ratings        POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
work_out_appraisal  POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
edit_appraisal_rules GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
edit_appraisal_rules POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
decide_appraisal_cases GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
decide_appraisal_cases POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
ask_to_check_appraisal GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
ask_to_check_appraisal POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
end_appraisal_check    GET    set     404    404    404    404   404     404    404    404   | 404    404   404    | in
end_appraisal_check    POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
confirm_appraisal   GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
reopen_appraisal    GET    409     404    404    404    404   404     404    404    404   | 404    404   404    | in
reopen_appraisal    POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
set_exemption       POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
reply_to_appraisal_objection POST 422 404    404    404    404   404     404    404    404 | 404    404   404    | in
own_appraisal       GET    404     404    404    set    set   404     404    404    404   | 404    404   404    | in
deputy_appraisal    GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
object_to_appraisal POST   422     404    404    404    404   404     404    403    404   | 404    404   404    | in
appraisal_objection GET    set     404    404    set    404   404     404    set    404   | 404    404   404    | in
finalise_appraisal  POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    names = ("appraisal", "take_ratings", "work_out_appraisal", "finalise_appraisal", "edit_appraisal_rules")
    names += ("ask_to_check_appraisal", "end_appraisal_check", "confirm_appraisal", "reopen_appraisal", "own_appraisal")
    names += ("decide_appraisal_cases",)
    code, deputy = {"code": appraisal.code}, {"number": people.deputy_mandate.pk}
    objection = appraisal.objections.create(mandate=people.deputy_mandate, words="漏记一次视察")
    return {
        **dict.fromkeys(names, code),
        "commend": {"year": 2025},
        "commend_in_plan": {"code": make_plan(people.town).code},
        "appraisal_paper": code | {"kind": "appraisal_sheet"},
        **dict.fromkeys(("duty_file", "duty_file_paper"), deputy),
        **dict.fromkeys(("deputy_appraisal", "set_exemption", "object_to_appraisal"), code | deputy),
        **{name: {"number": objection.pk} for name in ("appraisal_objection", "reply_to_appraisal_objection")},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {"appraisals": {"year": 2026, "scheme": "halves"}}
