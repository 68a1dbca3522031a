"""Addresses of the appraisal; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from evaluation.appraisal.actions import begin_appraisal
from tests.people import People

TABLE = """
# name              method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
duty_file           GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
duty_file_paper     GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
appraisals          GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
appraisals          POST   set     404    404    404    404   404     404    403    404   | set    404   set    | in
allowances          GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
make_duty_files     POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
duty_files_progress GET    set     404    404    404    404   404     404    404    404   | set    404   set    | in
duty_files          GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
term_change         GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
end_old_accounts    POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
take_earlier_years  POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
appraisal           GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
take_ratings        POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
work_out_appraisal  POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
finalise_appraisal  POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    names = ("appraisal", "take_ratings", "work_out_appraisal", "finalise_appraisal")
    return {name: {"code": appraisal.code} for name in names} | {
        name: {"number": people.deputy_mandate.pk} for name in ("duty_file", "duty_file_paper")
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {"appraisals": {"year": 2026, "scheme": "halves"}}
