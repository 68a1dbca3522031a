"""The address of the yearly figures; `tests/architecture/test_permissions.py` tells how to read this."""

from evaluation.outcomes.figures.returns.actions import release_return
from evaluation.outcomes.figures.returns.contents import Contents

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
figures            GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
term_table         GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
give_table         POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
import_reports     GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
import_reports     POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
returns_in         GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
returns_in         POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
returns_preview    GET    set     404    404    404    404   404     404    404    404   | set    404   set    | in
returns_preview    POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
return_typed       GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
return_typed       POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
returned_deputies  GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
returned_deputies  POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
returns_home       GET    set     404    404    404    404   404     404    set    404   | set    404   set    | in
send_down          GET    404     404    404    404    404   404     404    404    404   | 404    404   200    | in
send_down          POST   404     404    404    404    404   404     404    404    404   | 404    404   set    | in
blank_return       GET    404     404    404    404    404   404     404    404    404   | 404    404   200    | in
returns_summary    GET    404     404    404    404    404   404     404    404    404   | 404    404   200    | in
county_report      GET    404     404    404    404    404   404     404    404    404   | 404    404   200    | in
own_return         GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
own_return         POST   422     404    404    404    404   404     404    403    404   | 422    404   422    | in
own_figures        GET    200     404    404    404    404   404     404    404    404   | 200    404   set    | in
own_figures        POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
downloads_unsent   POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
office_return      GET    200     404    404    404    404   404     404    200    404   | 404    404   200    | in
"""


def arguments(people):
    contents = Contents(people.town.name, 2026, meetings=1)
    released = release_return(sender=people.town, contents=contents, by=people.insider)
    return {"office_return": {"code": released.code}, "give_table": {"number": people.term.number}}
