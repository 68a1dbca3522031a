"""Addresses of one's own account; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from tests.people import People

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
ask_directory      GET    404
oidc_authentication_callback GET 404
account            GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
my_data            POST   200     200    200    200    200   200     200    200    200   | 200    200   200    | in
end_session        POST   set     set    set    set    set   set     set    set    set   | set    set   set    | in
second_factor      GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
second_factor      POST   422     422    422    422    422   422     422    422    422   | 422    422   422    | in
stop_second_factor POST   set     set    set    set    set   set     set    set    set   | set    set   set    | in
ask_code           GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
ask_code           POST   422     422    422    422    422   422     422    422    422   | 422    422   422    | in
"""


def arguments(_people: People) -> dict[str, dict[str, Any]]:
    return {}


def posted(_people: People) -> dict[str, dict[str, Any]]:
    return {"second_factor": {"code": "none"}, "ask_code": {"code": "none"}}
