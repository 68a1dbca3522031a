from collections.abc import Callable
from pathlib import Path

import pytest
from django.contrib.auth.decorators import login_not_required
from django.db import DataError, OperationalError, connection, transaction
from django.http import HttpRequest, HttpResponse
from django.test import Client, RequestFactory
from django.urls import path, reverse
from django.utils import timezone
from pytest_django import Settings

from config.urls import urlpatterns as real
from config.web.middleware import Refusals
from config.web.views import server_error
from documents.errors import Refusal
from evaluation.base.core.errors import NotAllowed
from evaluation.base.roster.middleware import A_MINUTE, SEEN
from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.errors import BeingEvaluated
from evaluation.cycle.report.errors import EditedElsewhere, OverLimit
from tests.people import People, join

SignedIn = Callable[[Membership], Client]

TYPED = "这是一段不应当丢失的长文字，写了很久。请保留。再多几个字。"


class TooLong(Refusal):
    code = "sample.over_limit"
    status = 422
    what = "报告没有提交。"
    why = "超过了规定字数。"
    now = "请压缩后再提交。"


@login_not_required
def refuse(request: HttpRequest) -> HttpResponse:
    raise TooLong


@login_not_required
def overflow(request: HttpRequest) -> HttpResponse:
    raise DataError


@login_not_required
@transaction.atomic
def twice(request: HttpRequest) -> HttpResponse:
    User.objects.bulk_create([User(username="same"), User(username="same")])
    return HttpResponse()


urlpatterns = [*real, path("twice/", twice), path("refuse/", refuse), path("overflow/", overflow)]


@pytest.mark.urls(__name__)
@pytest.mark.django_db
def test_a_refusal_becomes_a_page_that_keeps_what_was_typed(client: Client) -> None:
    answer = client.post("/refuse/", {"text": TYPED, "password": "a password of many signs", "short": "短"})
    page = answer.content.decode()
    assert answer.status_code == 422
    for words in ("报告没有提交。", "超过了规定字数。", "请压缩后再提交。", TYPED):
        assert words in page
    assert "a password of many signs" not in page


@pytest.mark.urls(__name__)
@pytest.mark.django_db
def test_only_a_whole_word_in_its_name_makes_a_field_secret(client: Client) -> None:
    secrets = dict.fromkeys(("pin1", "s0-pin", "password_again", "csrfmiddlewaretoken"), "a secret of many signs")
    page = client.post("/refuse/", {"opinion": TYPED, **secrets}).text
    assert TYPED in page
    assert "a secret of many signs" not in page


@pytest.mark.urls(__name__)
@pytest.mark.django_db
def test_what_the_database_cannot_hold_is_refused_and_no_fault_of_the_server(client: Client) -> None:
    """As PostgreSQL answers a text that is too long, or a search with a zero byte."""
    answer = client.post("/overflow/", {"text": TYPED})
    assert answer.status_code == 422
    assert "过长" in answer.content.decode()
    assert TYPED in answer.content.decode()


@pytest.mark.urls(__name__)
@pytest.mark.django_db
def test_the_second_of_two_who_save_one_name_at_once_reads_why(client: Client) -> None:
    answer = client.post("/twice/", {"text": TYPED})
    assert answer.status_code == 409
    assert TYPED in answer.text


@pytest.mark.slow
@pytest.mark.parametrize("typed", ["\x00", "a" * 50_001])
def test_an_odd_search_is_no_fault_of_the_server(people: People, signed_in: SignedIn, typed: str) -> None:
    for address in ("/find/", "/deputies/", "/voters/", "/reports/", "/rectification/", "/cards/"):
        assert signed_in(people.insider).get(address, {"q": typed}).status_code < 500


def test_a_number_that_no_column_holds_is_refused(people: People, signed_in: SignedIn) -> None:
    path = f"/calls/{10**30}/made/"
    assert signed_in(people.insider).post(path).status_code in {404, 422}


