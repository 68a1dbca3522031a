"""Addresses of points; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import date
from typing import Any

from evaluation.outcomes.points.actions import draw_up_table
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.schemes import presets
from tests.people import People

# a draft of the town: nobody but its organiser sees it; what is in force is for everybody
TABLE = """
# name           method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
points_rules     GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
points_of_groups GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
points_of_groups POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
draw_up_table    POST   409     404    404    404    404   404     404    404    404   | set    404   set    | in
points_table     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
edit_points      GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
edit_points      POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
try_points       GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
try_points       POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
adopt_points     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
adopt_points     POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
points           GET    200     200    200    200    200   404     404    200    404   | 200    200   200    | in
points_of        GET    200     200    404    200    404   404     404    200    404   | 404    404   404    | in
enter_points     GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
enter_points     POST   200     404    404    404    404   404     404    404    404   | 200    404   200    | in
import_ledger    GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
import_ledger    POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
import_balances  GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
import_balances  POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
points_sources   GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
points_sources   POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
count_now        POST   409     404    404    404    404   404     404    404    404   | 409    404   409    | in
counting         GET    set     404    404    404    404   404     404    404    404   | set    404   set    | in
quarters         GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
quarters         POST   422     403    403    403    403   403     403    403    403   | 422    403   422    | in
quarter          GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
quarter_sheet    GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
publish_quarter  POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
discard_points   POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    draft = draw_up_table(congress=people.town, rules=presets()["default"], by=people.insider)
    names = ("points_table", "edit_points", "try_points", "adopt_points", "discard_points")
    quarter = Quarter.objects.create(congress=people.town, year=2025, number=1, check_until=date(2099, 1, 1))
    return {name: {"code": draft.code} for name in names} | {
        "points_of": {"number": people.deputy_mandate.pk},
        "points_sources": {"code": 2025},
        "quarter": {"code": quarter.code},
        "quarter_sheet": {"code": quarter.code},
        "publish_quarter": {"code": quarter.code},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {"draw_up_table": {"begin": "shigu"}, "adopt_points": {"year": 2026, "basis": "主席团通过"}}
