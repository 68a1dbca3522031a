"""Excel files of long lists are made by a worker."""

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO
from unittest.mock import patch

import pytest
import time_machine
from django.core.files.storage import default_storage
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.core.lists import long_exports as long_lists
from evaluation.base.core.models import Job, Notice
from evaluation.base.roster.models import Membership
from evaluation.cycle.report.models import DutyReport
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People
from workflows.jobs.run import run_due
from workflows.jobs.runners.pruning import delete_what_is_over

pytestmark = pytest.mark.slow
ADDRESS = "/reports/?q=唐&format=xlsx"


def cells(content: bytes) -> list[tuple[object, ...]]:
    return list(load_workbook(BytesIO(content)).worksheets[0].iter_rows(values_only=True))


@pytest.mark.parametrize("away", [8, 120])  # the computer of an office may be off for months
def test_a_notice_brings_the_file_of_a_long_list(
    people: People, signed_in: Callable[[Membership], Client], monkeypatch: pytest.MonkeyPatch, away: int
) -> None:
    open_report(assessment=make_assessment(make_plan(people.town), people.deputy_mandate), by=people.insider)
    browser = signed_in(people.insider)
    at_once = cells(browser.get(ADDRESS).content)
    monkeypatch.setattr(long_lists, "AT_ONCE", 0)
    with patch.object(DutyReport, "from_db", side_effect=AssertionError("only the worker reads the rows")):
        page = browser.get(ADDRESS).headers["Location"]
    assert browser.get(ADDRESS).headers["Location"] == page  # pressed twice, made once
    assert "做好后会通知您" in browser.get(page).content.decode()

    run_due()
    job = Job.objects.get(kind=long_lists.MAKE_LIST)
    notice = Notice.objects.get(user=people.insider.user, about=job.key)
    assert (notice.link, job.of) == (page, 1)
    assert cells(b"".join(browser.get(f"{page}file/"))) == at_once
    assert signed_in(people.presidium).get(f"{page}file/").status_code == 404

    session = browser.session
    session["password_at"] -= 86400
    session.save()
    assert b"password_again" in browser.get(f"{page}file/").content, "as for a list that is made at once"

    with time_machine.travel(timezone.now() + timedelta(days=away)):
        delete_what_is_over()
    assert not Job.objects.filter(pk=job.pk).exists()
    assert not default_storage.exists(job.facts["file"])


def test_a_worker_sums_up_a_large_year(
    people: People, signed_in: Callable[[Membership], Client], monkeypatch: pytest.MonkeyPatch
) -> None:
    browser, code = signed_in(people.insider), make_plan(people.town).code
    addresses = [reverse(name, query={"format": "xlsx"}) for name in ("figures", "handling_report", "term_change")]
    addresses += [
        reverse(name, args=[code]) for name in ("export_archive_index", "export_filed_papers", "export_results")
    ]
    at_once = [browser.get(address).content for address in addresses]
    monkeypatch.setattr(long_lists, "AT_ONCE", -1)
    pages = [browser.get(address).headers["Location"] for address in addresses]
    run_due()
    assert [b"".join(browser.get(f"{page}file/")) for page in pages] == at_once
