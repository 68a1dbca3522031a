"""Seals as the second release computed them still hold, and the chain goes on from them."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
import time_machine

from evaluation.administration.log import sealing as log
from evaluation.administration.log.models import LogSeal
from evaluation.base.core.append_only import unprotected
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Congress, Deputy, Mandate, User
from evaluation.outcomes.points.actions import draw_up_table
from evaluation.outcomes.points.ledger import sealing as points
from evaluation.outcomes.points.models import Entry, Seal
from evaluation.outcomes.points.schemes import presets

ID = 900_001  # IDs are part of what is sealed
LOG_DIGESTS = (
    "73397fca2b390eb31021e7f3cc2cf419b4bdfd932692496c801dd336117994a0",
    "bb6e6501d8dcb73f03f6d7ae5c6f54006a679e6229a2e6e79e3e759c370ea939",
)
LOG_SIGNATURES = ("0UBqMqjG_iltt-FfrmIDLebb9iol5gtkPBI69eDzn0o", "R3w_AOcfgF-rHA0RIzuKIHpQ1QTeGuIFDVaQgSCLkFI")
POINTS_DIGESTS = (
    "33d622814a4f6a905d555d47ccd0fe8a12c4344bcccae30a367a92a6eb56717a",
    "8affe68f16e435e855a2e9a84f8da030f451fea9f1ec8d497dc99240305dc15f",
)


@pytest.fixture
def office(people):
    return Congress.objects.create(pk=ID, code="sealed", name="封存镇人大", level=people.town.level)


def test_a_stored_seal_of_the_log_holds(office):
    user = User.objects.create(pk=ID, username="sealed")
    with time_machine.travel(datetime(2026, 5, 6, 8, tzinfo=UTC), tick=False):
        for pk in (ID, ID + 1):
            AuditEvent.objects.create(
                pk=pk,
                congress=office,
                user=user,
                role="organiser",
                action="plan.cancel_plan",
                target_type="plan",
                target_id=7,
                facts={"reason": "另行部署"},
            )
    stored = LogSeal(congress=office, last_event=ID, events=1, digest=LOG_DIGESTS[0], signature=LOG_SIGNATURES[0])
    LogSeal.objects.bulk_create([stored])  # `save` would sign it anew
    following = log.seal_log(office)
    assert (following.digest, following.signature) == (LOG_DIGESTS[1], LOG_SIGNATURES[1])
    assert log.broken_seal(office) is None
    with unprotected(AuditEvent._meta.db_table):
        AuditEvent.objects.filter(pk=ID).update(facts={})
    assert log.broken_seal(office) == stored


def test_a_stored_seal_of_the_points_holds(office, people):
    deputy = Deputy.objects.create(congress=office, name="唐小溪")
    mandate = Mandate.objects.create(pk=ID, deputy=deputy, term=people.term)
    table = draw_up_table(congress=people.town, rules=presets()["shigu"], by=people.insider)
    for turn in (0, 1):
        Entry.objects.create(
            pk=ID + turn,
            mandate=mandate,
            table=table,
            year=2026,
            key="record:1",
            line="visit",
            turn=turn,
            day=date(2026, 5, 6),
            title="走访选民",
            claimed=5,
            points=Decimal("2.5"),
        )
    stored = Seal.objects.create(congress=office, last_entry=ID, entries=1, digest=POINTS_DIGESTS[0])
    assert points.seal(office).digest == POINTS_DIGESTS[1]
    assert points.broken_seal(office) is None
    with unprotected(Entry._meta.db_table):
        Entry.objects.filter(pk=ID).update(points=5)
    assert points.broken_seal(office) == stored
