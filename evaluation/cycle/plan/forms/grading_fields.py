"""The grading rule and the warnings as rows of a form: one row a grade, best first.

A grade without a share is the one that the rest get.

The rows belong to one scale, which the form carries along. Which votes a row counts is told by their places on it:
"0-1" are the two best grades together.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from evaluation.cycle.plan.ballots.known_rules import CARDS, KNOWN, MOST_VOTES, VOTES_ONLY, card_of
from evaluation.cycle.plan.forms.parameter_fields import Fields, ShareField, listed, shown_share
from evaluation.cycle.plan.kinds import BASES, OPERATORS
from evaluation.cycle.plan.wording import votes_for

_WORST, _BEST = "worst", "best"
_WITHOUT_ROWS = (VOTES_ONLY, MOST_VOTES)  # cards


def joined_indexes(numbers: Iterable[int]) -> str:
    return "-".join(map(str, numbers))


def warning_rows(values: Mapping[str, Any]) -> list[str]:
    """The warning rows that are not blank."""
    rows = [name.removesuffix("__words") for name in values if name.startswith("warnings__") and "__words" in name]
    return [row for row in rows if values.get(f"{row}__words") or values.get(f"{row}__share")]


def values_of(rule: dict[str, Any], warnings: Sequence[Mapping[str, Any]], scale: list[str]) -> dict[str, str]:
    """What the rows show of a plan's rule."""
    card = card_of(rule, scale)
    values = {"grading__known": card, "grading__shown": card, "grading__scale": "\n".join(scale)}
    rows = {f"warnings__{number}": warning for number, warning in enumerate(warnings)}
    if rule:
        order = [scale.index(step["grade"]) for step in rule["steps"]]
        best_first = card not in KNOWN and len(scale) - 1 in order[1:]
        values |= {"grading__base": rule["base"], "grading__first": _BEST if best_first else _WORST}
        for place in range(len(scale)):
            values |= blank_row(place, scale)
        rows |= {f"grading__{place}": step for place, step in zip(order, rule["steps"], strict=True)}
    for row, facts in rows.items():
        values[f"{row}__votes"] = joined_indexes(scale.index(name) for name in facts["counts"])
        values[f"{row}__share"] = shown_share(facts["share"])
        values |= {f"{row}__{part}": facts[part] for part in ("op", "base", "words") if part in facts}
    return values


def blank_row(place: int, scale: Sequence[str]) -> dict[str, str]:
    """A row without a share. It offers the votes for the grade and all better ones; for the worst, its own."""
    votes = [place] if place == len(scale) - 1 else range(place + 1)
    parts = {"votes": joined_indexes(votes), "op": ">", "share": ""}
    return {f"grading__{place}__{part}": value for part, value in parts.items()}


def rest_of(values: Mapping[str, Any], scale: Sequence[str]) -> int:
    """The place of the grade that is given when no condition holds: the last without a share, else the worst."""
    blank = (place for place in range(len(scale)) if not values.get(f"grading__{place}__share"))
    return max(blank, default=len(scale) - 1)


def row_errors(cleaned: Mapping[str, Any], scale: Sequence[str]) -> dict[str, str]:
    """What the rows lack, by field. No row is `required`: a browser could not show it while it is folded away."""
    if cleaned.get("grading__known", VOTES_ONLY) in _WITHOUT_ROWS:
        return {}
    rows = [f"grading__{place}" for place in range(len(scale))]
    blank = [row for row in rows if cleaned.get(f"{row}__share") == ""]
    errors = {f"{row}__share": _("Enter a share. Only the grade that the rest get has none.") for row in blank[:-1]}
    for row in rows:
        if cleaned.get(f"{row}__share"):
            lacking = (name for name in (f"{row}__votes", f"{row}__op") if cleaned.get(name) == "")
            errors |= dict.fromkeys(lacking, _("Choose an option"))
    return errors


def grading_fields(values: Mapping[str, Any]) -> Fields:
    """The card, the base, a row for every grade and their order; unseen where the card has no conditions."""
    scale = listed(values.get("grading__scale", ""))
    cards = [(key, title) for key, (title, _words) in CARDS.items()]
    rows: Fields = []
    for row, grade in enumerate(scale):
        values = {**blank_row(row, scale), **dict(values.items())}
        votes, share = _("Votes that count towards “%(grade)s”"), _("Share for “%(grade)s”")
        named = votes % {"grade": grade}, share % {"grade": grade}
        rows += _condition(f"grading__{row}", named, scale, _sums(row, len(scale)), values)
    ends = [(_WORST, _("The worst grade")), (_BEST, _("The best grade"))]
    rows.append(("grading__first", forms.ChoiceField(label=_("If both ends are reached, give"), choices=ends)))
    for _name, field in rows:
        field.required = False
    rows.insert(0, ("grading__base", forms.ChoiceField(label=_("Share of"), choices=list(BASES.items()))))
    rows = _with_initial(rows, values)
    if values.get("grading__known", VOTES_ONLY) in _WITHOUT_ROWS:
        rows = [(name, _unseen(field)) for name, field in rows]
    fields: Fields = [
        ("grading__known", forms.ChoiceField(label=_("Choose a rule"), choices=cards, widget=forms.RadioSelect)),
        # the card and the scale to which the rows belong
        ("grading__shown", forms.CharField(widget=forms.HiddenInput, required=False)),
        ("grading__scale", forms.CharField(widget=forms.HiddenInput, required=False, strip=False)),
    ]
    return [*_with_initial(fields, values), *rows]


