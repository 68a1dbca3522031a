"""The parties of a plan's papers: who votes, who signs, and to whom they write. No name is made up."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction
from typing import Any, Literal

from django.db.models import Exists, OuterRef, Q, QuerySet

from documents.facts.base import BLANK_NAME
from documents.facts.parties import Electorate, Voters, is_hall, is_working_committee
from documents.statements.parts import short_body
from evaluation.base.roster.models import Congress, Deputy, DeputyGroup, Mandate, Membership, StandingMember, VoterRep
from evaluation.base.roster.office import (
    LEVEL_WORDS,
    committee_of,
    congress_itself,
    deputies_level,
    level_word,
    organiser_of,
    presidium_of,
    signature_of,
    staff_office_of,
)
from evaluation.base.roster.seats.holding import not_ended, seated
from evaluation.base.roster.states import GroupRole, Level, Role, SigningBody
from evaluation.cycle.plan.ballots.words import is_decision
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import Participation
from voting.count.kinds import BallotSpec
from voting.count.rules import Threshold

GROUP_LEADER = "代表小组组长"
BY_LEVEL = {level: f"{word}人大常委会" for level, word in LEVEL_WORDS.items() if level != Level.TOWN}
USUAL_NAMES = {
    Electorate.VOTERS: "选民代表",
    Electorate.DEPUTIES: "人大代表",
    Electorate.COLLEAGUES: "干部职工",
    Electorate.PUBLIC: "群众代表",
    Electorate.OTHERS: "参评人员",
}
# 地方组织法 art. 25 for a session, art. 51 for a standing committee: the votes in favour
OF_A_DECISION = Threshold(">", Fraction(1, 2), "due")
_NUMBER = r"第?[一二三四五六七八九十〇\d]+"
_SESSION = re.compile(rf"(?:{_NUMBER}届(?:人民代表大会|人大)?|人民代表大会|人大){_NUMBER}次(?=(?:全体)?会议)")


def level_label(level: str, congress: Congress) -> str:
    """Return the level as a page names its deputies: those of a 县级市 are a city's."""
    return str((Level.CITY if level_word(level, congress) == "市" else Level(level)).label)


def city_is_county(text: str, congress: Congress) -> bool:
    """Tell whether 市人大代表 in this text are of the office's own 县级市: it names no deputies of the city above."""
    above = re.match(r"(?:.+省)?(.+?市)", congress.parent.name if congress.parent else congress.higher_body)
    is_named = congress.level == Level.COUNTY and above and re.search(rf"{re.escape(above[1])}\w{{0,8}}代表", text)
    return level_word(Level.COUNTY, congress) == "市" and not is_named


def usual_evaluators(level: str, *, about_deputies: bool, decides: bool = False) -> str:
    """Deputies choose projects. A town has no standing committee: its deputies hear the government's reports."""
    if decides or (level == Level.TOWN and not about_deputies):
        return Electorate.DEPUTIES.value
    return Electorate.VOTERS.value if level == Level.TOWN else Electorate.COMMITTEE.value


def names_committee(title: str) -> bool:
    """Whether the meeting of this name is one of a standing committee."""
    return re.search("常委会|常务委员会", title) is not None


def evaluators_under(held_by: str, title: str, level: str, *, about_deputies: bool, decides: bool) -> str:
    """Who votes where nobody says so: the body that holds the meeting. A town's presidium calls the usual voters."""
    if held_by == "session":
        return Electorate.DEPUTIES.value
    if decides and level != Level.TOWN:
        at_session = is_session(title, held_by=held_by, evaluators="deputies", is_weighted=False)
        return Electorate.DEPUTIES.value if at_session or held_by == "groups" else Electorate.COMMITTEE.value
    return usual_evaluators(level, about_deputies=about_deputies, decides=decides)


def voting_members(congress: Congress, day: date | None = None) -> QuerySet[StandingMember]:
    """Who votes in its standing committee or presidium. A place there ends with the seat in the congress."""
    seats = Mandate.objects.filter(deputy=OuterRef("deputy"), level=congress.level)
    members = StandingMember.objects.filter(congress=congress, is_active=True, votes=True)
    return members.filter(~Exists(seats) | Exists(seats.filter(not_ended(day))))


