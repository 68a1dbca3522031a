"""Whether an installation holds anything that would be missed. The demonstration does once somebody works in it."""

from django.db.models import Max, Model

from evaluation.base.core.installation.demonstration import is_demonstration, made_up, note_made_up
from evaluation.base.roster.accounts.demo_accounts import demo_accounts
from evaluation.base.roster.models import Deputy, TableImport, VoterRep
from evaluation.cycle.plan.models import Plan

LAST_ROW = "last row"
# real work begins with one of these; to try the made-up offices adds none
ENTERED: dict[str, type[Model]] = {"deputy": Deputy, "voter": VoterRep, "plan": Plan, "table": TableImport}


def _last_rows() -> dict[str, int]:
    return {name: model._default_manager.aggregate(last=Max("pk"))["last"] or 0 for name, model in ENTERED.items()}  # noqa: SLF001 - Django documents it


def _last_made_up_rows() -> dict[str, int]:
    return {entry[1]: int(entry[2]) for entry in made_up() if entry[0] == LAST_ROW}


def note_end_of_made_up_rows() -> None:
    """Call it when the demonstration is complete. Only the first call counts."""
    if not _last_made_up_rows():
        for name, last in _last_rows().items():
            note_made_up(LAST_ROW, name, str(last))


def holds_real_data() -> bool:
    if not is_demonstration() or not demo_accounts():
        return True
    last_made_up = _last_made_up_rows()
    return any(last > last_made_up.get(name, last) for name, last in _last_rows().items())
