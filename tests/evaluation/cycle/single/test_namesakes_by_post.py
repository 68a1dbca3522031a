"""Two of one name on one list are told apart by their posts, once the clerk has said that they are two."""

import pytest
from django.urls import reverse

from tests.evaluation.cycle.single.typed import NAMES, answers, hold, revise

pytestmark = pytest.mark.django_db
OTHERS = "简票\n王兰\n祝溪\n何清\n温知远\n江晚舟"


@pytest.mark.slow
def test_voters_of_one_name_are_marked_with_their_posts(clerk):
    voters = f"王伟 委员\n王伟：县医院 院长\n{OTHERS}"
    form = clerk.post(reverse("hold_meeting"), answers(voters=voters)).context["form"]
    assert list(form.errors) == ["confirmed"]
    assert "王伟（委员）、王伟（县医院院长）" in form.fields["confirmed"].choices[0][1]
    meeting = hold(clerk, voters=voters)
    shown = clerk.get(reverse("revise_meeting", args=[meeting.code])).context["form"].initial["voters"]
    for each in (meeting, revise(clerk, meeting, voters=shown)):
        names = [person.name for person in each.attendees.filter(votes=True)]
        assert names[:2] == [
            "王伟（委员）",
            "王伟（县医院院长）",
        ]


@pytest.mark.slow
def test_so_are_those_who_report(clerk):
    meeting = hold(clerk, reporting=f"王伟：村主任\n王伟：教师\n{NAMES[0]}")
    assert [about.name for about in meeting.plan.assessments.all()][:2] == ["王伟（村主任）", "王伟（教师）"]


@pytest.mark.parametrize("twice", ["王伟 委员\n王伟 委员", "王伟 委员\n王伟"])
def test_without_a_post_of_their_own_they_are_refused(clerk, twice):
    form = clerk.post(reverse("hold_meeting"), answers(voters=f"{twice}\n{OTHERS}")).context["form"]
    assert list(form.errors) == ["voters"]
