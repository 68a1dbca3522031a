"""Addresses of the library; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from django.core.files.base import ContentFile
from django.utils.timezone import localdate

from evaluation.work.library.actions import add_text
from tests.people import People

# a text of the town with a file
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
library            GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
good_suggestions   GET    200     200    200    200    200   200     200    200    200   | 200    200   200    | in
add_text           GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
add_text           POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
text               GET    200     200    200    200    200   200     200    200    200   | 404    404   404    | in
text_file          GET    200     200    200    200    200   200     200    200    200   | 404    404   404    | in
text_readers       GET    200     200    200    404    404   404     404    200    404   | 404    404   404    | in
record_readers GET 200 404 404    404    404   404     404    404    404   | 404    404   404    | in
record_readers POST set 404 404   404    404   404     404    404    404   | 404    404   404    | in
read_text          POST   403     403    403    set    set   403     403    403    403   | 404    404   404    | in
remove_text        POST   set     403    403    403    403   403     403    403    403   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    file = ContentFile(b"x", name="登记表.docx")
    text = add_text(congress=people.town, by=people.insider, shelf="template", title="登记表", file=file)
    names = ("text", "text_file", "text_readers", "read_text", "remove_text", "record_readers")
    return {name: {"code": text.code} for name in names}


def posted(people: People) -> dict[str, dict[str, Any]]:
    return {
        "add_text": {"shelf": "law", "text": "办法\n第一条 内容"},
        "record_readers": {"mandates": [people.deputy_mandate.pk], "recorded_on": localdate()},
    }
