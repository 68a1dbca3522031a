"""Addresses of recordings; `tests/architecture/test_permissions.py` tells how to read this."""

from django.utils import timezone

from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import recording, recordings_of
from evaluation.cycle.report.actions import save_draft, submit_report
from tests.factories import make_activity, make_assessment, make_plan, open_report

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_recordings    GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
recording          GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
recording_scan     GET    200     200    404    200    404   404     404    404    404   | 404    404   404    | in
dispute_recording  POST   403     403    404    set    404   404     404    404    404   | 404    404   404    | in
change_scans       POST   set     403    404    403    404   404     404    404    404   | 404    404   404    | in
answer_dispute     POST   409     403    404    403    404   404     404    404    404   | 404    404   404    | in
take_back          GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
take_back          POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people):
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    report = open_report(assessment=assessment, by=people.insider)
    save_draft(report=report, text="初稿", lock_version=0, by=people.insider)
    clerk = recording(people.insider, on=timezone.localdate(), scans=[ScannedFile("原件.pdf", b"%PDF-1.4")])
    entry = recordings_of(submit_report(report=report, by=clerk)).get()
    named = {"code": entry.code}
    return {
        "recording": named,
        "recording_scan": named | {"number": entry.scans.get().pk},
        "dispute_recording": named,
        "answer_dispute": named,
        "change_scans": named,
        "take_back": {"name": "duty.delete_activity", "number": make_activity(people.insider).pk},
    }


def posted(_people):
    return {"dispute_recording": {"text": "日期不对"}, "answer_dispute": {"text": "已核对"}}
