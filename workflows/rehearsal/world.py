"""Who is who in a rehearsal: a congress with its people, set up as an administrator would."""

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING, Any, cast

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.roster.actions.accounts import create_user, grant_role
from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.actions.setting_up import set_up_congress
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.queries.people import memberships_of, system_membership
from evaluation.base.roster.queries.visible import (
    mandates_visible_to,
    standing_members_visible_to,
    voter_reps_visible_to,
)
from evaluation.base.roster.states import GroupRole, Level, Role
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.plan.on_paper import possible_on_paper
from evaluation.cycle.plan.papers.scheme import approving_body
from evaluation.cycle.plan.queries import rules_of, schedule_of, taking_part
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.selection.proposal import eligible, proposed_mandates
from evaluation.cycle.plan.stages import STAGES_ON_OFFER
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.own_steps.actions import record_step
from workflows.rehearsal import names, texts
from workflows.rehearsal.clock import Clock
from workflows.rehearsal.mishaps import Mishap, Mishaps, mandate_of

if TYPE_CHECKING:
    from evaluation.base.roster.models import Congress, Deputy, Mandate, Membership
    from evaluation.cycle.opinion.actions.posters import Posted
    from evaluation.cycle.plan.models import Assessment, Plan


@dataclass(frozen=True, slots=True)
class Office:
    """A made-up congress. `shift` moves its year's dates, so that a demonstration stands where it should today.

    `rules`: parameters of the plan that differ from the scheme's. `days`: stages whose days differ.
    `parent`: the code of the congress above it. `guests`: the name and post of those invited to its meetings.
    `on_paper`: it holds its meetings without the product, and records their tallies.
    """

    scheme: str
    code: str
    name: str
    level: Level
    shift: timedelta = timedelta()
    rules: Mapping[str, Any] = field(default_factory=dict)
    days: Mapping[str, tuple[date, date]] = field(default_factory=dict)
    parent: str = ""
    guests: Sequence[tuple[str, str]] = ()
    on_paper: bool = False


OFFICES = {
    "county": Office("county", "yunlan", "云岚县人大常委会", Level.COUNTY),
    "town": Office("town", "qinghe", "青禾镇人大", Level.TOWN, rules={"channels": ["visit", "forum", "web"]}),
    "departments": Office("departments", "yunlan", "云岚县人大常委会", Level.COUNTY),
}
TABLE_NAMES = {"deputies": "代表名册", "voters": "选民代表名单", "attendance": "应到人员名单"}
TABLES: dict[str, Sequence[tuple[str, Callable[[Random, int], bytes]]]] = {
    "county": (("deputies", names.county_deputies), ("attendance", names.county_attendance)),
    "town": (("deputies", names.town_deputies), ("voters", names.town_voters)),
}
TABLES["departments"] = TABLES["county"]


@dataclass
class World:
    """Everything a player needs at hand. Memberships are those of the made-up office."""

    office: Office
    clock: Clock
    chance: Random
    out: Path
    congress: Congress
    organiser: Membership
    plan: Plan = field(init=False)
    left_out: list[str] = field(default_factory=list)  # groups without enough voter representatives
    mishaps: Mishaps = field(default_factory=Mishaps)
    spoken: Sequence[texts.Spoken] = texts.SPOKEN  # in the hall
    remarks: Sequence[str] = texts.REMARKS  # on ballots
    chances: Mapping[str, Sequence[float]] = field(default_factory=dict)  # name → how often each grade is marked
    _deputies: dict[int, Membership] = field(default_factory=dict)
    voters: dict[str, Posted] = field(default_factory=dict)  # who follow a problem, by the office's wording of it

    @property
    def scheme(self) -> str:
        return self.office.scheme

    @property
    def deputies(self) -> list[Membership]:
        """Those who have an account, in that role."""
        return list(self._deputies.values())

    def find_deputies(self) -> None:
        """Those who were given an account before this world was made."""
        members = self.congress.memberships.filter(role=Role.DEPUTY, ended_at=None).select_related("user", "congress")
        self._deputies = {member.deputy_id: member for member in members if member.deputy_id}

    def as_deputy(self, assessment: Assessment) -> Membership:
        """The deputy of this assessment, in that role; the account is made when it is first needed."""
        deputy = mandate_of(assessment).deputy
        if deputy.pk not in self._deputies:
            self._deputies[deputy.pk] = enrol(self, deputy, Role.DEPUTY)
        return self._deputies[deputy.pk]

    def as_reviewer(self, assessment: Assessment) -> Membership:
        """Whom the plan names, else the organiser."""
        return assessment.reviewer or self.organiser


