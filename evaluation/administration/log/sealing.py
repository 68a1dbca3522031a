"""Seals the audit log with a hash chain. Changing or removing a sealed event breaks the chain."""

import json
from collections.abc import Iterator
from datetime import UTC, timedelta
from functools import partial

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from evaluation.administration.log.models import LogSeal
from evaluation.base.core.chain import Chain
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Congress

FIELDS = ("pk", "at", "user", "role", "action", "target_type", "target_id", "facts")
COMMITTED_AFTER = timedelta(hours=1)  # longer than any action takes, so no event with a lower ID can still appear

Line = tuple[str, ...]


def lines_of(congress: Congress, after: int = 0, until: int | None = None) -> Iterator[Line]:
    """Events serialised for sealing and export: identical on every database, with IDs instead of names."""
    found = AuditEvent.objects.filter(congress=congress, pk__gt=after).order_by("pk")
    if until is None:  # up to the first that is too young, even if another server's clock made the next one older
        now = timezone.now()
        # an event far in the future is not young: it was written before the clock was set back
        is_young = Q(at__range=(now - COMMITTED_AFTER, now + COMMITTED_AFTER))
        young = found.filter(is_young).first()
        found = found.filter(~is_young, **({"pk__lt": young.pk} if young else {}))
    else:
        found = found.filter(pk__lte=until)
    for number, at, *rest, facts in found.values_list(*FIELDS).iterator():
        encoded = json.dumps(facts, ensure_ascii=False, sort_keys=True)
        yield str(number), at.astimezone(UTC).isoformat(), *map(str, rest), encoded


def _chain(congress: Congress) -> Chain[LogSeal]:
    return Chain(congress.log_seals, partial(lines_of, congress), last_id_field="last_event", count_field="events")


@transaction.atomic
def seal_log(congress: Congress) -> LogSeal | None:
    """Seal what happened since the last seal; None if that is nothing."""
    Congress.objects.select_for_update(no_key=True).get(pk=congress.pk)  # one at a time
    return _chain(congress).extend()


def broken_seal(congress: Congress) -> LogSeal | None:
    """The first seal whose events were changed or removed; None if the log is intact."""
    return _chain(congress).first_broken(is_genuine=LogSeal.is_signed, is_moved=lambda seal: bool(seal.file))
