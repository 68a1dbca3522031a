"""A plan is approved by the body that its rules name before it is published."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from documents.papers import render
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.plan.errors import NotApproved, NotDecidedYet
from evaluation.cycle.plan.models import Approval, Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan, issuing_notice
from evaluation.cycle.plan.queries import draft_fingerprint
from tests.factories import publish
from tests.golden.reading_back import lines_of
from tests.people import People

SignedIn = Callable[[Membership], Client]
BODY, MEETING = "青禾镇人大主席团", "青禾镇人大主席团第5次会议"


@pytest.mark.slow
def test_a_plan_is_not_published_before_its_approval(draft: Plan, people: People) -> None:
    with pytest.raises(NotApproved):
        publish_plan(plan=draft, by=people.insider)
    assert publish(plan=draft, by=people.insider).published_at


def test_a_draft_that_changed_needs_another_approval(draft: Plan, people: People) -> None:
    record_approval(plan=draft, body=BODY, decided_on=timezone.localdate(), by=people.insider)
    draft = edit_plan(plan=draft, lock_version=0, title="述职评议方案", by=people.insider)
    with pytest.raises(NotApproved):
        publish_plan(plan=draft, by=people.insider)


def test_an_office_that_needs_no_approval_says_so(draft: Plan, people: People) -> None:
    nobody = {"approved_by": {"value": "nobody", "basis": "镇人大议事规则"}}
    draft = edit_plan(plan=draft, lock_version=0, parameters=nobody, by=people.insider)
    assert publish_plan(plan=draft, by=people.insider).parameters["approved_by"]["basis"] == "镇人大议事规则"


def test_an_approval_of_tomorrow_is_refused(draft: Plan, people: People) -> None:
    with pytest.raises(NotDecidedYet):
        record_approval(plan=draft, body=BODY, decided_on=timezone.localdate() + timedelta(1), by=people.insider)
    for day in (timezone.localdate() - timedelta(1), timezone.localdate()):
        assert record_approval(plan=draft, body=BODY, decided_on=day, by=people.insider).decided_on == day


@pytest.mark.slow
def test_the_papers_say_how_the_plan_stands(draft: Plan, people: People) -> None:
    assert "（送审稿）" in lines_of(render(implementation_plan(draft)))
    plan = publish(plan=draft, by=people.insider)
    today = timezone.localdate()
    status = f"（{today.year}年{today.month}月{today.day}日{MEETING}通过）"
    notice = lines_of(render(issuing_notice(plan)))
    assert status in notice
    assert any(f"已经{MEETING}审议通过，现印发给你们" in line for line in notice)


@pytest.mark.slow
def test_a_clerk_takes_the_draft_to_the_meeting_and_records_what_it_decided(
    draft: Plan, people: People, signed_in: SignedIn
) -> None:
    clerk, address = signed_in(people.insider), f"/plans/{draft.code}/publish/"
    page = clerk.get(address).content.decode()
    assert f"/papers/{draft.code}/plan/" in page, "the draft as a Word file"
    assert clerk.get(f"/papers/{draft.code}/plan/").status_code == 200
    met = {"body": BODY, "number": "5", "decided_on": timezone.localdate().isoformat()}
    typed = {"seen": draft_fingerprint(draft), **met}
    assert MEETING in clerk.post(f"/plans/{draft.code}/approval/", typed, follow=True).content.decode()
    form = {"seen": draft_fingerprint(draft), "reason": "外出"}
    clerk.post(address, form)
    assert Plan.objects.get().published_at
    assert MEETING in clerk.get(f"/plans/{draft.code}/").content.decode()


@pytest.mark.parametrize(
    ("body", "number", "meeting"),
    [
        ("云岚县人大常委会主任会议", 12, "云岚县人大常委会第12次主任会议"),
        ("云岚县第十八届人大常委会会议", 30, "云岚县第十八届人大常委会第30次会议"),
        ("石桥镇人大主席团", 5, "石桥镇人大主席团第5次会议"),
        ("石桥镇人大主席团", None, "石桥镇人大主席团"),
    ],
)
def test_a_meeting_is_named_with_its_number(body: str, number: int | None, meeting: str) -> None:
    assert Approval(body=body, number=number).meeting == meeting
