"""Old parts of the record leave the database for files of the archive that prove themselves."""

from datetime import date
from itertools import takewhile

from django.core.files.base import ContentFile
from django.utils.timezone import localdate

from evaluation.core.append_only import unprotected
from evaluation.core.models import AuditEvent
from evaluation.log.packing import pack
from evaluation.log.sealing import broken_seal
from evaluation.roster.models import Congress


def move_old_events(congress: Congress, before: date) -> None:
    """Move what was sealed before a day into one file. A record that was changed stays, to be looked into."""
    # without a gap, whatever a wrong clock has dated: all events up to the last of these seals are deleted
    seals = list(takewhile(lambda seal: localdate(seal.made_at) < before, congress.log_seals.filter(file="")))
    if not seals or broken_seal(congress):
        return
    seals[-1].file.save(f"{congress.code}-{before.year - 1}.zip", ContentFile(pack(congress, seals)), save=False)
    with unprotected("core_auditevent"):
        AuditEvent.objects.filter(congress=congress, pk__lte=seals[-1].last_event).delete()
        for seal in seals:
            seal.file = seals[-1].file.name
            seal.save()
