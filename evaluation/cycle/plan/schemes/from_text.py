"""A scheme as data, read out of the text that an office uploaded. No database, no clock.

What the text does not say gets the default, never what another office's scheme says.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

from evaluation.cycle.plan.kinds import ParameterKind
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.recognition import Fact, Recognised, StageDays, basis_of, recognise
from evaluation.cycle.plan.schemes.rescheduling import in_order
from evaluation.cycle.plan.schemes.shipped import Days, Preset, presets, review_presets, usual_preset
from evaluation.cycle.plan.stages import STAGES_ON_OFFER
from evaluation.cycle.plan.states import Process, Source, Stage

A_YEAR = 2025  # in which days are read that any year can take over
# kinds that may be empty if the text omits them; the others always need a value
_MAY_BE_SILENT = {
    ParameterKind.TEXT,
    ParameterKind.NUMBER,
    ParameterKind.SHARE,
    ParameterKind.SWITCH,
    ParameterKind.SOME_OF,
    ParameterKind.COVERAGE,
    ParameterKind.GRADING,
    ParameterKind.WARNINGS,
}
_NEVER_ASSUMED = ("approved_by", "report_to")  # bodies that the shipped schemes name

# rule → its value that makes results known to others, and the one that does not. It is never assumed
PUBLIC: dict[str, tuple[object, object]] = {"announce": ("on_the_spot", "private"), "published_later": (True, False)}


@lru_cache(maxsize=32)
def read(text: str, year: int = A_YEAR) -> Recognised:
    """What a cleaned text says. Its limits are counted by the calendar of `year`."""
    return recognise(text, year)


def read_in(text: str, *, city_is_county: bool, year: int = A_YEAR) -> Recognised:
    """Return what a cleaned text says. `city_is_county`: its 市 is a 县级市, unless it names a 县 beside it."""
    found = read(text, year)
    fact = found.rules.get("reporting_level")
    if not (fact and city_is_county) or any({"county", "district"} & {*each.value} for each in fact.options):
        return found
    findings = tuple(
        replace(each, value=["county" if level == "city" else level for level in each.value]) for each in fact.findings
    )
    return replace(found, rules={**found.rules, "reporting_level": Fact(findings)})


def scheme_in(text: str, level: str, *, city_is_county: bool = False, year: int = A_YEAR) -> Preset:
    """The scheme of a congress of this `level`, as its text has it."""
    found = read_in(text, city_is_county=city_is_county, year=year)
    voting = found.rules.get("evaluators")
    like = {"committee": "county", "voters": "town"}.get(voting.value if voting and voting.is_certain else "")
    usual = presets()[like] if like else usual_preset(level)
    if found.subjects:
        usual = next(preset for preset in review_presets(level).values() if preset.subjects == found.subjects)
    return Preset(
        key=usual.key,
        name=usual.name,
        name_en=usual.name_en,
        content_items=tuple(found.items.value) if found.items else (),
        usual_for=(),
        items_basis=_heading_of(found.items) if found.items else "",
        schedule=_schedule(found.schedule, year),
        parameters=_parameters(found, usual) | _open_level(found, level),
        process=usual.process,
        subjects=usual.subjects,
    )


def _heading_of(items: Fact) -> str:
    """The clause that holds them all: 方案二 for 方案二（一）, 二（二）, …"""
    return re.sub(r"(?:（\w+）|、?\d+)$", "", basis_of(items.findings[0].sentences[:1]))


def in_year(words: str, former: int | None, year: int) -> str:
    """The work programme of the former year, 2025年常委会工作要点, becomes that of `year`; laws keep their dates."""
    return re.sub(rf"{former}年(?=[^，。；》]{{0,20}}工作(?:要点|安排|计划|部署))", f"{year}年", words)


def proposed_year(scheme: Recognised, this_year: int) -> int:
    """Return the year that the text states, if that is last year, this year or the next; else this year.

    A text whose title names no year and whose days lie in the next is this year's work, done after New Year.
    """
    is_near = scheme.year is not None and abs(scheme.year - this_year) <= 1
    is_ahead = scheme.year == this_year + 1 and not scheme.text.title_year
    return scheme.year if scheme.year and is_near and not is_ahead else this_year


def title_for(scheme: Recognised, year: int) -> str:
    """The text's own title, for `year`; empty if it has none."""
    return scheme.text.title.replace(f"{scheme.year}年", f"{year}年")


def _schedule(stated: Mapping[str, StageDays], year: int) -> dict[str, Days]:
    """整改 in 12月下旬 does not begin before the meeting of 30 December. One that ends earlier stays as stated."""
    periods = {stage: days for stage, days in stated.items() if days.first < days.last or stage == Stage.MEETING}
    spans = {stage: (days.first, days.last) for stage, days in periods.items()}  # a deadline begins nothing
    ordered = in_order(spans, Process.CYCLE)
    begins = {stage: first for stage, (first, _last) in ordered.items() if first <= stated[stage].last}
    return {stage: _days(replace(days, first=begins.get(stage, days.first)), year) for stage, days in stated.items()}


def _days(days: StageDays, year: int) -> Days:
    first, last = (f"{day:%m-%d}" for day in (days.first, days.last))
    return Days(first, last, Source.SCHEME, basis_of(days.sentences), years_later=days.first.year - year)


def _open_level(scheme: Recognised, level: str) -> dict[str, Mapping[str, Any]]:
    """Until somebody says whose deputies report: a reading that the text offers, else the congress's own level."""
    fact = scheme.rules.get("reporting_level")
    if fact and fact.is_certain:
        return {}
    offered = [option.value for option in fact.options] if fact else []
    value = next((levels for levels in offered if level in levels), offered[0] if offered else [str(level)])
    return {"reporting_level": {"value": value, "source": Source.DEFAULT, "basis": ""}}


def _demanded(found: Recognised) -> Mapping[str, Any]:
    """Of the stages that are always on offer, those that the text names or dates."""
    fact = found.rules.get("demanded")
    named = [stage for stage in STAGES_ON_OFFER if stage in found.schedule or (fact and stage in fact.value)]
    return {"value": named, "source": Source.SCHEME if named else Source.DEFAULT, "basis": fact.basis if fact else ""}


def _parameters(found: Recognised, usual: Preset) -> dict[str, Mapping[str, Any]]:
    parameters: dict[str, Mapping[str, Any]] = {}
    for key, rule in PARAMETERS.items():
        fact = found.rules.get(key)
        if fact and fact.is_certain:
            parameters[key] = {"value": fact.value, "source": Source.SCHEME, "basis": fact.basis}
        else:
            silent = (rule.kind in _MAY_BE_SILENT and rule.default is not None) or (key in _NEVER_ASSUMED and not fact)
            value = rule.at_first if silent else usual.parameters[key]["value"]
            parameters[key] = {"value": value, "source": Source.DEFAULT, "basis": ""}
    if not found.subjects:
        parameters["demanded"] = _demanded(found)
    announce, stages = parameters["announce"], parameters["stages"]
    if announce["value"] == "private" and Stage.FEEDBACK not in (
        stages["value"] or []
    ):  # telling in private is that stage
        parameters["stages"] = {**stages, "value": [*(stages["value"] or []), Stage.FEEDBACK.value]}
    return parameters
