"""What the office's revised text makes of a copied draft. It is read as an uploaded scheme is."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from evaluation.cycle.plan.from_above import for_a_street
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import with_defaults
from evaluation.cycle.plan.parties import city_is_county
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.recognition import Fact, clean
from evaluation.cycle.plan.schemes.from_text import PUBLIC, read, scheme_in
from evaluation.cycle.plan.schemes.of_record import former_text, own_scheme
from evaluation.cycle.plan.schemes.rescheduling import Days, in_order
from evaluation.cycle.plan.states import Source


@dataclass(slots=True)
class Revision:
    """The whole schedule, and the rules and content items that change.

    `kept`: the office's own settings that stay although the text reads otherwise. `asks`: people have to confirm it.
    """

    schedule: dict[str, Days]
    items: list[str] | None
    asks: bool
    parameters: dict[str, Mapping[str, Any]] = field(default_factory=dict)
    kept: list[str] = field(default_factory=list)


def revision_of(plan: Plan, text: str) -> Revision:
    """Compare a cleaned text with the draft, and with the text that it replaces. What it does not state stays."""
    saved = own_scheme(plan)
    found, former = read(text), read(saved.text if saved else clean(former_text(plan)))
    year = plan.year + (found.year == plan.year + 1 and not found.text.title_year)
    scheme = scheme_in(text, plan.congress.level, city_is_county=city_is_county(text, plan.congress), year=year)
    stated, current = for_a_street(scheme.parameters, plan.congress), with_defaults(plan.parameters)
    revision = Revision(
        schedule=_with_days(plan, {stage: days.in_year(year) for stage, days in scheme.schedule.items()}),
        items=list(scheme.content_items) if found.items and _values(found.items) != _values(former.items) else None,
        asks=bool(saved and not saved.confirmed_at),
    )
    for key, fact in found.rules.items():
        is_new, entry, value = _values(fact) != _values(former.rules.get(key)), stated[key], current[key]["value"]
        if key == "stages":  # a stage that the text does not name stays
            entry = {**entry, "value": list(dict.fromkeys([*value, *(fact.value if fact.is_certain else ())]))}
        if not fact.is_certain or (key in PUBLIC and fact.value == PUBLIC[key][0] != value):
            revision.asks |= is_new
        elif entry["value"] == value:
            continue
        elif not is_new and current[key]["source"] == Source.LOCAL:
            revision.kept.append(key)
        elif is_new or (key != "legal_basis" and scheme.subjects == plan.subjects):  # copying has cited the basis anew
            revision.parameters[key] = entry
    return revision


def _values(fact: Fact | None) -> list[Any] | None:
    return [option.value for option in fact.options] if fact else None


def _with_days(plan: Plan, stated: dict[str, Days]) -> dict[str, Days]:
    """Return the schedule with these days. Another stage moves only if it would end before an earlier one begins."""
    schedule = {**schedule_of(plan), **stated}
    overtaken = {stage: days for stage, days in in_order(schedule).items() if schedule[stage][1] < days[0]}
    return schedule | overtaken | stated
