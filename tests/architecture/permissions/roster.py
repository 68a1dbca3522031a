"""Addresses of the roster and of the shell; `tests/architecture/test_permissions.py` tells how to read this."""

from datetime import timedelta
from typing import Any

from django.utils import timezone

from evaluation.base.core.lists.columns import Offer
from evaluation.base.roster.actions.accounts import make_personal_link
from evaluation.base.roster.actions.other_terms import record_other_term
from evaluation.base.roster.models import TableImport
from tests.people import PASSWORD, People

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
components         GET    200
guides             GET    200
find               GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
stay_signed_in     GET    204     204    204    204    204   204     204    204    204   | 204    204   204    | in
guide              GET    200
security_txt       GET    404
set_language       POST   set
set_text_size      POST   set
set_up             GET    in
set_up             POST    in
sign_in            GET    set     set    set    set    set   set     set    set    set   | set    set   set    | 200
sign_in            POST   set     set    set    set    set   set     set    set    set   | set    set   set    | 200
sign_out           POST   in
enter              GET    200
enter              POST   422
change_password    GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
change_password    POST   422     422    422    422    422   422     422    422    422   | 422    422   422    | in
switch_membership  POST   404     404    404    404    404   404     404    404    404   | 404    404   404    | in
open_to_phones     GET    200     200    200    404    404   404     404    404    200   | 200    404   200    | in
open_to_phones     POST   422     422    422    404    404   404     404    404    422   | 422    404   422    | in
set_hall_certificate POST set     404    404    404    404   404     404    404    set   | set    404   set    | in
allow_in_firewall  POST   404     404    404    404    404   404     404    404    404   | 404    404   404    | in
no_role            GET    403     403    403    403    403   403     403    403    403   | 403    403   403    | in
no_role            POST   403     403    403    403    403   403     403    403    403   | 403    403   403    | in
deputies           GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
deputy             GET    200     200    404    200    404   200     404    200    200   | 404    404   404    | in
edit_deputy        GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
edit_deputy        POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
add_deputy         GET    200     404    404    404    404   404     404    404    200   | 200    404   set    | in
add_deputy         POST   422     404    404    404    404   404     404    404    422   | 422    404   422    | in
grant_leave        GET    200     200    404    404    404   404     404    404    200   | 404    404   404    | in
grant_leave        POST   set     set    404    404    404   404     404    404    set   | 404    404   404    | in
move_mandate       GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
move_mandate       POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
resume_mandate     POST   409     404    404    404    404   404     404    404    409   | 404    404   404    | in
end_mandate        GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
end_mandate        POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
composition        GET    200     404    404    404    404   404     404    200    200   | 200    404   200    | in
voter_reps         GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
choose_voters      GET    200     200    404    404    404   404     404    404    200   | 404    404   404    | in
choose_voters      POST   set     set    404    404    404   404     404    404    set   | 404    404   404    | in
standing_members   GET    200     404    404    404    404   404     404    200    200   | 200    404   200    | in
same_person        GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
resolve_same_person POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
import_roster      GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
import_roster      POST   422     404    404    404    404   404     404    404    422   | 422    404   422    | in
edit_listed_person GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
edit_listed_person POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
set_listed_person  POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
save_list_columns  POST   set     404    404    404    404   404     404    404    404   | set    404   set    | in
table_import       GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
table_import       POST   200     404    404    404    404   404     404    404    404   | 404    404   404    | in
replace_table_import GET  set     404    404    404    404   404     404    404    404   | 404    404   404    | in
replace_table_import POST set     404    404    404    404   404     404    404    404   | 404    404   404    | in
undo_table_import  POST   409     404    404    404    404   404     404    404    404   | 404    404   404    | in
settings           GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
choose_areas       GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
choose_areas       POST   set     404    404    404    404   404     404    404    set   | set    404   set    | in
set_office         GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
set_office         POST   422     404    404    404    404   404     404    404    422   | 422    404   422    | in
users              GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
create_user        GET    404     404    404    404    404   404     404    404    200   | 404    404   404    | in
create_user        POST   404     404    404    404    404   404     404    404    422   | 404    404   404    | in
user               GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
grant_role         GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
grant_role         POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
reset_password     POST   404     404    404    404    404   404     404    404    200   | 404    404   404    | in
set_user_active    POST   404     404    404    404    404   404     404    404    set   | 404    404   404    | in
erase_user         POST   404     404    404    404    404   404     404    404    409   | 404    404   404    | in
end_role           POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
terms              GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
open_term          GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
open_term          POST   409     404    404    404    404   404     404    404    409   | 409    404   set    | in
correct_term       GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
correct_term       POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
close_term         GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
close_term         POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
reopen_term        GET    409     404    404    404    404   404     404    404    409   | 404    404   404    | in
reopen_term        POST   409     404    404    404    404   404     404    404    409   | 404    404   404    | in
take_back_term     GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
take_back_term     POST   409     404    404    404    404   404     404    404    409   | 404    404   404    | in
record_other_term  GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
record_other_term  POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
change_other_term  GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
change_other_term  POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
congresses         GET    404     404    404    404    404   404     404    404    200   | 404    404   404    | in
create_congress    GET    404     404    404    404    404   404     404    404    200   | 404    404   404    | in
create_congress    POST   404     404    404    404    404   404     404    404    422   | 404    404   404    | in
personal_links     GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
departments        GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
departments        POST   422     404    404    404    404   404     404    404    422   | 422    404   422    | in
rename_department  GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
rename_department  POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
rename_group       GET    200     404    404    404    404   404     404    404    200   | 404    404   404    | in
rename_group       POST   422     404    404    404    404   404     404    404    422   | 404    404   404    | in
make_personal_links GET   200     404    404    404    404   404     404    404    200   | 200    404   200    | in
make_personal_links POST  422     404    404    404    404   404     404    404    422   | 422    404   422    | in
revoke_personal_link POST set     404    404    404    404   404     404    404    set   | 404    404   404    | in
enrol_deputies     POST   set     404    404    404    404   404     404    404    set   | set    404   set    | in
enrol_voters       POST   set     set    set    404    404   404     404    404    set   | set    404   set    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    record_other_term(congress=people.town, level="district", place="云岚区", number=11, by=people.insider)
    card, _secret = make_personal_link(
        user=people.deputy.user, congress=people.town, expires_at=timezone.now() + timedelta(days=9), by=people.insider
    )
    person = {"number": people.deputy.user_id}
    deputy = {"number": people.deputy_mandate.deputy_id}
    mandate = {"number": people.deputy_mandate.pk}
    saved = TableImport.objects.create(
        congress=people.town, by=people.insider, kind="earlier-results", saved_at=timezone.now()
    )
    return {
        "guide": {"name": "hold-the-meeting"},
        "deputy": deputy,
        "edit_deputy": deputy,
        "grant_leave": mandate,
        "end_mandate": mandate,
        "move_mandate": mandate,
        "resume_mandate": mandate,
        "edit_listed_person": {"listed": "voters", "number": people.voter_rep.pk},
        "set_listed_person": {"listed": "voters", "number": people.voter_rep.pk},
        "table_import": {"number": saved.pk},
        "replace_table_import": {"number": saved.pk},
        "undo_table_import": {"number": saved.pk},
        "choose_voters": {"number": people.first_group.pk},
        "rename_group": {"number": people.first_group.pk},
        "rename_department": {"number": people.town.departments.create(name="水利站").pk},
        "resolve_same_person": {
            "listed": "voters",
            "person": people.voter_rep.pk,
            "deputy": people.deputy_mandate.deputy_id,
        },
        "user": person,
        "grant_role": person,
        "reset_password": person,
        "set_user_active": person,
        "erase_user": person,
        "end_role": {"number": people.teller.pk},
        "correct_term": {"number": people.term.number},
        "record_other_term": {"level": "district"},
        "change_other_term": {"level": "district"},
        "reopen_term": {"number": people.term.number},
        "take_back_term": {"number": people.term.number},
        "close_term": {"number": people.term.number},
        "revoke_personal_link": {"number": card.pk},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {
        "sign_in": {"username": "nobody-at-all", "password": PASSWORD},
        "save_list_columns": {
            "offer": Offer("list", "表", {"name": "姓名"}, ["name"], "/").signed(),
            "take-name": "on",
        },
        "open_term": {"number": "16", "started_on": "2026-12-02"},
        "correct_term": {"started_on": "2021-10-01"},
        "record_other_term": {"number": "11"},
        "close_term": {"ended_on": "2026-12-01"},
    }
