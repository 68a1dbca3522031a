"""The record of events: sealed, readable by auditors, checked by a program that stands alone."""

import gc
import subprocess
import sys
from collections.abc import Callable
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
import time_machine
from django.db import DatabaseError, transaction
from django.test import Client
from django.utils import timezone

from evaluation.administration.log.check_log import broken
from evaluation.administration.log.labels import chinese
from evaluation.administration.log.models import LogSeal
from evaluation.administration.log.sealing import broken_seal, lines_of, seal_log
from evaluation.base.core.append_only import unprotected
from evaluation.base.core.chain import digest_of
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.transitions import Transition
from evaluation.base.roster.actions.accounts import set_user_active
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import never_by_link
from evaluation.base.roster.states import Role
from tests.factories import make_plan
from tests.people import People, join, make_user
from workflows.jobs.runners.pruning import delete_what_is_over

SignedIn = Callable[[Membership], Client]


def close_and_open(people: People, times: int) -> None:
    """Events of the town, two hours before they are sealed."""
    for number in range(times):
        set_user_active(user=people.deputy.user, active=bool(number % 2), by=people.administrator)


def sealed(people: People) -> None:
    with time_machine.travel(timezone.now() + timedelta(hours=2)):
        seal_log(people.town)


@pytest.mark.slow
def test_a_change_under_a_seal_is_found_here_and_elsewhere(people: People, signed_in: SignedIn, tmp_path: Path) -> None:
    auditor = signed_in(join(make_user("jiancha", "简察"), people.town, Role.AUDITOR))
    for _ in range(2):
        close_and_open(people, 3)
        sealed(people)

    def check() -> str:
        ZipFile(BytesIO(auditor.post("/log/save/").content)).extractall(tmp_path)
        command = [sys.executable, "check_log.py"]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False).stdout

    assert broken_seal(people.town) is None
    assert check().startswith("unchanged")
    assert "唐小溪" not in (tmp_path / "log.tsv").read_text()  # numbers, so that people can be erased
    for added in ("999\tinvented", "\n"):
        with (tmp_path / "log.tsv").open("a") as file:
            file.write(added)
        assert broken(tmp_path), "no seal covers this line"
    AuditEvent.objects.filter(congress=people.town).order_by("pk")[1].delete()
    assert broken_seal(people.town) == people.town.log_seals.first()
    assert check().startswith("changed")


@pytest.mark.parametrize("hide", ["moved", "sealed anew"])
def test_whoever_writes_to_the_database_cannot_hide_a_change(people: People, hide: str) -> None:
    close_and_open(people, 3)
    sealed(people)
    with unprotected("core_auditevent"):
        AuditEvent.objects.filter(congress=people.town).first().delete()  # type: ignore[union-attr]
    seal = people.town.log_seals.get()
    if hide == "moved":
        people.town.log_seals.update(file="log/elsewhere.zip")
    else:
        digest, events, _last = digest_of(lines_of(people.town, 0, seal.last_event), "")
        people.town.log_seals.update(digest=digest, events=events)
    assert broken_seal(people.town) == seal


def test_clocks_of_two_servers_break_no_seal(people: People) -> None:
    """The second event is older by its clock, and the hour after which events are sealed ends between them."""
    begun = timezone.now()
    for seconds in (2, 0):
        with time_machine.travel(begun + timedelta(seconds=seconds), tick=False):
            close_and_open(people, 1)
    for later in (timedelta(hours=1, seconds=1), timedelta(hours=2)):
        with time_machine.travel(begun + later, tick=False):
            seal_log(people.town)
    assert broken_seal(people.town) is None


def test_old_parts_move_into_files_that_prove_themselves(people: People, signed_in: SignedIn, tmp_path: Path) -> None:
    auditor = signed_in(join(make_user("jiancha", "简察"), people.town, Role.AUDITOR))
    for _ in range(2):
        close_and_open(people, 3)
        sealed(people)
    first, second = people.town.log_seals.all()
    LogSeal.objects.filter(pk=first.pk).update(made_at=timezone.now() - timedelta(days=800))
    delete_what_is_over()
    assert AuditEvent.objects.filter(congress=people.town).count() == second.events
    assert broken_seal(people.town) is None
    link = f"/log/older/{first.pk}/"
    assert link in auditor.get("/log/").content.decode()
    ZipFile(BytesIO(auditor.get(link).content)).extractall(tmp_path)
    assert broken(tmp_path) == ""
    assert len((tmp_path / "log.tsv").read_text().splitlines()) == first.events
    with pytest.raises(DatabaseError, match="never changed"), transaction.atomic():
        AuditEvent.objects.all().delete()  # protected again


@pytest.mark.parametrize(
    ("days", "state", "moved"), [(182, "finished", False), (216, "finished", True), (216, "running", False)]
)
def test_events_stay_six_months_and_while_their_year_runs(
    people: People, days: int, state: str, *, moved: bool
) -> None:
    make_plan(people.town)
    people.town.plans.update(state=state, published_at=timezone.now())
    close_and_open(people, 1)
    sealed(people)
    with time_machine.travel(timezone.now() + timedelta(days=days)):
        delete_what_is_over()
    assert AuditEvent.objects.filter(congress=people.town).exists() != moved


def test_a_seal_with_a_wrong_date_costs_no_events(people: People) -> None:
    for _ in range(2):
        close_and_open(people, 3)
        sealed(people)
    _first, second = people.town.log_seals.all()
    LogSeal.objects.filter(pk=second.pk).update(made_at=timezone.now() - timedelta(days=800))
    delete_what_is_over()
    assert broken_seal(people.town) is None


def test_an_auditor_reads_the_own_office_and_nothing_else(people: People, signed_in: SignedIn) -> None:
    close_and_open(people, 1)
    auditor = signed_in(join(make_user("jiancha", "简察"), people.town, Role.AUDITOR))
    assert "停用或启用账号" in auditor.get("/log/?q=停用").content.decode()
    assert "停用或启用账号" not in auditor.get("/log/?q=发布").content.decode()
    assert auditor.get("/people/").status_code == 404
    assert auditor.get("/").headers["Location"] == "/log/"
    assert signed_in(people.insider).get("/log/").status_code == 404


def test_whom_an_auditor_watches_neither_makes_nor_ends_one(people: People, signed_in: SignedIn) -> None:
    auditor = join(make_user("jiancha", "简察"), people.town, Role.AUDITOR)
    organiser = signed_in(people.insider)
    organiser.post(f"/people/{people.teller.user_id}/role/", {"role": "auditor"})
    organiser.post(f"/roles/{auditor.pk}/end/")
    assert Membership.objects.filter(role=Role.AUDITOR, ended_at=None).get() == auditor
    assert auditor in never_by_link()


@pytest.mark.slow
def test_every_action_has_its_words() -> None:
    gc.unfreeze()  # frozen objects are not listed
    names = {one.name for one in gc.get_objects() if type(one) is Transition}
    assert names
    assert not names - chinese().keys()