def seated_deputies(congress: Congress, day: date | None = None) -> QuerySet[Deputy]:
    """Who votes at a session of this congress. Its roster may hold deputies of other levels too."""
    seats = Mandate.objects.filter(seated(day), deputy__congress=congress, level=deputies_level(congress))
    return Deputy.objects.filter(pk__in=seats.values("deputy"))


def deputies_who_vote(plan: Plan) -> QuerySet[Deputy]:
    """The deputies whom the roster lists among the plan's voters."""
    evaluators = Rules.of(plan.parameters).evaluators
    if evaluators == "deputies":
        return seated_deputies(plan.congress)
    if evaluators not in {"committee", "voters"}:
        return Deputy.objects.none()
    roster = StandingMember if evaluators == "committee" else VoterRep
    voting: QuerySet[Any] = roster.objects.filter(congress=plan.congress_id, is_active=True, votes=True)
    return Deputy.objects.filter(pk__in=voting.values("deputy"))


def voters_of(congress: Congress, rules: Rules, group: str | None = None) -> Voters:
    """Everybody who votes. With `group`, a meeting's `voter_group`: those who vote at that meeting.

    Weighted groups give their voters their names, unless all of them are halls.
    """
    weighted = [each.name for each in rules.voter_groups if each.weight]
    if not all(map(is_hall, weighted)):
        if group is None:
            return Voters(Electorate.GROUPS, "、".join(weighted), own_word=True)
        return Voters(Electorate.OTHERS, group or weighted[0], own_word=True)
    kind, organiser = Electorate(rules.evaluators), organiser_of(congress)
    if kind == Electorate.COMMITTEE and organiser.endswith("主席团"):
        kind, name = Electorate.PRESIDIUM, f"{organiser}成员"
    elif kind == Electorate.COMMITTEE:
        name = f"{organiser}组成人员"
    else:
        name = (level_word(deputies_level(congress), congress) if kind == Electorate.DEPUTIES else "") + USUAL_NAMES[
            kind
        ]
    return Voters(kind, rules.voters_name or name, own_word=bool(rules.voters_name))


def own_word_for_voters(parameters: Mapping[str, Any], group: str) -> str:
    """What the office calls those who vote at a meeting; empty if it has no word of its own. Cheap, for lists."""
    groups = parameters.get("voter_groups", {}).get("value")
    if groups and groups[0]["weight"] != "0" and not all(is_hall(each["name"]) for each in groups):
        return group or str(groups[0]["name"])
    return str(parameters.get("voters_name", {}).get("value", ""))


def is_session(title: str, *, held_by: str, evaluators: str, is_weighted: bool) -> bool:
    """Whether the meeting of this name is a session of the congress. Only where nobody was asked does the name tell."""
    all_vote = evaluators == "deputies" and not is_weighted
    return held_by == "session" or (held_by == "usual" and all_vote and _SESSION.search(title) is not None)


def holder_is_open(plan: Plan) -> bool:
    """Whether a year or review could hold a session, and does not say. A single meeting's own page asks."""
    rules = Rules.of(plan.parameters)
    all_vote = rules.evaluators == "deputies" and not any(group.weight for group in rules.voter_groups)
    return all_vote and rules.held_by == "usual" and not plan.is_single_meeting


def lawful_ballot(
    spec: BallotSpec, *, subjects: str, evaluators: str, at_session: bool, is_weighted: bool
) -> BallotSpec:
    """A session and a standing committee decide by more than half of all their members, whatever was chosen."""
    is_bound = at_session or (evaluators == "committee" and not is_weighted)
    return replace(spec, majority=OF_A_DECISION) if is_bound and is_decision(subjects, spec) else spec


def session_presidium(congress: Congress, rules: Rules, title: str) -> str:
    """Who signs for the meeting of this name if it is a session of the congress; otherwise empty."""
    named = _SESSION.search(title)
    is_weighted = any(group.weight for group in rules.voter_groups)
    if not is_session(title, held_by=rules.held_by, evaluators=rules.evaluators, is_weighted=is_weighted):
        return ""
    if named is None:
        return presidium_of(congress)
    name = congress_itself(congress)
    if "人" in named[0]:
        name = re.sub(f"(?:{_NUMBER}届)?(?:人民代表大会|人大)$", "", name)
    return f"{name}{named[0]}会议主席团"


