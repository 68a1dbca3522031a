"""Addresses of reports; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from evaluation.cycle.report.actions import add_original, read_files, save_draft, store_files, submit_report
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People

# the report of `deputy` in the first group, handed in and not yet reviewed: nobody writes, two may review
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_reports       GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
upload_reports     GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
upload_reports     POST   422     403    403    403    403   404     404    403    403   | 404    404   403    | in
report_sheet       GET    200     200    200    403    403   404     404    403    403   | 404    404   403    | in
report_sheet       POST   422     422    422    403    403   404     404    403    403   | 404    404   403    | in
blank_reports      GET    200     200    404    403    403   404     404    403    403   | 404    404   403    | in
record_paper_report GET   409     403    404    403    404   404     404    404    404   | 404    404   404    | in
record_paper_report POST  422     403    404    403    404   404     404    404    404   | 404    404   404    | in
take_back_submission POST 409     403    404    403    404   404     404    404    404   | 404    404   404    | in
batch_progress     GET    200     403    403    403    403   404     404    403    403   | 404    404   403    | in
report             GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
report_beside      GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
report_original    GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
add_original       GET    409     403    404    403    404   404     404    404    404   | 404    404   404    | in
add_original       POST   422     403    404    403    404   404     404    404    404   | 404    404   404    | in
compare_versions   GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
write_report       GET    set     set    404    set    404   404     404    404    404   | 404    404   404    | in
write_report       POST   409     set    404    409    404   404     404    404    404   | 404    404   404    | in
autosave_report    POST   409     403    404    409    404   404     404    404    404   | 404    404   404    | in
merge_texts        POST   409     409    404    409    404   404     404    404    404   | 404    404   404    | in
receipt            GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
remark_on_passage  GET    set     set    404    set    404   404     404    404    404   | 404    404   404    | in
remark_on_passage  POST   200     200    404    403    404   404     404    404    404   | 404    404   404    | in
submit_report      GET    set     set    404    set    404   404     404    404    404   | 404    404   404    | in
submit_report      POST   set     set    404    set    404   404     404    404    404   | 404    404   404    | in
withdraw_report    POST   set     403    404    set    404   404     404    404    404   | 404    404   404    | in
review_report      GET    200     200    404    set    404   404     404    404    404   | 404    404   404    | in
accept_report      POST   set     set    404    403    404   404     404    404    404   | 404    404   404    | in
return_report      POST   set     set    404    403    404   404     404    404    404   | 404    404   404    | in
waive_revision     GET    409     403    404    403    404   404     404    404    404   | 404    404   404    | in
waive_revision     POST   422     403    404    403    404   404     404    404    404   | 404    404   404    | in
extend_report      GET    200     200    404    403    404   404     404    404    404   | 404    404   404    | in
extend_report      POST   set     set    404    403    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    report = open_report(assessment=assessment, by=people.insider)
    report = save_draft(report=report, text="一年来走访选民。", lock_version=0, by=people.deputy)
    submit_report(report=report, by=people.deputy)
    original = add_original(report=report, data=b"%PDF-1.4", file_name="原件.pdf", by=people.insider)
    code = {"code": assessment.code}
    names = {line.split()[0] for line in TABLE.splitlines() if line and not line.startswith("#")}
    found: dict[str, dict[str, Any]] = {name: code for name in names if name != "list_reports"}
    batch = store_files(plan=assessment.plan, files=[("唐小溪.txt", b"")], by=people.insider)
    read_files(batch=batch, progress=lambda *_: None)
    plan = {"code": assessment.plan.code}
    found |= dict.fromkeys(("upload_reports", "report_sheet", "blank_reports"), plan)
    found["batch_progress"] = plan | {"number": batch.pk}
    found["report_original"] = code | {"number": original.pk}
    return found | {"compare_versions": {**code, "old": 1, "new": 1}}


def posted(people: People) -> dict[str, dict[str, Any]]:
    written = {"text": "一年来走访选民。", "lock_version": 1}
    return {
        "write_report": written,
        "autosave_report": written,
        "remark_on_passage": {"quote": "走访选民", "about_passage": "请写具体户数"},
        "return_report": {"remarks": "请补充不足"},
        "extend_report": {"due_on": "2026-11-25", "reason": "住院"},
    }
