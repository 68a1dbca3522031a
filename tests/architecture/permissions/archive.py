"""Addresses of the archive; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import UTC, date, datetime
from typing import Any

from django.core.files.base import ContentFile

from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.catalogue import upward_report
from evaluation.cycle.archive.letters.issuing import make_draft
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.outcomes.appraisal.models import Commendation
from tests.factories import make_assessment, make_plan
from tests.people import People

# a running year with one sealed bundle; nothing of its deputy is finished
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_papers        GET    200     200    200    404    404   404     404    404    404   | 404    404   404    | in
paper              GET    200     200    200    404    404   404     404    404    404   | 404    404   404    | in
view_paper         GET    200     200    200    404    404   404     404    404    404   | 404    404   404    | in
read_paper         GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
view_kept_copy     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
papers_of_kind     GET    set     set    set    404    404   404     404    404    404   | 404    404   404    | in
write_paper        GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
write_paper        POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
letter             GET    200     403    403    404    404   404     404    404    404   | 404    404   404    | in
letter             POST   set     403    403    404    404   404     404    404    404   | 404    404   404    | in
letter_sheet       GET    200     403    403    404    404   404     404    404    404   | 404    404   404    | in
issue_letter       POST   422     403    403    404    404   404     404    404    404   | 404    404   404    | in
withdraw_letter    POST   422     403    403    404    404   404     404    404    404   | 404    404   404    | in
final_version      GET    200     403    403    404    404   404     404    404    404   | 404    404   404    | in
final_version      POST   422     403    403    404    404   404     404    404    404   | 404    404   404    | in
final_file         GET    200     403    403    404    404   404     404    404    404   | 404    404   404    | in
withdraw_final     POST   422     403    403    404    404   404     404    404    404   | 404    404   404    | in
kept_copy          GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
kept_copy          POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
kept_file          GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
take_back_acceptance POST 409     404    404    404    404   404     404    404    404   | 404    404   404    | in
correct_copy       POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
office_copy        GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
take_back_giving   POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
give_out           POST   set     403    403    404    404   404     404    404    404   | 404    404   404    | in
supplement         GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
file_supplement    POST   409     404    404    404    404   404     404    403    404   | 404    404   404    | in
letters            GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
house_style        GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
house_style        POST   422     404    404    404    404   404     404    404    422   | 422    404   422    | in
list_archives      GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
archive            GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
export_filed_papers GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
archive_progress   GET    set     404    404    404    404   404     404    set    404   | 404    404   404    | in
export_archive_index GET  200     404    404    404    404   404     404    200    404   | 404    404   404    | in
retention          GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
kit                GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
make_kit           POST   set     set    404    404    404   404     404    404    404   | 404    404   404    | in
kit_progress       GET    set     set    404    404    404   404     404    404    404   | 404    404   404    | in
file_papers        POST   set     404    404    404    404   404     404    403    404   | 404    404   404    | in
seal_bundle        GET    200     404    404    404    404   404     404    403    404   | 404    404   404    | in
seal_bundle        POST   409     404    404    404    404   404     404    403    404   | 404    404   404    | in
correct_upward     GET    409     404    404    404    404   404     404    403    404   | 404    404   404    | in
correct_upward     POST   409     404    404    404    404   404     404    403    404   | 404    404   404    | in
report_upward      GET    409     404    404    404    404   404     404    403    404   | 404    404   404    | in
address_upward     GET    409     404    404    404    404   404     404    403    404   | 404    404   404    | in
names_upward       POST   set     404    404    404    404   404     404    403    404   | 404    404   404    | in
report_upward      POST   422     404    404    404    404   404     404    403    404   | 404    404   404    | in
address_upward     POST   set     404    404    404    404   404     404    403    404   | 404    404   404    | in
destroy_material   POST   409     404    404    404    404   404     404    403    404   | 404    404   404    | in
bundle             GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
list_templates     GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
template           GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
download_template  GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
preview_template   POST   422     403    403    403    403   403     403    403    403   | 422    403   422    | in
take_template      POST   422     403    403    403    403   403     403    403    403   | 422    403   422    | in
give_up_template   POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
correct_bundle     POST   set     404    404    404    404   404     404    403    404   | 404    404   404    | in
"""


BARE = {"house_style", "letters", "list_archives", "retention", "list_templates"}


def arguments(people: People) -> dict[str, dict[str, Any]]:
    plan = make_plan(people.town)
    assessment = make_assessment(plan, people.deputy_mandate)
    bundle = Bundle(plan=plan, sha256="0" * 64, size=2, sealed_by=people.insider)
    bundle.file.save("bundle.zip", ContentFile(b"PK"))
    names = {line.split()[0] for line in TABLE.splitlines() if line and not line.startswith("#")}
    found: dict[str, dict[str, Any]] = {name: {"code": plan.code} for name in names if name not in BARE}
    found = {name: {"kind": "agenda"} if "template" in name else values for name, values in found.items()}
    meeting = create_meeting(
        plan=plan,
        title="第一小组述职评议会",
        place="镇政府",
        starts_at=datetime(2026, 11, 28, 1, tzinfo=UTC),
        group=people.first_group,
        by=people.insider,
    )
    set_agenda(meeting=meeting, assessments=[assessment], by=people.insider)
    found |= {name: {"code": meeting.code} for name in ("kit", "make_kit", "kit_progress")}
    letters = ("letter", "letter_sheet", "issue_letter", "withdraw_letter")
    found |= {name: {"code": plan.code, "key": "mobilisation"} for name in letters}
    number = {"number": bundle.pk}
    meeting_that_chose = {"decided_by": "镇人大主席团", "decided_on": date(plan.year, 1, 1)}
    chosen = Commendation.objects.create(congress=people.town, year=plan.year, term=plan.term, **meeting_that_chose)
    chosen.mandates.add(people.deputy_mandate)
    upload_final(congress=people.town, plan=plan, key="upward", files=[("报告.pdf", b"%PDF-1.4")], by=people.insider)
    report = {"code": plan.code, "key": "upward"}
    found |= {
        "write_paper": report,
        "final_version": report,
        "withdraw_final": report,
        "final_file": report | {"number": 1},
    }
    bundle.supplements.create(number=1, file=bundle.file.name, size=2, retention_classes=[], sealed_by=people.insider)
    keep_printed(plan, [make_draft(people.town, next(upward_report(plan)))], people.insider)
    copy = {"code": plan.copies_kept.latest("pk").code}
    found |= dict.fromkeys(("kept_copy", "kept_file", "correct_copy", "take_back_acceptance", "take_back_giving"), copy)
    found |= {"view_kept_copy": copy, "view_paper": {"code": plan.code, "key": "plan"}}
    found["read_paper"] = {"code": "office", "key": "annual_figures-2026"}
    found["give_out"] = {"code": plan.code, "key": "commendation"}
    found["office_copy"] = {"key": "points_sheet-none"}
    found["papers_of_kind"] = {"code": plan.code, "kind": "feedback_letter"}
    found["supplement"] = number | {"serial": 1}
    return found | {"paper": {"code": plan.code, "key": "plan"}, "bundle": number, "correct_bundle": number}


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {
        "correct_bundle": {"reason": "补正"},
        "destroy_material": {"retention_class": "report", "reason": "期满", "witness": people.presidium.pk},
    }
