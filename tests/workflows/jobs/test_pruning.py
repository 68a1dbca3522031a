from datetime import timedelta
from itertools import chain, repeat
from unittest.mock import patch

import pytest
import time_machine
from axes.models import AccessFailureLog
from django.utils import timezone

from evaluation.administration.account.sessions import SessionStore
from evaluation.base.core import jobs
from evaluation.base.core.models import Job, Notice
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Congress
from tests.people import People
from workflows.jobs.run import run, run_due
from workflows.jobs.runners.account import forget_sign_ins, seal_every_day
from workflows.jobs.runners.pruning import delete_what_is_over, prune_every_night


@pytest.mark.django_db
def test_old_jobs_and_notices_are_deleted_and_waiting_ones_are_not(people: People) -> None:
    announce(congress_id=people.town.pk, to=[people.deputy.user_id], key="old", text="Old.", outward=False)
    done, waits = (jobs.enqueue(kind="test.nothing", key=key, congress_id=None) for key in ("done", "waits"))
    Job.objects.filter(pk=done.pk).update(state=Job.State.DONE)
    with time_machine.travel(timezone.now() + timedelta(days=184), tick=False):
        announce(congress_id=people.town.pk, to=[people.deputy.user_id], key="new", text="New.", outward=False)
        prune_every_night()
    with time_machine.travel(timezone.now() + timedelta(days=186), tick=False):
        run(Job.objects.get(kind="pruning.prune").pk)

    assert [job.pk for job in Job.objects.filter(kind="test.nothing")] == [waits.pk]
    assert [notice.about for notice in Notice.objects.all()] == ["new"]


@pytest.mark.django_db
def test_a_fault_in_one_office_stops_no_other_and_is_not_hidden(people: People) -> None:
    with (
        patch("workflows.jobs.runners.pruning.move_old_events", side_effect=chain([KeyError], repeat(None))) as moved,
        pytest.raises(KeyError),
    ):
        delete_what_is_over()
    assert moved.call_count == Congress.objects.count() > 1


@pytest.mark.django_db
def test_a_log_that_cannot_be_sealed_leaves_no_other_unsealed(people: People) -> None:
    seal_every_day()
    with patch("workflows.jobs.runners.account.seal_log", side_effect=chain([KeyError], repeat(0))) as sealed:
        run_due()
    assert sealed.call_count == Congress.objects.count() > 1
    assert Job.objects.get().state == Job.State.WAITING


@pytest.mark.django_db
def test_sessions_and_failed_sign_ins_are_deleted_after_their_time() -> None:
    SessionStore().create()
    AccessFailureLog.objects.create(username="heqing")
    left = []
    for days in (0, 182, 184):
        with time_machine.travel(timezone.now() + timedelta(days)):
            forget_sign_ins()
        left.append((SessionStore.get_model_class().objects.count(), AccessFailureLog.objects.count()))
    assert left == [(1, 1), (0, 1), (0, 0)]
