"""A deputy's home page says when and where they speak, and that opinions have arrived."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from tests.factories import make_assessment, make_plan, released

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("state", "is_named"), [("ready", True), ("cancelled", False), ("closed", False)])
def test_the_meeting_to_come_is_named_to_who_speaks_at_it(people, signed_in, state, is_named):
    about = make_assessment(make_plan(people.town), people.leader_mandate)
    at = timezone.localtime().replace(hour=14, minute=30) + timedelta(days=1)
    meeting = Meeting.objects.create(plan=about.plan, title="述职大会", place="三楼会议室", starts_at=at, state=state)
    AgendaItem.objects.create(meeting=meeting, assessment=about, order=1)
    for role in (people.colleague_as_deputy, people.colleague):
        page = signed_in(role).get("/").text
        assert ("三楼会议室" in page, "14:30" in page) == (is_named, is_named)
    assert "三楼会议室" not in signed_in(people.deputy).get("/").text


def test_only_released_opinions_are_announced(people, signed_in):
    about = make_assessment(make_plan(people.town, channels=["web"]), people.deputy_mandate)
    poster, browser = make_poster(plan=about.plan, assessment=about, by=people.insider), signed_in(people.deputy)
    first, _second = (
        post_opinion(poster=poster, assessment=about, text=text, by=system_membership(people.town)).opinion
        for text in ("路灯坏了", "电话打不通")
    )
    assert "查看会前征求的意见" not in browser.get("/").text
    released(first)
    assert f'href="{reverse("my_opinions")}">查看会前征求的意见（1条）' in browser.get("/").text