@pytest.mark.urls(__name__)
@pytest.mark.django_db
def test_htmx_gets_a_notice_alone(client: Client) -> None:
    answer = client.post("/refuse/", {}, headers={"HX-Request": "true"})
    assert answer.status_code == 422
    assert answer["HX-Retarget"] == "#notices"
    assert "<html" not in answer.content.decode()


@pytest.mark.parametrize("collected", [True, False])
def test_a_fault_has_its_page_even_where_no_static_files_were_collected(
    rf: RequestFactory, settings: Settings, tmp_path: Path, *, collected: bool
) -> None:
    if not collected:
        manifest = {"BACKEND": "whitenoise.storage.CompressedManifestStaticFilesStorage"}
        settings.STORAGES = {**settings.STORAGES, "staticfiles": manifest}
        settings.STATIC_ROOT = tmp_path
    answer = server_error(rf.get("/"))
    page = answer.content.decode()
    assert answer.status_code == 500
    assert "系统出错了" in page
    assert ("stylesheet" in page) is collected
    assert "<style" not in page
    assert " style=" not in page


@pytest.mark.django_db
def test_while_the_database_is_away_people_are_asked_to_wait(client: Client) -> None:
    def away(*_facts: object) -> None:
        raise OperationalError

    client.raise_request_exception = False
    with connection.execute_wrapper(away):
        answer = client.get("/sign-in/")
    assert (answer.status_code, answer["Retry-After"]) == (503, "10")
    assert "系统出错了" in answer.content.decode()


@pytest.mark.parametrize(
    ("refusal", "status"),
    [(NotAllowed, 403), (BeingEvaluated, 403), (OverLimit, 422), (EditedElsewhere, 409)],
)
def test_each_refusal_carries_its_status(refusal: type[Refusal], status: int) -> None:
    assert refusal.status == status


def test_other_faults_are_left_alone(rf: RequestFactory) -> None:
    assert Refusals(lambda _request: HttpResponse()).process_exception(rf.get("/"), ValueError()) is None


@pytest.mark.django_db
def test_the_address_of_a_button_says_so(people: People, signed_in: SignedIn) -> None:
    """Opened from the history or after signing in anew; a bare 405 left a white page."""
    answer = signed_in(people.insider).get("/cards/deputies/", headers={"referer": "http://testserver/cards/"})
    assert (answer.status_code, answer.headers["Allow"]) == (405, "POST")
    page = answer.content.decode()
    assert "这个地址只能通过页面上的按钮使用" in page
    assert 'href="http://testserver/cards/"' in page


def test_a_full_disk_leaves_pages_readable_and_is_named_when_a_choice_cannot_be_kept(people, signed_in, monkeypatch):
    def full(*_facts, **_more):
        raise OperationalError("database or disk is full")

    other = join(people.insider.user, people.town, Role.PRESIDIUM)
    clerk = signed_in(people.insider)
    session = clerk.session
    session[SEEN] = int(timezone.now().timestamp()) - 2 * A_MINUTE
    session.save()
    monkeypatch.setattr("evaluation.administration.account.models.Session.save", full)
    assert clerk.get("/").status_code == 200
    clerk.raise_request_exception = False
    assert "磁盘已满" in clerk.post(reverse("switch_membership"), {"membership": other.pk}).text


def test_a_page_of_another_of_ones_roles_offers_that_role_and_keeps_what_was_typed(people, signed_in):
    assert 'name="membership"' not in signed_in(people.insider).get("/no-such-page/").text
    clerk = signed_in(join(people.insider.user, people.town, Role.COLLECTOR))
    page = clerk.post(reverse("hold_meeting"), {"reporting": TYPED}, headers={"Referer": reverse("hold_meeting")})
    assert (page.status_code, TYPED in page.text) == (404, True)
    assert f'name="membership" value="{people.insider.pk}"' in page.text
    assert f'name="next" value="{reverse("hold_meeting")}"' in page.text
