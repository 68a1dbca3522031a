"""The rows of a sum: what each office states of each level, with the deputies who are confirmed to stand in it."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace

from evaluation.base.roster.models import Congress
from evaluation.base.roster.seats.terms import years_before
from evaluation.outcomes.figures.county.adding import Confirmed, Row
from evaluation.outcomes.figures.county.own_year import OwnYear
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.figures.returns.own_deputies import take_roster_levels


@dataclass(frozen=True, slots=True)
class ConfirmedReturn:
    """A return that counts, with the names in it that the clerk has confirmed."""

    stored: OfficeReturn
    confirmed: tuple[Confirmed, ...]

    @property
    def rows(self) -> list[Row]:
        return rows_of(self.stored.contents, self.confirmed)


def returns_of_term(congress: Congress, year: int) -> list[ConfirmedReturn]:
    """Return the returns of the year and of its term's earlier years, the oldest first."""
    years = [*years_before(congress.pk, year), year]
    counting = OfficeReturn.objects.filter(congress=congress, year__in=years, replaced_at=None)
    returns = list(counting.filter(sender__withdrawn_at=None).select_related("sender").order_by("year", "sender_id"))
    answers = ReturnedDeputy.objects.filter(office_return__in=returns).values_list(
        "office_return",
        "position",
        "mandate__level",
        "mandate__deputy",
        "mandate__deputy__name",
        "mandate__constituency__name",
    )
    take_roster_levels(returns, (answer[:3] for answer in answers))
    by_key = {stored.pk: stored for stored in returns}
    confirmed = defaultdict(list)
    for key, position, level, deputy, name, constituency in answers:
        if deputy:
            listed = replace(by_key[key].contents.named[position], office=by_key[key].sender.name)
            confirmed[key].append(Confirmed(deputy, level, name, constituency or "", listed))
    return [ConfirmedReturn(stored, tuple(confirmed[stored.pk])) for stored in returns]


def rows_of(contents: Contents, confirmed: Sequence[Confirmed]) -> list[Row]:
    """Return an office's row for each level.

    A confirmed deputy stands in the row of the seat's level. Where that row counts nobody, the deputy stands in the
    row of the level that the list gives, else in the row without a level.
    """
    counting = {figures.level for figures in contents.levels if figures.reported}
    people: dict[str, dict[tuple[int, str], Confirmed]] = defaultdict(dict)
    for person in confirmed:
        level = next((level for level in (person.level, person.listed.level) if level in counting), "")
        people[level][person.deputy, person.listed.name] = person
    return [Row(contents.office, figures, tuple(people[figures.level].values())) for figures in contents.levels]


def heard_at_own_meetings(own: OwnYear) -> list[Confirmed]:
    """Return the deputies of the roster whom the congress heard itself."""
    return [Confirmed(deputy, level, row.name, row.constituency, row) for (deputy, level), row in own.reporters.items()]


def own_rows(own: OwnYear) -> list[Row]:
    return [replace(row, is_own=True) for row in rows_of(own.figures, heard_at_own_meetings(own))]
