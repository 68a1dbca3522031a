"""The browser is told to drop a draft only when a view has taken the form."""

import pytest
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import path

from config.urls import urlpatterns as real
from config.web.drafts import draft_account
from evaluation.administration.account import second_factor

pytestmark = pytest.mark.urls(__name__)


def answer(request):
    if level := request.POST.get("level"):
        messages.add_message(request, int(level), "一句话")
    return HttpResponse(status=422) if "refused" in request.POST else redirect("/account/")


urlpatterns = [*real, path("form/", answer)]
SENT = {"draft": "abc123 /sheet/?plan=1", "text": "村口的路灯坏了半年，反映以后一直没有人来修理。"}


@pytest.mark.parametrize(
    ("more", "is_confirmed"),
    [({}, True), ({"level": messages.SUCCESS}, True), ({"level": messages.ERROR}, False), ({"refused": ""}, False)],
)
def test_only_a_save_is_confirmed(people, signed_in, more, is_confirmed):
    client = signed_in(people.insider)
    assert ("saved_draft_abc123" in client.post("/form/", SENT | more).cookies) == is_confirmed
    assert ("一句话" in client.get("/account/").text) == ("level" in more)


@pytest.mark.parametrize(
    ("draft", "back"), [(SENT["draft"], "%2Fsheet%2F%3Fplan%3D1"), ("abc123 //elsewhere.example/", "%2F")]
)
def test_signing_in_leads_back_to_the_page_of_the_draft(db, client, draft, back):
    response = client.post("/form/", SENT | {"draft": draft}, headers={"Accept": "text/html"})
    assert (response["Location"], list(response.cookies)) == (f"/sign-in/?next={back}&unsaved=1", [])


def test_each_account_has_its_key_once_its_sign_in_is_complete(people, signed_in, client):
    first, second = (signed_in(who).get("/account/").wsgi_request for who in (people.insider, people.deputy))
    assert draft_account(first).key != draft_account(second).key
    first.session[second_factor.DUE] = True
    assert [draft_account(first), draft_account(client.get("/help/").wsgi_request)] == [None, None]
