"""The disk is full: people read it in a sentence, and work goes on by itself once there is room."""

import os
import subprocess
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import date, timedelta
from pathlib import Path

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.cases.models import Step
from evaluation.base.core.lists import long_exports as long_lists
from evaluation.base.core.models import Job
from evaluation.base.roster.models import Membership
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from tests.factories import make_assessment, make_plan
from tests.people import People
from workflows.jobs.run import run_due

pytestmark = [pytest.mark.faults, pytest.mark.django_db]


@pytest.fixture
def disk(tmp_path: Path, settings: object) -> Iterator[Path]:
    """A small one of their own for uploaded files and papers; `filler` takes all of it."""
    if os.geteuid() != 0:
        pytest.skip("only root mounts a disk")
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=200k", "none", str(tmp_path)], check=True)
    settings.MEDIA_ROOT = tmp_path  # type: ignore[attr-defined]
    with suppress(OSError), (tmp_path / "filler").open("wb", buffering=0) as filler:
        while filler.write(bytes(4096)):
            pass
    yield tmp_path
    subprocess.run(["umount", str(tmp_path)], check=True)


def test_what_finds_no_room_says_so_and_loses_nothing(
    disk: Path, people: People, signed_in: Callable[[Membership], Client], monkeypatch: pytest.MonkeyPatch
) -> None:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    item = add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    planned = {"measure": "每月走访", "responsible": "唐小溪", "due_on": date(2099, 1, 1), "lock_version": 0}
    item = plan_item(item=item, by=people.deputy, **planned)  # type: ignore[arg-type]
    photo = SimpleUploadedFile("签到.pdf", b"%PDF-1.4" + bytes(9000))
    typed = {"progress-text": "进站一次", "progress-evidence": photo}
    answer = signed_in(people.deputy).post(reverse("report_progress", args=[item.code]), typed)
    assert answer.status_code == 507
    assert "服务器磁盘已满" in answer.content.decode()
    assert not Step.objects.filter(words="进站一次").exists()

    monkeypatch.setattr(long_lists, "AT_ONCE", 0)
    signed_in(people.insider).get("/rectification/", {"format": "xlsx"})
    run_due()
    job = Job.objects.get(kind=long_lists.MAKE_LIST)
    assert (job.state, "disk" in job.error) == (Job.State.WAITING, True)
    (disk / "filler").unlink()
    with time_machine.travel(timezone.now() + timedelta(minutes=1)):
        run_due()
    job.refresh_from_db()
    assert job.state == Job.State.DONE