def _sums(row: int, grades: int) -> list[range]:
    """The votes that a row can count: from the best grade down, its own alone, or from the worst up."""
    from_best = [range(edge) for edge in range(1, grades)] if row < grades - 1 else []
    from_worst = [range(edge, grades) for edge in range(grades - 1, 0, -1)] if row else []
    return list(dict.fromkeys([*from_best, range(row, row + 1), *from_worst]))


def _unseen(field: forms.Field) -> forms.Field:
    return forms.CharField(widget=forms.HiddenInput, required=False, initial=field.initial)


def warning_fields(values: Mapping[str, Any]) -> Fields:
    """A row for every warning and an empty one: about the worst grade, or it together with those before it."""
    scale = listed(values.get("grading__scale", ""))
    sums = [range(first, len(scale)) for first in range(len(scale) - 1, 0, -1)]
    fields: Fields = []
    rows = sum(name.startswith("warnings__") and name.endswith("__words") for name in values)
    for number in range(max(rows, len(warning_rows(values)) + 1)):
        row = f"warnings__{number}"
        fields += _condition(row, (_("Votes that trigger a warning"), _("Share")), scale, sums, values)
        fields.append((f"{row}__base", forms.ChoiceField(label=_("Share of"), choices=list(BASES.items()))))
        fields.append((f"{row}__words", forms.CharField(label=_("Warning text"), max_length=100)))
        for _name, field in fields[-5:]:
            field.required = False
    return _with_initial(fields, values)


def _condition(
    row: str, named: tuple[str, str], scale: list[str], sums: Sequence[range], values: Mapping[str, Any]
) -> Fields:
    """Fields for the votes, operator and share. If their grade was removed, the votes must be chosen again."""
    votes = [(joined_indexes(counted), votes_for([scale[place] for place in counted])) for counted in sums]
    if values.get(f"{row}__votes") == "":
        votes.insert(0, ("", _("Choose an option")))
    return [
        (f"{row}__votes", forms.ChoiceField(label=named[0], choices=votes)),
        (f"{row}__op", forms.ChoiceField(label=_("More than or at least"), choices=list(OPERATORS.items()))),
        (f"{row}__share", ShareField(label=named[1], max_length=12)),
    ]


def _with_initial(fields: Fields, values: Mapping[str, Any]) -> Fields:
    for name, field in fields:
        choices: Any = field.choices if isinstance(field, forms.ChoiceField) else []
        field.initial = values.get(name, choices[0][0] if choices else None)
    return fields


def rule_from(cleaned: Mapping[str, Any], scale: list[str]) -> dict[str, Any]:
    """The rule as the plan keeps it; empty where no grade is given."""
    if cleaned["grading__known"] == VOTES_ONLY:
        return {}
    if cleaned["grading__known"] == MOST_VOTES:
        return KNOWN[MOST_VOTES].facts(scale)
    rest = rest_of(cleaned, scale)
    from_best = list(range(rest))
    from_worst = [row for row in range(len(scale) - 1, rest - 1, -1) if cleaned.get(f"grading__{row}__share")]
    known = KNOWN.get(cleaned["grading__known"])
    worst_first = known.worst_share if known else cleaned.get("grading__first") != _BEST
    rows = [*from_worst, *from_best] if worst_first else [*from_best, *from_worst]
    steps = [{"grade": scale[row], **_typed(cleaned, f"grading__{row}", scale)} for row in rows]
    return {"base": cleaned["grading__base"], "steps": steps, "otherwise": scale[rest]}


def warnings_from(cleaned: Mapping[str, Any], scale: list[str]) -> list[dict[str, Any]]:
    """The warnings as the plan keeps them."""
    return [
        {**_typed(cleaned, row, scale), "base": cleaned[f"{row}__base"], "words": cleaned[f"{row}__words"]}
        for row in warning_rows(cleaned)
    ]


def _typed(cleaned: Mapping[str, Any], row: str, scale: list[str]) -> dict[str, Any]:
    counts = [scale[int(place)] for place in cleaned[f"{row}__votes"].split("-")]
    return {"counts": counts, "op": cleaned[f"{row}__op"], "share": cleaned[f"{row}__share"]}
