"""What a meeting is called."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.models import Meeting
from tests.evaluation.cycle.meeting.views import Make, SignedIn
from tests.people import People


@pytest.mark.parametrize(("scheme", "word"), [("town", "代表述职大会"), ("county", "述职评议大会")])
def test_a_meeting_is_called_what_its_scheme_calls_it(
    hall: Make, people: People, signed_in: SignedIn, scheme: str, word: str
) -> None:
    here = hall(scheme)
    form = signed_in(people.insider).get(reverse("create_meeting")).context["form"]
    assert form["title"].value() == f"{here.plan.year}年{word}"
    del here.plan.parameters["meeting_name"]  # a plan that was made before
    here.plan.save()
    form = signed_in(people.insider).get(reverse("create_meeting")).context["form"]
    assert form["title"].value() == f"{here.plan.year}年述职评议会"


def test_the_meetings_of_two_groups_get_different_titles(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall("town")
    browser, group = signed_in(people.insider), people.first_group
    proposed = browser.get(reverse("create_meeting")).context["form"]["title"].value()
    posted = {"plan": here.plan.pk, "title": proposed, "place": "礼堂", "starts_at": "2026-11-26T09:00"}
    browser.post(reverse("create_meeting"), {**posted, "group": group.pk})
    assert Meeting.objects.filter(group=group, title=f"{here.plan.year}年第一代表小组代表述职大会").exists()
    own = signed_in(people.colleague).get(reverse("create_meeting")).context["form"]
    assert own["title"].value() == f"{here.plan.year}年第一代表小组代表述职大会"
