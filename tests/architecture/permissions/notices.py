"""Addresses of notices; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from django.core.files.base import ContentFile
from django.core.files.storage import default_storage

from evaluation.base.core import jobs
from evaluation.base.core.lists.long_exports import MAKE_LIST
from evaluation.base.core.models import Call, GroupChat, Job
from evaluation.base.core.notices import announce
from tests.people import People

# one notice to `deputy` of the first group, to be said by telephone; a mail that failed; a group robot
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_notices       GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
read_notices       POST   set     set    set    set    set   set     set    set    set   | set    set   set    | in
open_notice        POST   404     404    404    set    404   404     404    404    404   | 404    404   404    | in
list_calls         GET    200     200    200    404    404   404     404    404    200   | 200    404   200    | in
make_call          POST   set     set    404    404    404   404     404    404    set   | 404    404   404    | in
list_stuck         GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
send_again         POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
resolve_job             POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
list_group_chats   GET    200     404    404    404    404   404     404    404    200   | 200    404   200    | in
list_group_chats   POST   409     404    404    404    404   404     404    404    409   | 409    404   409    | in
list_file          GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
save_list_file     GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
try_mail           GET    404     404    404    404    404   404     404    404    200   | 404    404   404    | in
try_mail           POST   404     404    404    404    404   404     404    404    422   | 404    404   404    | in
try_group_chat     POST   409     404    404    404    404   404     404    404    409   | 404    404   404    | in
end_group_chat     POST   set     404    404    404    404   404     404    404    set   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    (notice,) = announce(
        congress_id=people.town.pk, key="hello", text="Good day", to=[people.deputy.user_id], outward=False
    )
    call = Call.objects.create(notice=notice)
    job = jobs.enqueue(kind="notice.mail", key="mail", congress_id=people.town.pk, facts={"notice": notice.pk})
    Job.objects.filter(pk=job.pk).update(state=Job.State.FAILED)
    chat = GroupChat.objects.create(congress=people.town, name="工作群", address="")  # no robot: nothing is sent
    name = default_storage.save("lists/x.xlsx", ContentFile(b"PK"))
    facts: dict[str, str | int | bool | None] = {"by": people.insider.pk, "title": "述职报告", "file": name}
    wanted = {"number": jobs.enqueue(kind=MAKE_LIST, key="list", congress_id=people.town.pk, facts=facts).pk}
    return {
        "list_file": wanted,
        "save_list_file": wanted,
        "open_notice": {"number": notice.pk},
        "make_call": {"number": call.pk},
        "send_again": {"number": job.pk},
        "resolve_job": {"number": job.pk},
        "try_group_chat": {"number": chat.pk},
        "end_group_chat": {"number": chat.pk},
    }


def posted(_people: People) -> dict[str, dict[str, Any]]:
    return {"list_group_chats": {"name": "群", "address": "https://example.org/"}}
