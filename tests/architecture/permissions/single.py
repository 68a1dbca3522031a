"""A single meeting is the organiser's; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import timedelta
from typing import Any

from django.utils import timezone

from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.single.actions import hold_meeting
from evaluation.cycle.single.outline import Outline
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_plan
from tests.people import People

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
hold_meeting       GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
hold_meeting       POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
single_meeting     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
revise_meeting     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
revise_meeting     POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
meeting_pack       GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
result_picture     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
join_year          GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
join_year          POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
rate_by_constituency POST set     403    403    403    403   404     404    403    403   | 404    404   403    | in
meetings_sheet     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
meetings_sheet     POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
meetings_pack      GET    set     404    404    404    404   404     404    404    404   | 404    404   404    | in
prepare_phones     POST   set     404    404    404    404   404     404    404    404   | 404    404   404    | in
call_off_meeting   POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    outline = Outline(
        title="述职评议会",
        starts_at=timezone.now() + timedelta(days=1),
        place="村委会",
        reporting=(TypedName("柳承安"),),
        voter_count=5,
        voting_by="both",
        scale=("满意", "不满意"),
    )
    coming, held = (hold_meeting(congress=people.town, outline=outline, by=people.insider) for _twice in range(2))
    sheet = signed_sheet(list(held.plan.assessments.all()), announced_at_meeting=True, notified_on=timezone.localdate())
    record_tally(meeting=held, sheet=sheet, by=people.insider)
    year = {"code": make_plan(people.town).code}
    before = "single_meeting", "revise_meeting", "meeting_pack", "join_year", "prepare_phones", "call_off_meeting"
    return {name: {"code": coming.code} for name in before} | {
        "result_picture": {"code": held.code},
        **dict.fromkeys(("rate_by_constituency", "meetings_sheet", "meetings_pack"), year),
    }
