"""A single meeting asks for nothing but itself, and each later step is one button."""

from django.utils import timezone

from evaluation.plan.actions import choose_deputies, create_meeting_plan, publish_plan
from evaluation.plan.models import Plan
from evaluation.report.models import DutyReport
from tests.people import People
from tests.workflows import play

TITLE = "石桥村述职评议会"


def set_up(people: People, **rules: object) -> Plan:
    rules |= {"reporting_level": ["town", "district"]}
    plan = create_meeting_plan(
        congress=people.town, title=TITLE, day=timezone.localdate(), rules=rules, by=people.insider
    )
    choose_deputies(plan=plan, mandates=[people.deputy_mandate, people.other_mandate], by=people.insider)
    return publish_plan(plan=plan, by=people.insider)


def test_it_asks_only_for_the_meeting(people: People) -> None:
    plan = set_up(people)
    assert play.waiting(plan) == ["singlemeeting.prepare"]
    assert not DutyReport.objects.exists()
    meeting = play.ready_meeting(plan)
    assert play.waiting(plan) == ["singlemeeting.count"]
    play.counted(meeting)
    assert play.waiting(plan) == []
