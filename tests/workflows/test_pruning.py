from datetime import timedelta
from itertools import chain, repeat
from unittest.mock import patch

import pytest
import time_machine
from django.utils import timezone

from evaluation.core import jobs
from evaluation.core.models import Job, Notice
from evaluation.core.notices import announce
from evaluation.roster.models import Congress
from tests.people import People
from workflows.jobs.run import run
from workflows.pruning.runners import delete_what_is_over, prune_every_night


@pytest.mark.django_db
def test_what_was_done_and_said_six_months_ago_is_gone_and_what_waits_is_not(people: People) -> None:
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
        patch("workflows.pruning.runners.move_old_events", side_effect=chain([KeyError], repeat(None))) as moved,
        pytest.raises(KeyError),
    ):
        delete_what_is_over()
    assert moved.call_count == Congress.objects.count() > 1
