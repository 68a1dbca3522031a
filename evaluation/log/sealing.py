"""Seals the audit log with a hash chain. Changing or removing a sealed event breaks the chain."""

import json
from collections.abc import Iterator
from datetime import UTC, timedelta

from django.db import transaction
from django.utils import timezone

from evaluation.core.chain import digest_of
from evaluation.core.models import AuditEvent
from evaluation.log.models import LogSeal
from evaluation.roster.models import Congress

FIELDS = ("pk", "at", "user", "role", "action", "target_type", "target_id", "facts")
COMMITTED_AFTER = timedelta(hours=1)  # longer than any action takes, so no event with a lower ID can still appear

Line = tuple[str, ...]


def lines_of(congress: Congress, after: int = 0, until: int | None = None) -> Iterator[Line]:
    """Events serialised for sealing and export: identical on every database, with IDs instead of names."""
    found = AuditEvent.objects.filter(congress=congress, pk__gt=after).order_by("pk")
    if until is None:  # up to the first that is too young, even if another server's clock made the next one older
        young = found.filter(at__gte=timezone.now() - COMMITTED_AFTER).first()
        found = found.filter(at__lt=timezone.now() - COMMITTED_AFTER, **({"pk__lt": young.pk} if young else {}))
    else:
        found = found.filter(pk__lte=until)
    for number, at, *rest, facts in found.values_list(*FIELDS).iterator():
        encoded = json.dumps(facts, ensure_ascii=False, sort_keys=True)
        yield str(number), at.astimezone(UTC).isoformat(), *map(str, rest), encoded


@transaction.atomic
def seal_log(congress: Congress) -> LogSeal | None:
    """Seal what happened since the last seal; None if that is nothing."""
    Congress.objects.select_for_update(no_key=True).get(pk=congress.pk)  # one at a time
    last = congress.log_seals.last()
    digest, events, until = digest_of(lines_of(congress, last.last_event if last else 0), last.digest if last else "")
    if not events:
        return None
    return LogSeal.objects.create(congress=congress, last_event=until, events=events, digest=digest)


def broken_seal(congress: Congress) -> LogSeal | None:
    """The first seal whose events were changed or removed; None if the log is intact."""
    before, after = "", 0
    for seal in congress.log_seals.all():
        here = not seal.file
        changed = here and digest_of(lines_of(congress, after, seal.last_event), before)[0] != seal.digest
        if changed or not seal.is_signed():
            return seal
        before, after = seal.digest, seal.last_event
    return None
