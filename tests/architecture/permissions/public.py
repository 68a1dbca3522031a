"""Addresses of public pages; `tests/architecture/test_permissions.py` tells how to read this.

That each is closed until the office switches it on stands in `tests/evaluation/outcomes/public/`.
"""

from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from evaluation.outcomes.public.actions import approve_suggestion, save_profile, switch_parts, write_article
from evaluation.outcomes.public.states import Part
from evaluation.work.suggestion.actions.raisers import submit
from tests.documents.test_photographs import photograph
from tests.factories import hand_over, make_department, make_plan, make_station, make_suggestion
from tests.people import People

# everything is switched on; `deputy` has agreed to a photograph
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
public_site        GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
public_site        POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
brief_as_news      POST   404     404    404    404    404   404     404    404    404   | 404    404   404    | in
write_article      GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
write_article      POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
edit_article       GET    200     403    403    403    403   403     403    403    403   | 404    404   404    | in
edit_article       POST   set     403    403    403    403   403     403    403    403   | 404    404   404    | in
record_consents    GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
record_consents    POST   set     403    403    403    403   403     403    403    403   | set    403   set    | in
list_approvals     GET    200     403    403    403    403   403     403    403    403   | 200    403   200    | in
approve_suggestion GET    200     403    403    403    403   403     403    403    403   | 404    403   404    | in
approve_suggestion POST   set     403    403    403    403   403     403    403    403   | 404    403   404    | in
public_page_of     GET    200     403    403    200    403   403     403    403    403   | 404    404   404    | in
public_page_of     POST   set     403    403    set    403   403     403    403    403   | 404    404   404    | in
my_public_page     GET    404     404    404    200    200   404     404    404    404   | 404    200   404    | in
my_public_page     POST   404     404    404    set    set   404     404    404    404   | 404    set   404    | in
export_article     GET    200     403    403    403    403   403     403    403    403   | 404    404   404    | in
article_picture    GET    200     403    403    403    403   403     403    403    403   | 404    404   404    | in
contact_cards      GET    200     404    404    200    200   404     404    404    404   | 200    200   200    | in
card_photo         GET    200     404    404    200    404   404     404    404    404   | 404    404   404    | in
station_screen     GET    200
public_news        GET    200
news_picture       GET    200
public_home        GET    200
public_deputies    GET    200
public_deputy      GET    200
public_term        GET    200
portrait           GET    200
public_plan        GET    200
public_suggestions GET    200
public_suggestion  GET    200
public_promises    GET    200
public_results     GET    200
public_article     GET    200
must_be_public     GET    200
news_feed          GET    200
suggestions_feed   GET    200
receptions_feed    GET    200
"""
ARTICLE: dict[str, Any] = {"kind": "news", "title": "新闻", "text": "内容", "in_force": True, "is_public": True}


def arguments(people: People) -> dict[str, dict[str, Any]]:
    by, here = people.insider, {"congress": people.town.code}
    switch_parts(congress=people.town, by=by, parts=Part.values)
    suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    hand_over(suggestion, by, make_department(by))
    approve_suggestion(suggestion=suggestion, by=by)
    blank: dict[str, Any] = {"issuer": "", "index_number": "", "document_number": "", "dated_on": None, "fulfils": ""}
    picture = SimpleUploadedFile("news.jpg", photograph((300, 200)))
    article = write_article(congress=people.town, by=by, photos=[picture], **ARTICLE, **blank)
    photo = SimpleUploadedFile("me.jpg", photograph((300, 200)))
    deputy = people.deputy_mandate
    save_profile(deputy=deputy.deputy, by=people.deputy, words="", shows_post=False, photo=photo)
    names = (
        "public_home",
        "public_deputies",
        "public_plan",
        "public_suggestions",
        "public_promises",
        "public_results",
        "must_be_public",
        "news_feed",
        "suggestions_feed",
        "receptions_feed",
        "public_news",
    )
    return dict.fromkeys(names, here) | {
        "public_deputy": here | {"number": deputy.pk},
        "public_term": here | {"number": deputy.pk},
        "portrait": here | {"number": deputy.pk},
        "public_suggestion": here | {"code": suggestion.code},
        "public_article": here | {"code": article.code},
        "news_picture": here | {"code": article.code, "number": 1},
        "article_picture": {"code": article.code, "number": 1},
        "export_article": {"code": article.code},
        "card_photo": {"number": deputy.pk},
        "station_screen": {"code": make_station(by, deputy, name="大厅联络站").code},
        "approve_suggestion": {"code": suggestion.code},
        "edit_article": {"code": article.code},
        "brief_as_news": {"code": make_plan(people.town).code, "key": "upward"},  # a report is no brief
        "public_page_of": {"number": deputy.deputy_id},
    }


def posted(people: People) -> dict[str, dict[str, Any]]:
    agreed = {"words": "为柳湾村办实事"}
    return {
        "public_site": {"parts": "news"},
        "write_article": ARTICLE,
        "edit_article": ARTICLE,
        "public_page_of": agreed,
        "my_public_page": agreed,
        "approve_suggestion": {"seen": "0.0"},
    }
