"""The demonstration's tour. Its whole way in a browser: tests/e2e/test_tour.py."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import poll_of
from tests.demonstration import made_up_town
from voting.actions.cast_ballot import cast_ballot
from voting.codes import new_tracker

pytestmark = pytest.mark.django_db(transaction=True)
TOUR = "/tour/"


def test_a_real_office_in_the_demonstrations_folder_has_no_tour(settings, tmp_path, people, signed_in):
    (tmp_path / "demonstration").write_text("office\tother\t别处人大\n")
    settings.DATA_DIR = tmp_path
    client = signed_in(people.insider)
    assert TOUR not in client.get("/").text
    assert client.post(TOUR, {"open": ""}).status_code == 404
    assert not Meeting.objects.exists()


@pytest.mark.slow
def test_a_button_pressed_twice_acts_once_and_the_tour_can_begin_again(settings, tmp_path, signed_in):
    client = signed_in(made_up_town(settings, tmp_path))
    assert TOUR in client.get("/").text
    for button in ("announce", "open", "open"):
        client.post(TOUR, {button: ""})
    meeting = Meeting.objects.get()
    assert poll_of(meeting).state == "open"
    for button in ("announce", "announce"):  # without a vote of one's own
        client.post(TOUR, {button: ""})
    assert poll_of(meeting).state == "announced"
    client.post(TOUR, {"open": ""})
    assert list(Meeting.objects.order_by("pk").values_list("state", flat=True)) == ["closed", "under_way"]
    page = client.post(TOUR, {"close": ""}, follow=True)
    assert page.request["PATH_INFO"] == reverse("single_meeting", args=[Meeting.objects.latest("pk").code])
    assert "会议记录" in page.text


@pytest.mark.slow
def test_another_browser_begins_again_and_a_vote_is_noticed(settings, tmp_path, signed_in):
    clerk = made_up_town(settings, tmp_path)
    signed_in(clerk).post(TOUR, {"open": ""})
    fresh = signed_in(clerk)
    assert 'name="again"' in fresh.get(TOUR).text
    for _twice in range(2):
        page = fresh.post(TOUR, {"again": ""}, follow=True)
    assert ("打开我的测评票" in page.text, 'name="again"' in page.text, Meeting.objects.count()) == (True, False, 2)
    assert fresh.get(TOUR, headers={"HX-Request": "true"}).status_code == 204
    poll, slip = poll_of(Meeting.objects.latest("pk")), page.context["ballot"].partition("#")[2]
    cast_ballot(code=poll.code, secret=slip, marks="000", trackers=[new_tracker() for _row in range(3)])
    page = fresh.get(TOUR, headers={"HX-Request": "true"}).text
    assert ("20人都已投票" in page, "打开我的测评票" in page, 'name="again"' in page) == (True, False, False)
