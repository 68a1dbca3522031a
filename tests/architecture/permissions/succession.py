"""Addresses of exit cases and the change of term; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import date

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.succession.actions.exits import open_case, record_talk
from evaluation.outcomes.succession.actions.seats import record_by_election
from tests.people import make_deputy

TABLE = """
# name              method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
term_change           GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
change_term           GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
change_term           POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
restaff_stations      GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
restaff_stations      POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
by_elections          GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
mandates_notice       GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
record_by_election    GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
record_by_election    POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
take_back_by_election POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
exit_cases            GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
appraisal_flags       GET    set     404    404    404    404   404     404    set    404   | 404    404   404    | in
set_grounds           GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
set_grounds           POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
open_exit_case        GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
open_exit_case        POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
exit_case             GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
exit_paper            GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
delete_exit_case      POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
record_exit_step      GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
record_exit_step      POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
correct_exit_step     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
correct_exit_step     POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
take_back_exit_step   POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people):
    by, day = people.insider, date(2025, 6, 1)
    case = open_case(mandate=people.deputy_mandate, grounds=["health"], by=by)
    step = record_talk(case=case, people="祝溪", text="已约谈", by=by)
    vacant, filled = (make_deputy(people.town, people.term, name) for name in ("路去", "路离"))
    Mandate.objects.filter(pk__in=[vacant.pk, filled.pk]).update(ended_on=day)
    of_case = {"code": case.code}
    return {
        "record_by_election": {"number": vacant.pk},
        "take_back_by_election": {"code": record_by_election(mandate=filled, name="路新", elected_on=day, by=by).code},
        "appraisal_flags": {"code": Appraisal.objects.create(congress=people.town, year=2020, data={}).code},
        "open_exit_case": {"number": people.other_mandate.pk},
        "exit_case": of_case,
        "delete_exit_case": of_case,
        "exit_paper": of_case | {"key": "talk-1"},
        "record_exit_step": of_case | {"kind": "decided"},
        "correct_exit_step": of_case | {"number": step.pk},
        "take_back_exit_step": of_case | {"number": step.pk},
    }
