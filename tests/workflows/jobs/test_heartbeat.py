"""A long job keeps its claim, or it would run twice."""

from threading import Event
from unittest.mock import patch

from django.db import OperationalError
from pytest_django import Settings

from evaluation.base.core.models import Job
from workflows.jobs import claim
from workflows.jobs.work import heartbeat


def test_the_heartbeat_goes_on_after_a_database_error(settings: Settings) -> None:
    settings.JOB_LEASE_SECONDS = 0.03
    errors, renewed = [OperationalError()], Event()

    def renew(_job: Job) -> bool:
        if errors:
            raise errors.pop()
        renewed.set()
        return True

    with patch.object(claim, "renew", renew), heartbeat(Job()):
        assert renewed.wait(10)
