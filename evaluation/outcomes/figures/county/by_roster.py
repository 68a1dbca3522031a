"""Counts the levels whose deputies are on the roster of the congress that sums up."""

from collections import Counter
from collections.abc import Collection, Sequence

from evaluation.base.roster.models import Congress, Mandate, PriorReport
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.seats.terms import counting_day, term_of_year
from evaluation.cycle.archive.papers.names_upward import levels_above
from evaluation.outcomes.figures.county.adding import RosterCount, Row


def roster_counts(
    congress: Congress, year: int, rows: Sequence[Row], earlier_rows: Sequence[Row]
) -> dict[str, RosterCount]:
    """Count the deputies in office at the year's end, and those of them who have reported in the term by then.

    `rows` are those of the year, and `earlier_rows` those of the term's earlier years. A roster holds no whole level
    below the congress's own, so it counts none of those.
    """
    term = term_of_year(congress.pk, year)
    levels = {congress.level, *levels_above(congress)} & {row.level for row in rows}
    if term is None or not levels:
        return {}
    day = counting_day(term, year)
    mandates = Mandate.objects.filter(seated(day), term=term, level__in=levels)
    seats = list(mandates.annotate(town=detail_in_term("township")).values_list("pk", "level", "town"))
    years = reported_years(mandates, day)
    imported = PriorReport.objects.filter(mandate__term=term, year__lte=year)
    imported_seats = set(imported.values_list("mandate__deputy", "mandate__level"))
    counts = {}
    for level in {level for _key, level, _town in seats}:
        towns = {key: town for key, seat_level, town in seats if seat_level == level}
        imported_deputies = {deputy for deputy, seat_level in imported_seats if seat_level == level}
        of_term = [row for row in (*earlier_rows, *rows) if row.level in {level, ""}]
        counts[level] = RosterCount(
            deputies=len(towns),
            reported_in_term=sum(any(heard <= year for heard in years[key]) for key in towns),
            by_town=Counter(town for town in towns.values() if town),
            lacks_names=any(row.lacks_names for row in of_term),
            beyond_names=_beyond_names([row for row in rows if row.level == level], of_term, imported_deputies),
        )
    return counts


def _beyond_names(rows: Sequence[Row], of_term: Sequence[Row], imported: Collection[int]) -> dict[str, int]:
    """Return, by office, how many more it states for the term than its returns have confirmed names.

    The result is empty where the imported list of earlier reports has enough further names for them all.
    """
    names = {(row.office, person.deputy) for row in of_term if not row.is_own for person in row.people}
    named_by = Counter(office for office, _deputy in names)
    stated = Counter({row.office: row.figures.reported_in_term or 0 for row in rows if not row.is_own})
    beyond = stated - named_by
    further_names = set(imported) - {deputy for _office, deputy in names}
    return dict(beyond) if beyond.total() > len(further_names) else {}