def groups_hold_meetings(plan: Plan, rules: Rules) -> bool:
    """As the plan says. Where voters hear deputies in a year's plan, and not by constituency, that is usual."""
    is_usual = rules.evaluators == "voters" and plan.is_about_deputies and not plan.is_single_meeting
    return rules.held_by == "groups" or (rules.held_by == "usual" and is_usual and not rules.meets_by_constituency)


def holding_group(plan: Plan, rules: Rules, group: DeputyGroup | None) -> str:
    """The full name of the 代表小组 that holds a meeting of this group's deputies; empty if the organiser does."""
    if not groups_hold_meetings(plan, rules) or not (group or rules.held_by == "groups"):
        return ""
    name = group.name if group else ""
    return organiser_of(plan.congress).removesuffix("主席团") + name + "代表小组" * (not name.endswith(("组", "团")))


type ConflictReach = Literal["own", "group", "plan"]


def conflict_reach(rules: Rules) -> ConflictReach:
    """Return from which cases a leader who reports stands aside: their own, their group's or the whole plan's."""
    if rules.peers_review:
        return "own"
    return "group" if rules.evaluators == "voters" else "plan"


def leader_stands_aside(reach: ConflictReach) -> Q:
    """Over assessments: the group has leaders, by the roster or by their accounts, and all are evaluated with it.

    With the reach "own", it is that of the group's only leader.
    """
    heard = Assessment.objects.filter(plan=OuterRef(OuterRef("plan")), participation=Participation.ACTIVE)
    if reach == "own":
        heard = heard.filter(pk=OuterRef(OuterRef("pk")))
    elif reach == "group":
        heard = heard.filter(group=OuterRef(OuterRef("group")))
    listed, accounts = _listed_leaders(), _leaders_accounts()
    is_heard = Exists(heard.filter(mandate__deputy=OuterRef("deputy")))
    is_named = Exists(heard.filter(mandate__deputy__name=OuterRef("user__name")))
    is_free = Exists(listed.filter(~is_heard, ended_on=None)) | Exists(accounts.filter(~is_heard, ~is_named))
    return Q((Exists(listed.filter(is_heard)) | Exists(accounts)) & ~is_free)


def leader_is_barred(reach: ConflictReach) -> Q:
    """Over assessments: the leaders stand aside, and work with accounts, so their part went to somebody else."""
    return Q(Exists(_leaders_accounts())) & leader_stands_aside(reach)


def group_signs(about: Assessment, told_by: str) -> bool:
    """Return whether a group signs this deputy's letter: only where it has a leader, who tells the result.

    `told_by`: `Round.notified_by` for this deputy alone. No group writes to its only leader.
    """
    if told_by != GROUP_LEADER:
        return False
    has_leader = Exists(_listed_leaders()) | Exists(_leaders_accounts())
    return Assessment.objects.filter(has_leader, ~leader_stands_aside("own"), pk=about.pk).exists()


def _listed_leaders() -> QuerySet[Mandate]:
    return Mandate.objects.filter(group=OuterRef("group"), term=OuterRef("mandate__term"), group_role=GroupRole.LEADER)


def _leaders_accounts() -> QuerySet[Membership]:
    return Membership.objects.filter(group=OuterRef("group"), role=Role.GROUP_LEADER, ended_at=None)


def announcing_body(congress: Congress) -> str:
    """Who announces that a mandate has ended (代表法 art. 63): a town's congress itself, else the committee."""
    if is_working_committee(congress.name):
        return committee_of(congress) or BLANK_NAME
    if congress.level == Level.TOWN:
        return congress_itself(congress)
    return committee_of(congress) if congress.signed_by == SigningBody.OFFICE else signature_of(congress)


