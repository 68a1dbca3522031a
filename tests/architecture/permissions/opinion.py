"""Addresses of opinions; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import date
from typing import Any

from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.posters import make_poster
from tests.factories import make_assessment, make_plan
from tests.people import People

# one opinion about `deputy` in the first group, written down by `collector`; a poster hangs
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_opinions      GET    200     200    200    403    403   200     403    403    403   | 200    403   200    | in
add_opinion        GET    200     200    200    403    403   200     403    403    403   | 200    403   200    | in
add_opinion        POST   set     set    422    403    403   set     403    403    403   | 422    403   422    | in
import_opinions    GET    200     200    200    403    403   200     403    403    403   | 200    403   200    | in
import_opinions    POST   422     422    422    403    403   422     403    403    403   | 422    403   422    | in
my_opinions        GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
moderate_opinions      GET    200     200    404    404    404   404     404    404    404   | 404    404   404    | in
opinion_sheet      GET    200     200    404    404    404   404     404    404    404   | 404    404   404    | in
opinion_sheet      POST   422     422    404    404    404   404     404    404    404   | 404    404   404    | in
ranked_topics      GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
make_plan_poster   POST   set     set    404    404    404   404     404    404    404   | 404    404   404    | in
opinion_survey     GET    200     200    404    404    404   404     404    404    404   | 404    404   404    | in
show_reports       POST   set     403    404    404    404   404     404    404    404   | 404    404   404    | in
opinion_topics     GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
opinion_topics     POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
remove_topic_words POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
make_poster        POST   set     set    404    404    404   404     404    404    404   | 404    404   404    | in
close_collection   POST   set     set    404    404    404   404     404    404    404   | 404    404   404    | in
close_collections  POST   set     set    set    403    403   set     403    403    403   | set    403   set    | in
reopen_collection  POST   409     409    404    404    404   404     404    404    404   | 404    404   404    | in
poster             GET    200     200    404    404    404   404     404    404    404   | 404    404   404    | in
poster_picture     GET    200     200    404    404    404   404     404    404    404   | 404    404   404    | in
post_opinion       GET    200
post_opinion       POST   422
report_for_voters  GET    404
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    plan = make_plan(people.town, channels=["visit", "forum", "web"])
    assessment = make_assessment(plan, people.deputy_mandate)
    add_opinion(
        assessment=assessment, channel="visit", heard_on=date(2026, 11, 8), text="路灯坏了", by=people.collector
    )
    poster = make_poster(plan=plan, assessment=assessment, by=people.insider)
    code = {"code": assessment.code}
    about: dict[str, dict[str, Any]] = dict.fromkeys(
        (
            "moderate_opinions",
            "make_poster",
            "close_collection",
            "reopen_collection",
        ),
        code,
    )
    return about | {
        **{
            name: {"code": plan.code}
            for name in ("opinion_sheet", "make_plan_poster", "opinion_survey", "ranked_topics")
        },
        "show_reports": {"code": poster.code},
        "report_for_voters": {"code": poster.code, "number": assessment.pk},
        "poster": {"code": poster.code},
        "poster_picture": {"code": poster.code, "kind": "svg"},
        "post_opinion": {"code": poster.code},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {
        "add_opinion": {
            "assessment": people.deputy_mandate.assessments.get().pk,
            "channel": "visit",
            "heard_on": "2026-11-08",
            "text": "多来走访",
        },
        "opinion_topics": {"title": "渔港管理问题", "words": "渔港 码头"},
        "reopen_collection": {"reason": "误点"},
    }
