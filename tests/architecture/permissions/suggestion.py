"""Addresses of suggestions; `tests/architecture/test_permissions.py` tells how to read this.

What departments may do stands in `tests/evaluation/work/suggestion/test_moves.py`.
"""

from typing import Any

from django.core.files.base import ContentFile
from django.utils.timezone import localdate

from evaluation.base.cases.models import Photo
from evaluation.base.core.recording import recording
from evaluation.work.suggestion.actions.office import return_to_change
from evaluation.work.suggestion.actions.raisers import submit
from tests.factories import hand_over, make_department, make_suggestion
from tests.people import People

# of `deputy`: one is handed over, one submitted, one a draft
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
suggestions        GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
write_suggestion   GET    set     403    403    200    200   403     403    403    403   | set    200   set    | in
write_suggestion   POST   set     403    403    set    set   403     403    403    403   | set    set   set    | in
handling_rules     GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
handling_rules     POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
change_handling_rules GET  200    403    403    403    403   403     403    403    403   | 200    403   200    | in
change_handling_rules POST set    403    403    403    403   403     403    403    403   | set    403   set    | in
hand_over_meeting  GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
hand_over_meeting  POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
promises           GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
handling_report    GET    200     200    200    200    200   404     404    200    404   | 200    200   200    | in
answer_several     GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
answer_several     POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
answer_by_table    GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
answer_by_table    POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
import_suggestions GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
import_suggestions POST   422     403    403    403    403   403     403    403    403   | 422    403   422    | in
reading_suggestions GET    404     403    403    403    403   403     403    403    403   | 404    403   404    | in
accept_several     GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
accept_several     POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
receive_several    GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
receive_several    POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
rate_several       GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
rate_several       POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
hand_over_list     GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
hand_over_files    GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
suggestion_paper   GET    200     200    200    200    200   404     404    200    404   | 404    404   404    | in
suggestion_photo   GET    200     200    200    200    200   404     404    200    404   | 404    404   404    | in
suggestion         GET    200     200    200    200    200   404     404    200    404   | 404    404   404    | in
edit_suggestion    GET    404     404    404    200    404   404     404    404    404   | 404    404   404    | in
edit_suggestion    POST   404     404    404    set    404   404     404    404    404   | 404    404   404    | in
record_paper_suggestion GET 200    403    403    403    403   403     403    403    403   | 200    403   200    | in
record_paper_suggestion POST set   403    403    403    403   403     403    403    403   | 422    403   422    | in
record_revised_suggestion GET 200  404    404    404    404   404     404    404    404   | 404    404   404    | in
record_revised_suggestion POST set 404    404    404    404   404     404    404    404   | 404    404   404    | in
move_suggestion    GET    200     404    404    403    404   404     404    404    404   | 404    404   404    | in
move_suggestion    POST   set     404    404    403    404   404     404    404    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    handed_over = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    hand_over(handed_over, people.insider, make_department(people.insider))
    submitted = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    photo = Photo(case=handed_over)
    photo.image.save("a.jpg", ContentFile(b"\xff\xd8"))
    recorder = recording(people.insider, on=localdate())
    paper = submit(suggestion=make_suggestion(people.deputy), by=recorder)
    return_to_change(suggestion=paper, reason="请写明地点", by=people.insider)
    return {
        "record_revised_suggestion": {"code": paper.code},
        "suggestion_photo": {"code": handed_over.code, "number": photo.pk},
        "suggestion": {"code": handed_over.code},
        "suggestion_paper": {"code": handed_over.code, "name": "sheet"},
        "edit_suggestion": {"code": make_suggestion(people.deputy).code},
        "move_suggestion": {"code": submitted.code, "name": "accept"},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    text = {"kind": "suggestion", "title": "关于路灯的建议", "situation": "路灯坏了七盏。", "proposal": "请更换。"}
    return {
        "handling_rules": {"preset": "shanghai"},
        "change_handling_rules": {"name": "本地办法", "basis": "本地办法第三条", "reply_months": 2},
        "record_paper_suggestion": text | {"mandate": "唐小溪", "recorded_on": localdate()},
        "record_revised_suggestion": text | {"lock_version": 0, "recorded_on": localdate()},
        "accept_several": {"series": "闭会期间"},
        "write_suggestion": text,
        "edit_suggestion": text | {"lock_version": 0},
        "move_suggestion": {"series": "闭会期间", "number": 1},
    }
