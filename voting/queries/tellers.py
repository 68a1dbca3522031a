"""Progress of the tellers: counts and numbers of ballots, no marks."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _

from voting.models import PaperEntry
from voting.models.paper import FIRST, SECOND
from voting.paper.entries import TOTALS, Difference, differences

if TYPE_CHECKING:
    from collections.abc import Iterable

    from voting.models import Poll


@dataclass(frozen=True, slots=True)
class TellerProgress:
    """Ballots entered once and twice, by this teller, and the next one for this teller."""

    first: int
    second: int
    mine: int
    next: int
    by_totals: bool
    has_my_totals: bool = False

    @property
    def awaits_my_totals(self) -> bool:
        """The other teller entered totals, and nobody has entered them a second time."""
        return self.by_totals and not self.has_my_totals and not self.second


def teller_progress(poll: Poll, officer_id: int) -> TellerProgress:
    rows = list(PaperEntry.objects.filter(poll=poll).values_list("number", "turn", "officer_id"))
    entered = {number for number, _turn, officer in rows if officer == officer_id and number != TOTALS}
    following = next(number for number in range(1, len(entered) + 2) if number not in entered)
    return TellerProgress(
        first=sum(turn == FIRST for _number, turn, _officer in rows),
        second=sum(turn == SECOND for _number, turn, _officer in rows),
        mine=len(entered),
        next=following,
        by_totals=any(number == TOTALS for number, _turn, _officer in rows),
        has_my_totals=any(number == TOTALS and officer == officer_id for number, _turn, officer in rows),
    )


@dataclass(frozen=True, slots=True)
class UnresolvedEntries:
    """Paper ballots with two different entries, and those with one entry, each as text; "" for none."""

    differing: str
    once: str


def unresolved_entries(poll: Poll) -> UnresolvedEntries:
    """Entries that must be completed before the box can be opened. Raises KeyMissing."""
    found = differences(poll)
    return UnresolvedEntries(
        differing=_numbers_text(d for d in found if d.first and d.second),
        once=_numbers_text(d for d in found if not (d.first and d.second)),
    )


def _numbers_text(found: Iterable[Difference]) -> str:
    numbers = [d.number for d in found]
    if numbers == [TOTALS]:
        return _("the totals")
    return _("ballot %(numbers)s") % {"numbers": _(", ").join(map(str, numbers))} if numbers else ""


def has_entered(poll: Poll, officer_id: int, number: int) -> bool:
    return PaperEntry.objects.filter(poll=poll, officer_id=officer_id, number=number).exists()
