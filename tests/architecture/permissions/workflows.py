"""Everybody's first page and the year; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from tests.factories import publish
from tests.people import People

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
my_todos         GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
subordinates       GET    200     404    404    404    404   404     404    200    200   | 200    404   200    | in
start_year         GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
bring_in_records   GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
health             GET    404     404    404    404    404   404     404    404    200   | 404    404   404    | in
confirm_date       POST   set     404    404    404    404   404     404    404    set   | set    404   set    | in
tour               GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
tour               POST   404     404    404    404    404   404     404    404    404   | 404    404   404    | in
year               GET    set     set    set    404    404   404     404    set    set   | set    404   set    | in
year_of            GET    200     200    200    404    404   404     404    200    200   | 404    404   200    | in
year_outcome       GET    200     200    200    404    404   404     404    200    200   | 404    404   404    | in
year_charts        GET    200     200    200    404    404   404     404    200    200   | 404    404   200    | in
year_page          GET    200     200    200    404    404   404     404    200    200   | 404    404   200    | in
year_picture       GET    200     200    200    404    404   404     404    200    200   | 404    404   200    | in
remind_people      GET    200     200    200    404    404   404     404    403    403   | 404    404   403    | in
remind_people      POST   set     set    set    404    404   404     404    403    403   | 404    404   403    | in
hand_over          GET    403     403    403    403    403   403     403    403    200   | 404    403   404    | in
hand_over          POST   403     403    403    403    403   403     403    403    422   | 404    403   404    | in
export_results     GET    200     200    200    404    404   404     404    200    200   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    publish(plan=plan, by=people.insider)
    names = ("year_of", "year_outcome", "year_charts", "remind_people", "export_results")
    pictures = {"year_page": {"kind": "svg"}, "year_picture": {"name": "progress"}}
    of_plan = {name: {"code": plan.code, **pictures.get(name, {})} for name in (*names, *pictures)}
    return of_plan | {"hand_over": {"number": people.insider.pk}}
