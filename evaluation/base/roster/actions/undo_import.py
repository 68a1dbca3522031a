from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.lapsing import restoring_leaders
from evaluation.base.roster.models import Membership, RosterImport
from evaluation.base.roster.saving.undoing import revert
from evaluation.base.roster.seats.changes import changing_seats, release_seats
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import UNDO_IMPORT


@action(UNDO_IMPORT)
@stays_aside
def undo_import(*, done: RosterImport, by: Membership) -> Logged[None]:
    """Undo a whole import. Raises ImportInUse if other data already depends on it."""
    release_seats(done.congress_id, [int(pk) for pk in done.created.get("Mandate", ())])
    with restoring_leaders(done.congress_id, by, done.made_at), changing_seats(done.congress_id):
        revert(done)
    done.undone_at = timezone.now()
    done.save(update_fields=["undone_at"])
    return Logged(None, {"number": done.pk}, done.congress)
