"""The browser is told to drop a draft only when a view has taken the form, and no draft is saved twice."""

from datetime import timedelta

import pytest
from django import forms
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.utils import timezone

from config.urls import urlpatterns as real
from config.web.drafts import LIFE, draft_account
from documents.forms.answering import answer_form
from evaluation.administration.account import second_factor
from evaluation.base.core.models import SavedForm

pytestmark = pytest.mark.urls(__name__)


def answer(request):
    if level := request.POST.get("level"):
        messages.add_message(request, int(level), "一句话")
    if "preview" in request.POST:
        return answer_form(request, dict, forms.Form(request.POST), template="", then=HttpResponse("预览"))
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


def test_a_draft_that_is_sent_twice_reaches_its_view_once(people, signed_in):
    client = signed_in(people.insider)
    answers = [client.post("/form/", SENT) for _sending in range(2)]
    assert [answer["Location"] for answer in answers] == ["/account/", "/sheet/?plan=1"]
    assert "saved_draft_abc123" in answers[1].cookies
    assert signed_in(people.deputy).post("/form/", SENT)["Location"] == "/account/"


@pytest.mark.parametrize("first", [{"level": messages.ERROR}, {"refused": ""}, {"preview": ""}])
def test_a_draft_that_was_refused_or_only_previewed_can_still_be_saved(people, signed_in, first):
    client = signed_in(people.insider)
    client.post("/form/", SENT | first)
    assert client.post("/form/", SENT)["Location"] == "/account/"


def test_the_next_page_brings_the_receipt_whose_answer_was_lost(people, signed_in):
    signed_in(people.insider).post("/form/", SENT)
    client = signed_in(people.insider)
    client.cookies.load({"sent_draft_abc123": "yes", "sent_draft_never": "yes"})
    assert [name for name in client.get("/account/").cookies if "draft" in name] == ["saved_draft_abc123"]


def test_a_save_is_forgotten_when_its_draft_has_ended(people, signed_in):
    SavedForm.objects.create(key="old", at=timezone.now() - LIFE - timedelta(minutes=1))
    SavedForm.objects.create(key="recent", at=timezone.now() - LIFE + timedelta(minutes=1))
    signed_in(people.insider).post("/form/", SENT)
    assert list(SavedForm.objects.filter(key__in=["old", "recent"])) == [SavedForm(key="recent")]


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
