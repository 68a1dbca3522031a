"""Moves old audit events from the database to self-verifying archive files."""

from datetime import date
from functools import partial
from itertools import takewhile

from django.core.files.base import ContentFile
from django.utils.timezone import localdate

from evaluation.administration.log.models import LogSeal
from evaluation.administration.log.packing import pack
from evaluation.administration.log.sealing import broken_seal
from evaluation.base.core.append_only import unprotected
from evaluation.base.core.building import Write, build_then_write
from evaluation.base.core.errors import Overtaken
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Congress


def move_old_events(congress: Congress, before: date) -> None:
    """Move events sealed before this date into one file. An altered log is left in place for investigation."""
    build_then_write(partial(_pack_old_events, congress, before))


def _pack_old_events(congress: Congress, before: date) -> Write | None:
    # without a gap, whatever a wrong clock has dated: all events up to the last of these seals are deleted
    seals = list(takewhile(lambda seal: localdate(seal.made_at) < before, congress.log_seals.filter(file="")))
    if not seals or broken_seal(congress):
        return None
    return partial(_move, congress, seals, pack(congress, seals))


def _move(congress: Congress, seals: list[LogSeal], packed: bytes) -> None:
    Congress.objects.select_for_update(no_key=True).get(pk=congress.pk)  # one at a time
    if not congress.log_seals.filter(pk=seals[0].pk, file="").exists():
        raise Overtaken
    seals[-1].file.save(f"{congress.code}-{localdate(seals[-1].made_at)}.zip", ContentFile(packed), save=False)
    with unprotected("core_auditevent"):
        AuditEvent.objects.filter(congress=congress, pk__lte=seals[-1].last_event).delete()
        for seal in seals:
            seal.file = seals[-1].file.name
            seal.save()