def covering_body(congress: Congress) -> str:
    """Who signs the 函 that passes an opinion on: a standing committee's office, but a presidium itself."""
    signature = signature_of(congress)
    return staff_office_of(congress) if short_body(signature).endswith("常委会") else signature


@dataclass(frozen=True, slots=True)
class UpwardParties:
    """Who reports on a plan, and to whom; empty where that is not known. Groups and a chair have no letterhead."""

    sender: str
    addressee: str
    has_letterhead: bool = True


def upward_addressee(plan: Plan) -> str:
    """The name that the plan states, else that of the body which its rule means; empty if nobody has given it."""
    rules = Rules.of(plan.parameters)
    return rules.report_to_name or _body_reported_to(plan.congress, rules)


def addressee_in_plan(plan: Plan) -> str:
    """`upward_addressee` as the plan's text has it: the congress's own bodies in short."""
    congress, rules, name = plan.congress, Rules.of(plan.parameters), upward_addressee(plan)
    if rules.report_to_name:
        return name
    if name and _is_own_body(name, congress):
        return "主席团" if name.endswith("主席团") else "常委会"
    return "代表所属的" * (rules.report_to == "own_congress") + (name or "上一级人大常委会")


def upward_parties(plan: Plan, addressee: str = "") -> UpwardParties:
    """`addressee`: as the office recorded it when it sent the report. No body reports to itself."""
    congress, rules = plan.congress, Rules.of(plan.parameters)
    addressee, office = addressee or upward_addressee(plan), staff_office_of(congress)
    if rules.report_from_name and short_body(rules.report_from_name) != short_body(addressee):
        return UpwardParties(rules.report_from_name, addressee)
    if short_body(addressee) == short_body(office) and not _is_own_body(office, congress):
        return UpwardParties("", addressee, has_letterhead=False)
    if not _is_own_body(addressee, congress):
        return UpwardParties(signature_of(congress), addressee)
    if not _is_own_body(office, congress):
        return UpwardParties(office, addressee)
    return UpwardParties(
        short_body(congress_itself(congress)) + _does_the_work(plan, rules), addressee, has_letterhead=False
    )


def is_within_the_office(addressee: str, congress: Congress) -> bool:
    """Whether a paper to this body stays with the congress's own presidium, committee or staff.

    A street's own committee is that of its district, whose deputies it hears.
    """
    own = filter(None, (staff_office_of(congress), committee_of(congress)))
    return _is_own_body(addressee, congress) or short_body(addressee) in map(short_body, own)


def _body_reported_to(congress: Congress, rules: Rules) -> str:
    is_street = is_working_committee(congress.name)
    if is_street and rules.report_to != "own_congress":
        return committee_of(congress)
    if rules.report_to == "presidium":
        return presidium_of(congress)
    if rules.report_to == "committee" and congress.level != Level.TOWN:  # a town has no standing committee
        return committee_of(congress)
    above = congress.parent
    higher = [level for level in BY_LEVEL if level in rules.reporting_level and level != congress.level]
    if is_street and set(higher) <= {deputies_level(congress)}:
        return committee_of(congress)
    if rules.report_to == "own_congress" and higher:
        while above is not None and above.level != higher[0]:
            above = above.parent
        return committee_of(above) if above else BY_LEVEL[higher[0]]
    return body_above(congress)


def body_above(congress: Congress) -> str:
    """Return the standing committee of the next higher congress; empty if nobody has named it."""
    return committee_of(congress.parent) if congress.parent else congress.higher_body


def _is_own_body(name: str, congress: Congress) -> bool:
    own = [organiser_of(congress), congress_itself(congress), presidium_of(congress)]
    own += [] if is_working_committee(congress.name) else [committee_of(congress)]
    return short_body(name) in map(short_body, own)


def _does_the_work(plan: Plan, rules: Rules) -> str:
    """In a town without a staff office: the groups that held the meetings, else its chair (地方组织法 art. 18)."""
    groups = set(plan.assessments.exclude(group=None).values_list("group__name", flat=True))
    if groups and groups_hold_meetings(plan, rules):
        return str(groups.pop()) if len(groups) == 1 else "各代表小组"
    return "主席" if plan.congress.level == Level.TOWN else "常委会办公室"
