"""Rebuilds the grading rule's rows when the user changes the scale or selects another card.

The form then comes back to be looked at before anything is saved: nothing typed is replaced unseen.
"""

from collections.abc import Mapping
from typing import Any

from django.core.exceptions import ValidationError

from evaluation.cycle.plan.ballots.known_rules import KNOWN, MOST_VOTES, OWN
from evaluation.cycle.plan.forms.grading_fields import blank_row, joined_indexes, values_of, warning_rows
from evaluation.cycle.plan.forms.parameter_fields import listed, share_of

Values = dict[str, str]
FEWEST_GRADES = 2


def card_typed(data: Mapping[str, Any]) -> str:
    """The selected card, or the custom card if a known rule's rows were edited."""
    card = str(data.get("grading__known", ""))
    if card not in KNOWN or card == MOST_VOTES or card != data.get("grading__shown"):
        return card
    scale = listed(data.get("grading__scale", ""))
    return card if shows_rule(data, KNOWN[card].facts(scale), scale) else OWN


def shows_rule(data: Mapping[str, Any], rule: dict[str, Any], scale: list[str]) -> bool:
    """Whether the rows are as the form fills them for this rule."""
    return _rows(data) == _rows(values_of(rule, [], scale))


def _rows(values: Mapping[str, Any]) -> Values:
    """The conditions, with shares normalised. A row without a share is none."""
    return {
        name: _share(str(value)) if name.endswith("__share") else str(value)
        for name, value in values.items()
        if name.startswith("grading__") and _is_of_grading(name)
        if name.count("__") == 1 or values.get(f"{name.rpartition('__')[0]}__share")
    }


def _is_of_grading(name: str) -> bool:
    return name in {"grading__base", "grading__first"} or name.count("__") > 1


def _share(text: str) -> str:
    try:
        return share_of(text)
    except ValidationError:
        return text


def refilled(data: Mapping[str, Any]) -> Values:
    """What the rows say for the scale and the card that were typed; empty where they fit as they are."""
    card = data.get("grading__known")
    old_scale, scale = (listed(data.get(name, "")) for name in ("grading__scale", "scale"))
    takes_over = card in KNOWN and card != data.get("grading__shown")
    if (scale == old_scale and not takes_over) or len(scale) < FEWEST_GRADES:
        return {}
    filled = {"grading__scale": "\n".join(scale)} | _warnings(data, old_scale, scale)
    known = KNOWN[card].facts(scale) if card in KNOWN else {}
    if known and (takes_over or all(step["share"] for step in known["steps"])):
        return filled | values_of(known, [], scale)
    return filled | _conditions(data, old_scale, scale)


def _conditions(data: Mapping[str, Any], old_scale: list[str], scale: list[str]) -> Values:
    """Each grade takes its condition along; a new grade takes that of the one whose place it has, or is asked for."""
    former = _former(old_scale, scale)
    values = {"grading__base": data.get("grading__base", "returned")}
    for row, grade in enumerate(scale):
        old = f"grading__{former.get(grade)}"
        values |= blank_row(row, scale)
        has_become_worst = row == len(scale) - 1 and former.get(grade) != len(old_scale) - 1
        if data.get(f"{old}__share") and not has_become_worst:
            values |= {
                f"grading__{row}__votes": _votes(data.get(f"{old}__votes", ""), old_scale, scale),
                f"grading__{row}__op": data.get(f"{old}__op", ">"),
                f"grading__{row}__share": data[f"{old}__share"],
            }
    return values


def _votes(counted: str, old_scale: list[str], scale: list[str]) -> str:
    """Votes that were counted from one end of the scale still are. Empty if the grade that they reached is gone."""
    former, places = _former(old_scale, scale), counted.split("-")
    first = 0 if places[0] == "0" else _new_index(places[0], former, scale)
    last = len(scale) - 1 if places[-1] == str(len(old_scale) - 1) else _new_index(places[-1], former, scale)
    return "" if first is None or last is None else joined_indexes(range(first, last + 1))


def _warnings(data: Mapping[str, Any], old_scale: list[str], scale: list[str]) -> Values:
    """The votes for a grade and all worse ones; an empty row begins with the worst."""
    former, typed, values = _former(old_scale, scale), warning_rows(data), {}
    for name in data:
        row, part = name.rpartition("__")[::2]
        if row.startswith("warnings__") and part == "votes":
            first = _new_index(data[name].partition("-")[0], former, scale) if row in typed else len(scale) - 1
            values[name] = joined_indexes(range(first, len(scale))) if first else ""
    return values


def _new_index(place: str, former: Mapping[str, int], scale: list[str]) -> int | None:
    """The new index of the grade that was at `place`; None if it was removed."""
    return next((scale.index(grade) for grade, old in former.items() if str(old) == place), None)


def _former(old_scale: list[str], scale: list[str]) -> dict[str, int]:
    """Grade → its former place: by its name, else that of the vanished grade in its place; the worst stays last."""
    if not old_scale or not scale:
        return {}
    pairs = [*zip(scale[:-1], old_scale[:-1], strict=False), (scale[-1], old_scale[-1])]
    replaced = {grade: old_scale.index(old) for grade, old in pairs if grade not in old_scale and old not in scale}
    return replaced | {grade: old_scale.index(grade) for grade in scale if grade in old_scale}
