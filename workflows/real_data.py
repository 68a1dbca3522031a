"""Tells whether an installation holds real data. A demonstration does once somebody enters their own."""

from typing import Any

from django.db.models import Max, QuerySet

from evaluation.base.core.installation.demonstration import is_demonstration, made_up, note_made_up
from evaluation.base.roster.accounts.demo_accounts import demo_accounts
from evaluation.base.roster.models import Deputy, RosterImport, TableImport, VoterRep
from evaluation.cycle.plan.models import Plan

LAST_ROW = "last row"
# Real work begins by adding one of these rows. Merely trying the demonstration adds none.
ENTERED: dict[str, QuerySet[Any]] = {
    "deputy": Deputy.objects.all(),
    "voter": VoterRep.objects.all(),
    "plan": Plan.objects.all(),
    # A roster import is detected by the deputies or voters that it adds.
    "table": TableImport.objects.exclude(kind=RosterImport.KIND),
}


def _last_rows() -> dict[str, int]:
    return {name: rows.aggregate(last=Max("pk"))["last"] or 0 for name, rows in ENTERED.items()}


def _last_made_up_rows() -> dict[str, int]:
    return {entry[1]: int(entry[2]) for entry in made_up() if entry[0] == LAST_ROW}


def note_end_of_made_up_rows() -> None:
    """Record the highest IDs in the finished demonstration, so that later rows count as real.

    Further calls do nothing.
    """
    if not _last_made_up_rows():
        for name, last in _last_rows().items():
            note_made_up(LAST_ROW, name, str(last))


def holds_real_data() -> bool:
    if not is_demonstration() or not demo_accounts():
        return True
    last_made_up = _last_made_up_rows()
    return any(last > last_made_up.get(name, last) for name, last in _last_rows().items())
