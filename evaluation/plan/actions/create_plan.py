"""A new plan: from a scheme, or from another year's."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from evaluation.core.transitions import Logged, action
from evaluation.plan.actions.common import replace_items, replace_schedule
from evaluation.plan.errors import UnknownScheme
from evaluation.plan.from_above import fitted_to
from evaluation.plan.models import Plan
from evaluation.plan.parameters import PARAMETERS
from evaluation.plan.queries import open_term, schedule_of
from evaluation.plan.schemes.shipped import preset_named
from evaluation.plan.states import Source
from evaluation.plan.transitions import COPY, CREATE
from evaluation.plan.wording import default_title
from evaluation.roster.models import Congress, Membership


@action(CREATE)
def create_plan(*, congress: Congress, scheme: str, year: int, by: Membership, title: str = "") -> Logged[Plan]:
    """A draft with every parameter, content item and date of the scheme `scheme`. Raises UnknownScheme."""
    preset = preset_named(scheme, congress.level)
    if preset is None:
        raise UnknownScheme(scheme=scheme)
    plan = Plan.objects.create(
        congress=congress,
        term=open_term(congress, year),
        year=year,
        scheme=scheme,
        process=preset.process,
        subjects=preset.subjects,
        title=title.strip() or default_title(year, preset.subjects, preset.parameters["evaluation_name"]["value"]),
        parameters=fitted_to(congress, preset.parameters),
    )
    replace_items(plan, list(preset.content_items))
    replace_schedule(plan, {stage: days.in_year(year) for stage, days in preset.schedule.items()})
    return Logged(plan, {"scheme": scheme, "year": year}, about=plan)


@action(COPY)
def copy_plan(*, plan: Plan, year: int, by: Membership) -> Logged[Plan]:
    """A draft for `year` with the rules as last amended, the items, and the dates moved by whole years.

    Deputies are not copied. What last year left open follows when the new plan is published.
    """
    preset = preset_named(plan.scheme, plan.congress.level)
    usual = preset.parameters if preset else {}
    switched_on = {"value": True, "source": Source.DEFAULT.value, "basis": ""}
    newer = {key: switched_on for key, rule in PARAMETERS.items() if rule.on_at_first}
    copy = Plan.objects.create(
        congress=plan.congress,
        term=open_term(plan.congress, year),
        year=year,
        scheme=plan.scheme,
        process=plan.process,
        subjects=plan.subjects,
        title=plan.title.replace(str(plan.year), str(year)),
        # the scheme's values for parameters that were added to the product after `plan` was drawn up
        parameters={**newer, **usual, **plan.parameters, **_cited_anew(plan, usual)},
        steps_done=["edit_grading", "edit_plan", "edit_schedule"],
        copied_from=plan,
    )
    replace_items(copy, [item.text for item in plan.content_items.all()])
    later = year - plan.year
    days = schedule_of(plan).items()
    replace_schedule(copy, {stage: (_moved(first, later), _moved(last, later)) for stage, (first, last) in days})
    return Logged(copy, {"copied_from": plan.pk, "year": year}, about=copy)


def _cited_anew(plan: Plan, usual: Mapping[str, Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """A review takes the law and the sources that its preset gives now, where the office has not given its own."""
    ours = {key: entry for key, entry in plan.parameters.items() if plan.is_review and entry["source"] != Source.LOCAL}
    return {
        key: usual[key]
        for key in ours.keys() & usual
        if key == "legal_basis" or usual[key]["value"] == ours[key]["value"]
    }


def _moved(day: date, years: int) -> date:
    """The same month and day in another year; 29 February becomes the 28th where there is none."""
    try:
        return day.replace(year=day.year + years)
    except ValueError:
        return day.replace(year=day.year + years, day=28)
