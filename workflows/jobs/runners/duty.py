"""Reminds deputies at the end of each month to enter duties that the office does not know about.

The timing follows 石鼓区, where deputies submit their records at the end of the month.
"""

from datetime import date, timedelta

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core import jobs
from evaluation.base.core.calendar import morning, working_days_from
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Activity, DutyRules
from workflows.jobs.registry import Ending, runner
from workflows.jobs.sweeper import on_sweep
from workflows.jobs.work import Work

ADD = gettext_noop(
    "Have you carried out any duties this month that the office does not know about? Add them by %(date)s."
)
BEFORE = 3  # working days before the next month
ACTIVE_WITHIN = timedelta(days=180)  # a congress with no activity for this long gets no reminders


def last_day(today: date) -> date:
    return (today.replace(day=1) + timedelta(days=31)).replace(day=1) - timedelta(days=1)


@on_sweep
def remind_at_the_end_of_the_month() -> None:
    """Enqueue the month's reminder job if today is the day for it."""
    today = timezone.localdate()
    if today == working_days_from(last_day(today) + timedelta(days=1), -BEFORE):
        jobs.enqueue(
            kind="duty.remind_deputies", key=f"duty.remind_deputies:{today}", congress_id=None, due_at=morning(today)
        )


@runner("duty.remind_deputies", bulk=True)
def remind_deputies(work: Work) -> Ending | None:
    """Remind every deputy with an account, in congresses that record activities and have reminders switched on."""
    until = last_day(timezone.localdate(work.job.due_at))
    silent = DutyRules.objects.filter(reminds=False).values("congress")
    active = Activity.objects.filter(begins_at__gte=timezone.now() - ACTIVE_WITHIN).values("congress")
    for congress in Congress.objects.filter(pk__in=active).exclude(pk__in=silent):
        deputies = Membership.objects.filter(congress=congress, role=Role.DEPUTY, ended_at=None)
        announce(
            congress_id=congress.pk,
            to=deputies.values_list("user_id", flat=True),
            key=f"duty.add:{until:%Y-%m}",
            text=ADD,
            facts={"date": until},
            link=reverse("my_duty"),
            due_on=until,
        )
    return None
