"""Addresses of stations; `tests/architecture/test_permissions.py` tells how to read this.

What keepers and departments may do stands in `tests/evaluation/work/station/`.
"""

from datetime import time, timedelta
from typing import Any

from django.core.files.base import ContentFile
from django.utils import timezone

from evaluation.base.cases.models import Photo
from evaluation.work.station.actions.concerns import hear
from evaluation.work.station.actions.rota import plan_rota
from tests.factories import make_station
from tests.people import People

# one station, to which `deputy` is assigned; a reception today; one concern with a photograph, one slip
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
stations           GET    200     set    set    set    200   200     200    set    200   | 200    200   200    | in
add_station        GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
add_station        POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
station_rules      GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
station_rules      POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
station            GET    200     200    200    200    404   404     404    200    404   | 404    404   404    | in
edit_station       GET    200     403    403    403    404   404     404    403    404   | 404    404   404    | in
edit_station       POST   set     403    403    403    404   404     404    403    404   | 404    404   404    | in
stars              GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
station_stars      GET    200     200    200    200    404   404     404    200    404   | 404    404   404    | in
station_stars      POST   set     403    403    403    404   404     404    403    404   | 404    404   404    | in
plan_rota          GET    200     403    403    403    404   404     404    403    404   | 404    404   404    | in
plan_rota          POST   set     403    403    403    404   404     404    403    404   | 404    404   404    | in
record_reception   GET    200     403    403    403    404   404     404    403    404   | 404    404   404    | in
record_reception   POST   set     403    403    403    404   404     404    403    404   | 404    404   404    | in
announce_rota      POST   set     403    403    403    404   404     404    403    404   | 404    404   404    | in
close_day          POST   set     403    403    403    404   404     404    403    404   | 404    404   404    | in
hear               GET    200     403    403    200    404   404     404    403    404   | 404    404   404    | in
hear               POST   200     403    403    200    404   404     404    403    404   | 404    404   404    | in
station_poster     GET    200     200    200    200    404   404     404    200    404   | 404    404   404    | in
station_poster_picture GET 200    200    200    200    404   404     404    200    404   | 404    404   404    | in
concerns           GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
concern            GET    200     404    404    200    404   404     404    200    404   | 404    404   404    | in
move_concern       GET    200     404    404    200    404   404     404    403    404   | 404    404   404    | in
move_concern       POST   set     404    404    set    404   404     404    403    404   | 404    404   404    | in
new_slip           POST   200     404    404    403    404   404     404    403    404   | 404    404   404    | in
concern_photo      GET    200     404    404    200    404   404     404    200    404   | 404    404   404    | in
station_here       GET    set     set    set    set    set   set     set    set    set   | 404    404   404    | in
meet               GET    200
meet               POST   200
rota_file          GET    200
slip               GET    200
slip               POST   409
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    by, station = people.insider, make_station(people.insider, people.deputy_mandate)
    plan_rota(
        station=station,
        by=by,
        first=timezone.localdate(),
        every="month",
        times=1,
        begins=time(0),
        ends=time(23, 59),
        people=1,
    )
    slip = hear(station=station, by=by, text="路灯坏了三盏。")
    photo = Photo(case=slip.concern)
    photo.image.save("x.jpg", ContentFile(b"x"))
    of_station = (
        "station",
        "edit_station",
        "plan_rota",
        "record_reception",
        "announce_rota",
        "close_day",
        "hear",
        "station_poster",
        "station_stars",
    )
    for_all = ("meet", "rota_file", "station_here")
    found: dict[str, dict[str, Any]] = {name: {"code": station.code} for name in (*of_station, *for_all)}
    concern = {"code": slip.concern.code}
    return found | {
        "station_poster_picture": {"code": station.code, "kind": "svg"},
        "concern": concern,
        "new_slip": concern,
        "move_concern": concern | {"name": "answer"},
        "concern_photo": concern | {"number": photo.pk},
        "slip": {"code": slip.code},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    station = {"name": "柳湾村代表联络站", "address": "柳湾村"}
    said = {"text": "水管漏水。", "sent_once": "once"}
    return {
        "add_station": station,
        "edit_station": station,
        "station_rules": {
            "announce_days": 3,
            "receptions": 2,
            "sort_days": 2,
            "answer_days": 10,
            "longest_days": 20,
            "basis": "x",
        },
        "plan_rota": {
            "first": timezone.localdate(),
            "every": "month",
            "times": 2,
            "begins": "09:00",
            "ends": "11:00",
            "people": 1,
        },
        "record_reception": {
            "day": timezone.localdate() - timedelta(1),
            "begins": "09:00",
            "ends": "11:00",
            "deputies": people.deputy_mandate.pk,
        },
        "hear": said,
        "meet": said,
        "move_concern": {"words": "已更换。"},
        "slip": {"solved": "yes"},
    }
