"""One click signs in to the demonstration: only by POST, at this computer, and while all in the folder is made up."""

import pytest
from django.contrib.auth import get_user
from django.test import Client
from django.urls import reverse

from evaluation.base.core.installation.demonstration import MARKER, Progress, mark_as_finished, save_progress
from evaluation.base.roster.accounts.demo_accounts import PASSWORD
from evaluation.base.roster.actions.accounts import change_password, create_user
from evaluation.base.roster.actions.congress import set_office
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.people import system_membership
from tests.demonstration import made_up_town

pytestmark = pytest.mark.django_db
CLICK = {"demo_account": "qinghe-organiser"}


@pytest.fixture
def organiser(settings, tmp_path):
    member = made_up_town(settings, tmp_path)
    assert "demo_account" in here().get(reverse("sign_in")).text
    return member


def here(**changed):
    return Client(**{"HTTP_HOST": "127.0.0.1:8000"} | changed)


def is_refused(client, click=CLICK):
    assert client.post(reverse("sign_in"), click).status_code == 403
    return not get_user(client).is_authenticated and "demo_account" not in client.get(reverse("sign_in")).text


def test_one_click_signs_in_and_the_page_says_what_is_to_be_seen(organiser):
    client = here()
    page = client.get(reverse("sign_in"), CLICK).text
    assert "一项逾期的整改措施" in page
    assert PASSWORD not in page
    assert not get_user(client).is_authenticated  # not by GET
    assert client.post(reverse("sign_in"), CLICK | {"next": "/tour/"})["Location"] == "/tour/"
    assert get_user(client) == organiser.user


@pytest.mark.usefixtures("organiser")
def test_another_site_cannot_click():
    client = here(enforce_csrf_checks=True)
    assert client.post(reverse("sign_in"), CLICK).status_code == 403
    assert not get_user(client).is_authenticated


@pytest.mark.usefixtures("organiser")
@pytest.mark.parametrize(
    "elsewhere",
    [
        {"REMOTE_ADDR": "192.0.2.7"},
        {"HTTP_HOST": "192.0.2.1:8000"},
        {"HTTP_X_FORWARDED_FOR": "192.0.2.7"},
        {"HTTP_FORWARDED": "for=192.0.2.7"},
    ],
)
def test_a_phone_or_a_proxy_is_refused(elsewhere):
    assert is_refused(here(**elsewhere))


@pytest.mark.usefixtures("organiser")
def test_a_server_behind_a_proxy_refuses(settings):
    settings.BEHIND_PROXY = True
    assert is_refused(here())


@pytest.mark.usefixtures("organiser")
def test_a_folder_that_is_no_demonstration_or_an_earlier_one_refuses(tmp_path):
    (tmp_path / MARKER).write_bytes(b"")
    assert is_refused(here())
    (tmp_path / MARKER).unlink()
    assert is_refused(here())


@pytest.mark.usefixtures("organiser")
def test_a_real_office_ends_it():
    Congress.objects.create(code="real", name="实有人大", level="town")
    assert is_refused(here())


def test_a_renamed_office_ends_it(organiser):
    set_office(congress=organiser.congress, name="实有人大", by=organiser.user.memberships.get(role="administrator"))
    assert is_refused(here())


def test_a_real_account_ends_it_whatever_its_name(organiser):
    create_user(
        congress=organiser.congress, username="qinghe-0099", name="实有", by=system_membership(organiser.congress)
    )
    assert is_refused(here())


def test_a_password_of_ones_own_ends_it(organiser):
    change_password(user=organiser.user, password="Mine-alone-2031", by=organiser)
    assert is_refused(here())


@pytest.mark.usefixtures("organiser")
def test_only_an_account_that_is_offered_opens():
    assert here().post(reverse("sign_in"), {"demo_account": "nobody"}).status_code == 403


@pytest.mark.usefixtures("organiser")
def test_the_banner_shows_how_much_is_there():
    save_progress(Progress("2026-03-02", ["baishi year"], of=18))
    assert '<progress value="17" max="18">' in here().get(reverse("sign_in")).text
    mark_as_finished()
    assert "<progress" not in here().get(reverse("sign_in")).text
