"""Builds the demonstration in parts, so that the work can be stopped and resumed at the next start."""

import signal
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path
from threading import Event
from typing import Any

from django.conf import settings
from django.core.management import CommandError
from django.db.models.signals import post_save
from django.utils import timezone

from documents.portable import STOP_SIGNALS, locked
from evaluation.base.core.installation import demonstration
from evaluation.base.core.installation.demonstration import Progress, note_made_up, save_progress
from evaluation.base.roster.accounts.demo_accounts import PASSWORD, account_entry, office_entry
from evaluation.base.roster.models import Congress, User
from workflows.real_data import note_end_of_made_up_rows
from workflows.rehearsal.demonstration import FIRST_TOWN, make_part, parts
from workflows.rehearsal.play import OnProgress

UNDER_WAY = "The demonstration is being made already. Wait a minute or two.\n演示数据正在生成，请稍候一两分钟。"


def fill(out: Path, on_progress: OnProgress, *, there: Collection[str], only_first: bool) -> None:
    """Build the remaining parts, or with `only_first` stop after the first town. A stop signal raises SystemExit.

    A part that failed or was killed is not retried. Its office stays in the state that it had reached.
    """
    with _alone(), _asked_to_stop() as stopping, _noting_what_is_made():
        reached = (there and demonstration.progress()) or _from_the_beginning(there)
        by_key = {part.key: part for part in parts(date.fromisoformat(reached.today), PASSWORD)}

        def between_todos(step: str, done: int, waiting: int) -> None:
            on_progress(step, done, waiting)
            if stopping.is_set():
                save_progress(replace(reached, since=timezone.now().isoformat()))
                raise SystemExit(1)

        while reached.left:
            if stopping.is_set():
                raise SystemExit(1)
            part, rest = by_key.get(reached.left[0]), replace(reached, left=reached.left[1:], since="")
            save_progress(rest)
            if part is not None:  # None if another release saved a part that this one lacks
                since = datetime.fromisoformat(reached.since) if reached.since else None
                make_part(part, out, PASSWORD, between_todos, since)
                if only_first and part.office.code == FIRST_TOWN:
                    return
            reached = rest
        note_end_of_made_up_rows()
        demonstration.mark_as_finished()


def _from_the_beginning(there: Collection[str]) -> Progress:
    today = timezone.localdate()
    keys = [part.key for part in parts(today, PASSWORD) if part.office.code not in there]
    return Progress(today.isoformat(), keys, of=len(keys))


@contextmanager
def _alone() -> Iterator[None]:
    with (Path(settings.DATA_DIR) / "demonstration.lock").open("a") as file, ExitStack() as held:
        try:
            held.enter_context(locked(file, wait=False))
        except BlockingIOError:
            raise CommandError(UNDER_WAY) from None
        yield


@contextmanager
def _asked_to_stop() -> Iterator[Event]:
    """Turn stop signals into an event, so that the current to-do can finish.

    A meeting that is interrupted halfway cannot be resumed, because its officers' PINs are lost.
    """
    stopping = Event()
    before = {number: signal.signal(number, lambda *_facts: stopping.set()) for number in STOP_SIGNALS}
    try:
        yield stopping
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)


@contextmanager
def _noting_what_is_made() -> Iterator[None]:
    """Mark the users and offices that this process creates as fictitious. Visitors may add real ones meanwhile."""

    def note(instance: object, *, created: bool, **_facts: Any) -> None:
        if created and isinstance(instance, User):
            note_made_up(*account_entry(instance))
        if created and isinstance(instance, Congress):
            note_made_up(*office_entry(instance))

    post_save.connect(note)
    try:
        yield
    finally:
        post_save.disconnect(note)