def create_world(office: Office, clock: Clock, chance: Random, out: Path, password: str) -> World:
    """A congress with its running term and one organiser."""
    user, _new = set_up_congress(
        code=office.code,
        name=office.name,
        level=office.level,
        parent_code=office.parent,
        term=15,
        since=date(clock.today.year - 2, 1, 15),
        username=f"{office.code}-organiser",
        user_name="何经办",
        password=password,
        contact="何经办",
        phone="0000-5550118",
    )
    organiser = memberships_of(user).get(role=Role.ORGANISER, congress__code=office.code)
    return World(office, clock, chance, out, organiser.congress, organiser)


def bring_in(world: World, *tables: bytes | None) -> None:
    """Take over the office's own tables, or made-up ones; the leaders of groups get their role."""
    for (kind, made_up), given in zip(TABLES[world.scheme], tables, strict=True):
        parsed = read_for(world.congress, given or made_up(world.chance, world.clock.today.year), cast("Any", kind))
        import_roster(congress=world.congress, parsed=parsed, by=world.organiser, file_name=TABLE_NAMES[kind])
        world.clock.work()
    leaders = mandates_visible_to(world.organiser).filter(group_role=GroupRole.LEADER, ended_on=None)
    for mandate in leaders.select_related("deputy", "group").order_by("pk"):
        enrol(world, mandate.deputy, Role.GROUP_LEADER, group=mandate.group)


def enrol(world: World, deputy: Deputy, role: Role, **where: Any) -> Membership:
    """Give a deputy a role; the account is one that is entered by a printed link."""
    by = system_membership(world.congress)
    known = deputy.memberships.select_related("user").first()
    user = known.user if known else None
    if user is None:
        username = f"{world.office.code}-{deputy.pk:04}"
        user = create_user(congress=world.congress, username=username, name=deputy.name, by=by, phone=deputy.phone)
    return grant_role(user=user, congress=world.congress, role=role, deputy=deputy, by=by, **where)


def draw_up(world: World, year: int, *, most: int | None = None) -> None:
    """The plan of the year, from the scheme to its publication. At `most` so many deputies report."""
    by, late = world.organiser, Mishap.LATE_START in world.mishaps
    if late:
        world.clock.go_to(_late_day(world, year))
    plan = create_plan(congress=world.congress, scheme=world.scheme, year=year, by=by)
    if world.office.shift or world.office.days:
        moved = {stage: (a + world.office.shift, b + world.office.shift) for stage, (a, b) in schedule_of(plan).items()}
        plan = edit_plan(plan=plan, lock_version=plan.lock_version, schedule={**moved, **world.office.days}, by=by)
    played = {"objections": True, "sign_off": True, "demanded": list(STAGES_ON_OFFER)}
    rules = {**played, **world.office.rules}
    own = {key: {"value": value, "basis": "本单位规定"} for key, value in rules.items()}
    plan = edit_plan(plan=plan, lock_version=plan.lock_version, parameters=own, by=by)
    if Mishap.RECTIFICATION_NEXT_YEAR in world.mishaps and Stage.RECTIFICATION not in rules_of(plan).stages:
        plan = _with_rectification(world, plan)
    world.clock.work()
    choose_deputies(plan=plan, mandates=_chosen(world, plan)[:most], by=by)
    world.clock.work()
    decided_on = schedule_of(plan)[Stage.DEPLOYMENT][0] if late else timezone.localdate()
    record_approval(plan=plan, body=approving_body(plan), decided_on=decided_on, by=by)
    done = _done_on_paper(world, plan) if late else None
    world.plan = publish_plan(plan=plan, reason="；".join(world.left_out), on_paper=done, by=by)
    for step in world.plan.own_steps.all():  # the town's mobilisation meeting
        record_step(step=step, day=timezone.localdate(), by=by)
    if late:
        world.mishaps.note(Mishap.LATE_START)
    if world.mishaps.keys:
        _draw_mishaps(world)


