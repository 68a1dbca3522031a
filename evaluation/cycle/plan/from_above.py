"""A higher congress's plan as the model of one's own: its rules stay, its name and its parties do not."""

import re
from collections.abc import Mapping
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from documents.facts.parties import is_working_committee
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import deputies_level
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import approval_of, rules_of
from evaluation.cycle.plan.states import PlanState, Source, SubjectKind

Parameters = Mapping[str, Mapping[str, Any]]

_COMMITTEE = r"(?P<place>[^\W\d]{0,15}?[县区市旗州省])(?:人大|人民代表大会)(?:常委会|常务委员会)"
_SIGNATURE = re.compile(rf"^{_COMMITTEE}(?:办公[室厅]|(?:(?!街道)\w){{1,12}}(?:工委|委员会))?$", re.MULTILINE)
_ABOVE_TOWNS = {Level.COUNTY, Level.DISTRICT}
_OF_A_COUNTY = {"approved_by": "chairs", "report_to": "committee"}  # it has no standing presidium
_LEVELS: dict[str, Level] = {"区": Level.DISTRICT, "市": Level.CITY, "州": Level.CITY, "省": Level.PROVINCE}


def plans_from_above(congress: Congress) -> list[Plan]:
    """The running or approved plans of the congress above, for the years from now for which this one has none."""
    if congress.parent_id is None:
        return []
    own = plans_to_hand_down().filter(congress=congress, year=OuterRef("year"))
    above = plans_to_hand_down().filter(congress=congress.parent_id, year__gte=timezone.localdate().year)
    offered = above.filter(state__in=(PlanState.DRAFT, PlanState.SENT_DOWN, PlanState.RUNNING)).exclude(Exists(own))
    return [plan for plan in offered if plan.state != PlanState.DRAFT or approval_of(plan)]


def plans_to_hand_down() -> QuerySet[Plan]:
    """The yearly plans about deputies, drafts among them."""
    years = Plan.objects.years().select_related("congress")
    return years.filter(subjects=SubjectKind.DEPUTY).exclude(state=PlanState.CANCELLED)


def plan_sent_down(congress: Congress, year: int) -> Plan | None:
    """Return the plan that the lower offices carry out."""
    return plans_to_hand_down().filter(congress=congress, year=year, state=PlanState.SENT_DOWN).order_by("pk").last()


def can_go_down(plan: Plan) -> bool:
    """Whether towns could carry it out: a county's or district's year in which voters or the towns' deputies act."""
    is_above = plan.congress.level in _ABOVE_TOWNS and plan.is_year and plan.is_about_deputies
    return is_above and (rules_of(plan).evaluators == "voters" or Level.TOWN in rules_of(plan).reporting_level)


def is_for_towns(plan: Plan) -> bool:
    """Whether it is a county's or district's year in which the deputies of its towns report too."""
    return can_go_down(plan) and Level.TOWN in rules_of(plan).reporting_level


def is_left_to_towns(plan: Plan) -> bool:
    """Whether the towns choose who reports: it was sent down, or it could be and lists nobody."""
    return can_go_down(plan) and plan.state in {PlanState.DRAFT, PlanState.SENT_DOWN} and not plan.assessments.exists()


def fitted_to(congress: Congress, parameters: Parameters) -> dict[str, Mapping[str, Any]]:
    """A scheme that was written for a town, with the level and the bodies of a county that takes it."""
    stated = {key: entry["value"] for key, entry in parameters.items()}
    own: dict[str, object] = {}
    if congress.level in _ABOVE_TOWNS and Level.TOWN in stated["reporting_level"]:
        own["reporting_level"] = [str(congress.level), str(Level.TOWN)]
        own |= {key: body for key, body in _OF_A_COUNTY.items() if stated[key] == "presidium"}
    return for_a_street(_with_defaults(parameters, own), congress)


def _with_defaults(parameters: Parameters, own: Mapping[str, object]) -> dict[str, Mapping[str, Any]]:
    changed = {key: value for key, value in own.items() if key in parameters and parameters[key]["value"] != value}
    return {
        **parameters,
        **{key: {"value": value, "source": Source.DEFAULT.value, "basis": ""} for key, value in changed.items()},
    }


def issuer_above(text: str, congress: Congress) -> str:
    """The standing committee that signed this cleaned text, if it is above the congress. A town has none of its own."""
    signature = _SIGNATURE.search(text) or re.match(_COMMITTEE, text)
    if signature is None:
        return ""
    place = signature["place"]
    above = congress.parent.name if congress.parent else congress.higher_body
    is_above = congress.level == Level.TOWN or (len(place) > 1 and place in above)
    return f"{place}人大常委会" if is_above else ""


def with_own_parties(parameters: Parameters, congress: Congress, issuer: str) -> dict[str, Mapping[str, Any]]:
    """Who approves, reports, is invited and is reported to. Each that changes is marked as a default."""
    stated = {key: entry["value"] for key, entry in parameters.items()}
    own: dict[str, object] = {"invited": "", "report_from_name": "", "report_to_name": ""}
    if congress.level == Level.TOWN and stated["approved_by"] in {"chairs", "committee"}:
        own["approved_by"] = "presidium"
    if stated["report_to"] != "presidium":
        own["report_to"] = "higher"
        own["report_to_name"] = "" if congress.parent or congress.higher_body else issuer
    levels = list(dict.fromkeys([_level_above(congress, issuer), str(deputies_level(congress))]))
    if not set(levels) & set(stated["reporting_level"]):
        own["reporting_level"] = levels
    return for_a_street(_with_defaults(parameters, own), congress)


def for_a_street(parameters: Parameters, congress: Congress) -> dict[str, Mapping[str, Any]]:
    """A street has no presidium and no deputies of its own level. Any other office keeps the parameters."""
    if not is_working_committee(congress.name):
        return dict(parameters)
    stated = {key: entry["value"] for key, entry in parameters.items()}
    instead = {"approved_by": "committee", "report_to": "higher"}
    own: dict[str, object] = {key: value for key, value in instead.items() if stated.get(key) == "presidium"}
    if Level.TOWN in stated.get("reporting_level", ()):
        own["reporting_level"] = [str(deputies_level(congress))]
    return _with_defaults(parameters, own)


def _level_above(congress: Congress, issuer: str) -> str:
    """A 市 that stands right above a town is of the level of a county."""
    if congress.parent:
        return str(congress.parent.level)
    named = _LEVELS.get(re.split("人大|人民代表大会", issuer)[0][-1:], Level.COUNTY)
    return str(Level.COUNTY if congress.level == Level.TOWN and named != Level.DISTRICT else named)
