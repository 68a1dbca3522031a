"""Create a plan from a preset, an earlier year or the congress above."""

from collections.abc import Mapping
from copy import deepcopy
from typing import Any

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.office import committee_of
from evaluation.cycle.plan.actions.common import replace_items, replace_schedule
from evaluation.cycle.plan.errors import UnknownScheme
from evaluation.cycle.plan.from_above import fitted_to, plans_from_above, with_own_parties
from evaluation.cycle.plan.kinds import ParameterKind
from evaluation.cycle.plan.models import ContentItem, Plan
from evaluation.cycle.plan.own_steps.copying import copy_own_steps
from evaluation.cycle.plan.parameters import PARAMETERS, with_defaults
from evaluation.cycle.plan.parties import upward_addressee
from evaluation.cycle.plan.queries import open_term, schedule_of
from evaluation.cycle.plan.schemes.from_text import read
from evaluation.cycle.plan.schemes.of_record import citing, is_standing_rule
from evaluation.cycle.plan.schemes.rescheduling import Days, years_later
from evaluation.cycle.plan.schemes.shipped import preset_named
from evaluation.cycle.plan.schemes.years import for_year, names_year
from evaluation.cycle.plan.states import PlanState, Source, Stage
from evaluation.cycle.plan.transitions import COPY, CREATE
from evaluation.cycle.plan.wording import default_title

# -- A new plan: from a scheme, or from another year's.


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
    for number, columns in enumerate(preset.own_steps, 1):
        plan.own_steps.create(number=number, **columns)
    return Logged(plan, {"scheme": scheme, "year": year}, about=plan)


@action(COPY)
def copy_plan(*, plan: Plan, year: int, by: Membership, texts: Mapping[str, str] | None = None) -> Logged[Plan]:
    """A draft for `year` with the rules as last amended, the items and own steps, and the dates moved by whole years.

    `texts`: how those of `texts_with_a_year` are to read in the copy.
    Deputies are not copied. What last year left open follows when the new plan is published.
    A standing rule is cited, and the report goes to whom the last one went.
    """
    preset = preset_named(plan.scheme, plan.congress.level)
    usual = preset.parameters if preset else {}
    switched_on = {"value": True, "source": Source.DEFAULT.value, "basis": ""}
    newer = {key: switched_on for key, rule in PARAMETERS.items() if rule.on_at_first}
    # the scheme's values for parameters that were added to the product after `plan` was drawn up
    parameters = {**newer, **usual, **plan.parameters, **_cited_anew(plan, usual), **_reported_to(plan)}
    texts = {"title": for_year(plan.title, plan.year, year), **(texts or {})}
    parameters |= {key: {**parameters[key], "value": texts[key]} for key in texts.keys() & parameters}
    uploaded = read(plan.scheme_text.text).text.title if hasattr(plan, "scheme_text") else ""
    source = uploaded if is_standing_rule(uploaded) else plan.title
    if is_standing_rule(source):
        parameters["legal_basis"] = citing(with_defaults(parameters)["legal_basis"], source)
    title = texts["title"]
    copy = Plan.objects.create(
        congress=plan.congress,
        term=open_term(plan.congress, year),
        year=year,
        scheme=plan.scheme,
        process=plan.process,
        subjects=plan.subjects,
        title=default_title(year, plan.subjects) if is_standing_rule(title) else title,
        parameters=parameters,
        steps_done=["edit_grading", "edit_plan", "edit_schedule"],
        copied_from=plan,
    )
    replace_items(copy, [texts.get(_key_of(item), item.text) for item in plan.content_items.all()])
    replace_schedule(copy, years_later(_as_carried_out(plan), year - plan.year, plan.process))
    copy_own_steps(plan, copy)
    return Logged(copy, {"copied_from": plan.pk, "year": year}, about=copy)


def texts_with_a_year(plan: Plan) -> dict[str, str]:
    """Return the title, the content items and the worded rules that name a year, each under a key for `copy_plan`."""
    texts = {"title": plan.title} | {_key_of(item): item.text for item in plan.content_items.all()}
    worded = (key for key in plan.parameters.keys() & PARAMETERS if PARAMETERS[key].kind == ParameterKind.TEXT)
    texts |= {key: plan.parameters[key]["value"] for key in sorted(worded)}
    return {key: text for key, text in texts.items() if names_year(text)}


def _key_of(item: ContentItem) -> str:
    return f"item_{item.order}"


def _as_carried_out(plan: Plan) -> dict[str, Days]:
    """Return the schedule; where the plan went down, reporting ends on the day that was set for the returns."""
    schedule = dict(schedule_of(plan))
    set_for_returns = Congress.objects.filter(pk=plan.congress_id, returns_due__year=plan.year)
    due = set_for_returns.values_list("returns_due__due_on", flat=True).first()
    if due and plan.state == PlanState.SENT_DOWN:
        first, _last = schedule.get(Stage.REPORTING, (due, due))
        schedule[Stage.REPORTING] = min(first, due), due
    return schedule


def _cited_anew(plan: Plan, usual: Mapping[str, Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """A review takes the law and the sources that its preset gives now, where the office has not given its own."""
    ours = {key: entry for key, entry in plan.parameters.items() if plan.is_review and entry["source"] != Source.LOCAL}
    return {
        key: usual[key]
        for key in ours.keys() & usual
        if key == "legal_basis" or usual[key]["value"] == ours[key]["value"]
    }


def _reported_to(plan: Plan) -> dict[str, Mapping[str, Any]]:
    """Return the body to which the office reported as a rule, where the plan named another or none."""
    sent = Plan.objects.filter(pk=plan.pk).values_list("upward_report__addressee", flat=True).first()
    if not sent or sent == upward_addressee(plan):
        return {}
    return {"report_to_name": {"value": sent, "source": Source.LOCAL.value, "basis": ""}}


# -- A new plan from that of the congress above, on a site that the two share.


@atomic_action
def take_over_plan(*, plan: Plan, by: Membership) -> Plan:
    """A draft with the rules, items, dates and steps of one of `plans_from_above`, and the taker's parties."""
    if plan not in plans_from_above(by.congress):
        raise NotAllowed(role=by.get_role_display())
    draft = create_plan(congress=by.congress, scheme=plan.scheme, year=plan.year, by=by)
    issuer = committee_of(plan.congress)
    draft.parameters = with_own_parties({**draft.parameters, **deepcopy(plan.parameters)}, by.congress, issuer)
    draft.steps_done = ["edit_grading", "edit_plan", "edit_schedule"]
    draft.save(update_fields=["parameters", "steps_done"])
    replace_items(draft, [item.text for item in plan.content_items.all()])
    replace_schedule(draft, schedule_of(plan))
    copy_own_steps(plan, draft)
    return draft