def _late_day(world: World, year: int) -> date:
    """Just before the meeting; but if a paper report is to be entered, as soon as the launch is over."""
    schedule = presets()[world.scheme].schedule
    if Mishap.PAPER_REPORT in world.mishaps:
        return schedule[Stage.DEPLOYMENT].in_year(year)[1] + world.office.shift + timedelta(days=1)
    return schedule[Stage.MEETING].in_year(year)[0] + world.office.shift - timedelta(days=1)


def _done_on_paper(world: World, plan: Plan) -> dict[str, date]:
    """The stages before the meeting whose time is up, each on its last day."""
    days, today = schedule_of(plan), world.clock.today
    stages = possible_on_paper(rules_of(plan))
    last_days = {stage: days[stage][1] for stage in stages[: stages.index(Stage.MEETING)] if stage in days}
    if Mishap.PAPER_REPORT in world.mishaps:
        return {stage: day for stage, day in last_days.items() if day < today}
    return {stage: min(last_days.get(stage, today), today) for stage in stages[: stages.index(Stage.MEETING)]}


def _with_rectification(world: World, plan: Plan) -> Plan:
    """The scheme has no such stage, so the office adds one: the twenty days after the meeting's."""
    days = schedule_of(plan)
    after = days[Stage.MEETING][1]
    return edit_plan(
        plan=plan,
        lock_version=plan.lock_version,
        parameters={"stages": {"value": [*rules_of(plan).stages, Stage.RECTIFICATION.value], "basis": "本单位规定"}},
        schedule={**days, Stage.RECTIFICATION.value: (after + timedelta(days=1), after + timedelta(days=20))},
        by=world.organiser,
    )


def _draw_mishaps(world: World) -> None:
    deputies = list(taking_part(world.plan).select_related("mandate__deputy").order_by("order", "pk"))
    voters = list(voter_reps_visible_to(world.organiser).values_list("group_id", "name"))
    roster = [name for _pk, name in set(mandates_visible_to(world.organiser).values_list("deputy", "deputy__name"))]
    roster += [name for _group, name in voters]
    roster += standing_members_visible_to(world.organiser).values_list("name", flat=True)
    sizes: Counter[int | None] = Counter(group for group, _name in voters)
    by_committee = rules_of(world.plan).evaluators == "committee"
    rounds = [None if by_committee else about.group_id for about in deputies]
    world.mishaps.draw(deputies, {group: sizes[group] for group in rounds}, roster)


def _chosen(world: World, plan: Plan) -> list[Mandate]:
    """The coverage proposal; where voters vote, of those groups alone whose voter representatives are known."""
    proposed, rules = proposed_mandates(plan), rules_of(plan)
    if rules.evaluators == "committee":
        return _enough_for_mishaps(world, plan, proposed)
    voters: Counter[int | None] = Counter(voter_reps_visible_to(world.organiser).values_list("group_id", flat=True))
    groups = {m.group_id: m.group.name for m in proposed if m.group}
    heard = {pk for pk in groups if voters[pk] >= rules.smallest_group}
    world.left_out = [
        _("Voter representatives in %(group)s: %(voters)s (%(needed)s needed)")
        % {"group": name, "voters": voters[pk], "needed": rules.smallest_group}
        for pk, name in groups.items()
        if pk not in heard
    ]
    return _enough_for_mishaps(world, plan, [m for m in proposed if m.group_id in heard], heard)


def _enough_for_mishaps(
    world: World, plan: Plan, chosen: list[Mandate], groups: Collection[int | None] | None = None
) -> list[Mandate]:
    """More deputies of these groups report if the mishaps need more people than the proposal names."""
    for mandate in eligible(plan) if world.mishaps.deputies_needed else ():
        listed = {other.deputy_id for other in chosen}
        if len(listed) >= world.mishaps.deputies_needed:
            break
        if mandate.deputy_id not in listed and (groups is None or mandate.group_id in groups):
            chosen = [*chosen, mandate]
    return chosen
