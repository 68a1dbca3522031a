"""What an office states for its own return because it did it on paper. A statement replaces the recorded figure."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from evaluation.base.core.transitions import Logged, Transition, action
from evaluation.base.core.undoing.way_back import REPEAT
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Level, Role
from evaluation.outcomes.figures.models import StatedFigures
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures

OF_OFFICE = ("meetings", "voters", "problems_raised", "problems_solved")
OF_LEVEL = ("deputies", "reported", "reported_in_term")  # stated under keys such as town_deputies
NOBODY_REPORTED = (LevelFigures("", reported=0),), (LevelFigures(""),)  # the rows of a year without deputies

STATE_FIGURES = Transition(
    "figures.state_figures", rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=REPEAT
)


@action(STATE_FIGURES)
def state_figures(*, congress: Congress, year: int, figures: Mapping[str, int], by: Membership) -> Logged[None]:  # noqa: ARG001
    """Store these figures in place of those that were stated for the year before."""
    StatedFigures.objects.update_or_create(congress=congress, year=year, defaults={"figures": dict(figures)})
    return Logged(None, {"year": year, "count": len(figures)})


def figures_stated(congress: Congress, year: int) -> dict[str, int]:
    return StatedFigures.objects.filter(congress=congress, year=year).values_list("figures", flat=True).first() or {}


def as_stated(recorded: Contents, stated: Mapping[str, int]) -> Contents:
    """Return the year's figures with the stated ones in place of the recorded ones."""
    rows = {} if recorded.levels in NOBODY_REPORTED else {row.level: row for row in recorded.levels}
    levels: list[LevelFigures] = []
    for level in (*Level.values, ""):
        figures = {field: stated[f"{level}_{field}"] for field in OF_LEVEL if f"{level}_{field}" in stated}
        is_emptied = not level and levels and figures.get("reported") == 0 and not any(figures.values())
        if is_emptied or (level not in rows and not figures):
            continue
        row = rows.get(level, LevelFigures(level))
        if figures.get("reported", row.reported) != row.reported:  # the records lack some, so these would be low
            row = replace(row, orally=None, in_writing=None, reported_in_term=None)
        levels.append(replace(row, **figures))  # type: ignore[arg-type]  # none of them is `level`
    of_office: dict[str, Any] = {field: stated.get(field, getattr(recorded, field)) for field in OF_OFFICE}
    return replace(recorded, levels=tuple(levels) or recorded.levels, **of_office)
