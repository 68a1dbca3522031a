"""The lock that a save holds from the comparison of its page to the end of its action."""

from django.db import OperationalError, connection, transaction
from django.http import HttpRequest

from documents.busy import is_busy
from documents.forms.merging import Shown, without_proposals

_SAVES = 23  # the first half of the key of PostgreSQL's advisory lock


class SaveLock:
    """A transaction. On SQLite it excludes every other writer; on PostgreSQL, the other forms of the congress."""

    def __init__(self) -> None:
        self.block = transaction.atomic()

    def acquire(self, request: HttpRequest, shown: Shown) -> bool:
        """Wait for the lock, and return False if another save held it for too long.

        An upload that has nothing stored to protect goes on without it, because reading a file may take long.
        """
        if request.FILES and not any(without_proposals(shown).values()):
            return True
        try:
            self.block.__enter__()
        except OperationalError as error:
            if is_busy(error):
                return False
            raise
        if connection.vendor == "postgresql":
            congress = getattr(getattr(request, "membership", None), "congress_id", 0)
            with connection.cursor() as cursor:
                cursor.execute("SELECT pg_advisory_xact_lock(%s::int, %s::int)", [_SAVES, congress])
        return True

    def release(self) -> None:
        """Commit. Inside a transaction of the view it does nothing, and the middleware releases it later."""
        if connection.atomic_blocks[-1:] == [self.block]:
            self.block.__exit__(None, None, None)
