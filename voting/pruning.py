"""What nobody looks up once a vote is long over moves from the database into files.

Closing a vote rewrites the tables of slips and books (voting.database.scrub), so they must not grow for years.
"""

import gzip
from collections.abc import Iterable

from django.core import serializers
from django.core.files.base import ContentFile
from django.db import transaction

from voting.models import Poll
from voting.models.ballot import SignedBook
from voting.queries.figures import slips_cast
from voting.states import SIGNED

ROUTINE = ("update_roll", "enter_paper")  # logged for every person and every paper ballot


def prune_polls(codes: Iterable[str]) -> None:
    """Move the slips, the routine entries of the log and the text of the book of each certified poll.

    Figures, pages and papers stay the same. `manage.py loaddata` reads the file `Poll.pruned_rows`.
    """
    waiting = Poll.objects.filter(state__in=SIGNED, pruned_rows="")
    for pk in waiting.filter(code__in=codes).values_list("pk", flat=True):
        with transaction.atomic():
            for poll in waiting.select_for_update().filter(pk=pk):
                _prune(poll)


def _prune(poll: Poll) -> None:
    slips, events = poll.credentials.all(), poll.events.filter(action__in=ROUTINE)
    rows = serializers.serialize("json", [*slips, *events])
    poll.pruned_slips_cast = slips_cast(poll)
    poll.pruned_rows.save(f"{poll.code}.json.gz", ContentFile(gzip.compress(rows.encode())))
    slips.delete()
    events.delete()
    SignedBook.objects.get(poll=poll).move_text_to_file()
