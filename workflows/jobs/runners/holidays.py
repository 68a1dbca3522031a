"""The job that runs after holidays are edited: it updates deadlines and warns of reception days on holidays."""

from collections import defaultdict
from datetime import date

from django.apps import apps
from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_noop

from evaluation.administration.holiday import entered
from evaluation.administration.holiday.actions import FOLLOW
from evaluation.administration.holiday.queries import receptions_on_holidays
from evaluation.base.core import todos
from evaluation.base.core.calendar import FIRST_ENTERED_YEAR
from evaluation.base.core.models import Todo
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Activity
from workflows.jobs.making_way import make_way
from workflows.jobs.registry import Style, runner
from workflows.jobs.work import Work

BATCH = 200  # subjects per transaction
ON_HOLIDAYS = gettext_noop("Reception days that fall on a holiday: %(count)s. Move or cancel them.")


@runner(FOLLOW, style=Style.LONG, bulk=True)
def follow_holidays(work: Work) -> None:
    """Recompute the deadlines and notify the offices. Repeating this job is harmless."""
    entered.reload()
    _refresh_todos()
    _report_receptions(work.job.pk)


def _refresh_todos() -> None:
    since = date(FIRST_ENTERED_YEAR - 1, 12, 1)
    dated = Todo.objects.filter(Q(due_on__gte=since) | Q(expires_on__gte=since)).order_by("subject_id")
    subjects = defaultdict(list)
    for label, pk in dated.values_list("subject_type", "subject_id").distinct():
        subjects[label].append(pk)
    for label, ids in subjects.items():
        for start in range(0, len(ids), BATCH):
            with transaction.atomic():
                todos.refresh(apps.get_model(label), ids[start : start + BATCH])
            make_way()


@transaction.atomic
def _report_receptions(job_id: int) -> None:
    stations_by_congress = defaultdict(list)
    for activity in receptions_on_holidays(Activity.objects.all()):
        stations_by_congress[activity.congress_id].append(activity.reception.station)
    for congress_id, stations in stations_by_congress.items():
        keepers = Q(pk__in={station.keeper_id for station in stations if station.keeper_id})
        readers = Membership.objects.filter(Q(role=Role.ORGANISER) | keepers, congress=congress_id, ended_at=None)
        announce(
            congress_id=congress_id,
            to=readers.values_list("user", flat=True),
            key=f"holidays:{job_id}:{congress_id}",
            text=ON_HOLIDAYS,
            facts={"count": len(stations)},
            link=reverse("holidays"),
        )
