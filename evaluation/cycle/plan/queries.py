"""Plans and assessments as the rest of the code asks for them."""

from collections.abc import Collection
from datetime import date
from hashlib import sha256
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.utils import timezone

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.per_save import once_per_save
from evaluation.base.roster.accounts.lapsing import in_force, lapsed_among
from evaluation.base.roster.models import Congress, Membership, Term
from evaluation.base.roster.relations import while_in_office
from evaluation.base.roster.seats.terms import term_of_year
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import SECOND_REPORTS, Approval, Assessment, Closing, Plan, ScheduleEntry, SchemeText
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.parties import city_is_county
from evaluation.cycle.plan.schemes.from_text import scheme_in
from evaluation.cycle.plan.schemes.shipped import Preset, preset_named
from evaluation.cycle.plan.stages import known_stages
from evaluation.cycle.plan.states import Delivery, Participation, PlanState, Process, Stage
from evaluation.cycle.plan.subjects import subject_key
from voting.models import Poll
from voting.states import State

HELPERS = frozenset({Role.COLLECTOR, Role.TELLER})  # see a plan's title but cannot open its pages
OVERSEEING = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM})
OPENING = OVERSEEING | {Role.GROUP_LEADER, Role.DEPUTY}


def plans() -> QuerySet[Plan]:
    """Plans with what a line about one needs."""
    return Plan.objects.select_related("congress")


def plans_seen_by(who: Membership) -> QuerySet[Plan]:
    """The one rule for plans. A role that is not named here sees none.

    Drafts are for those who draw them up. The office and the presidium also see subordinates' published plans.
    A former deputy keeps the plans under which they reported.
    """
    return _plans_of_role(who).filter(~SECOND_REPORTS | knows_of_second_report(who))


def knows_of_second_report(who: Membership) -> Q:
    """Select, among plans, the second reports of which `who` may know: each of them tells of a poor result.

    They are the readers of a result that is told in private.
    """
    if who.role in {Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM}:
        return Q(congress=who.congress_id)
    if who.role in {Role.GROUP_LEADER, Role.DEPUTY}:
        return Q(Exists(Assessment.objects.filter(own_part(who), plan=OuterRef("pk"))))
    return Q(pk__in=[])


def _plans_of_role(who: Membership) -> QuerySet[Plan]:
    own, published = Q(congress_id=who.congress_id), ~Q(state=PlanState.DRAFT)
    if who.role in OVERSEEING:
        return plans().filter(own | Q(congress__parent_id=who.congress_id) & published)
    if who.role == Role.GROUP_LEADER:
        return plans().filter(own)
    if who.role == Role.DEPUTY:
        reported = Assessment.objects.filter(own_part(who)).values("plan")
        return plans().filter(own, published, while_in_office(who) | Q(pk__in=reported))
    return plans().filter(own, published) if who.role in HELPERS else plans().none()


def plans_opened_by(who: Membership) -> QuerySet[Plan]:
    """The plans that `who` may open."""
    return plans_seen_by(who) if who.role in OPENING else Plan.objects.none()


def running_plan(who: Membership) -> Plan | None:
    """The earliest plan of the user's congress that is under way or not yet reported upward."""
    return running_plans(who).first()


def running_plans(*mine: Membership) -> QuerySet[Plan]:
    """Running plans in these memberships' congresses. Next year's may be published before this year's ends."""
    return open_plans({one.congress_id for one in mine}).exclude(state=PlanState.DRAFT)


def open_plans(congress_ids: Collection[int]) -> QuerySet[Plan]:
    """Like `running_plans`, but including drafts. Earliest year first."""
    own = Plan.objects.years().select_related("congress").filter(congress__in=congress_ids)
    return own.exclude(state__in=(PlanState.SENT_DOWN, PlanState.FINISHED, PlanState.CANCELLED)).order_by("year", "pk")


def assessments_seen_by(who: Membership) -> QuerySet[Assessment]:
    return Assessment.objects.filter(own_part(who), plan__in=plans_seen_by(who))


def own_part(who: Membership) -> Q:
    """Of assessments in plans that `who` sees: a deputy's own, a group leader's group, all for the office."""
    if who.role == Role.DEPUTY:
        return Q(mandate__deputy_id=who.deputy_id or 0)
    if who.role == Role.GROUP_LEADER or (who.role == Role.COLLECTOR and who.group_id):
        return Q(group_id=who.group_id) | Q(reviewer=who.pk)
    return Q() if who.role in OVERSEEING | HELPERS else Q(pk__in=[])


def assessments_opened_by(who: Membership) -> QuerySet[Assessment]:
    """The assessments in the user's congress that `who` may open."""
    own = assessments_seen_by(who).filter(plan__congress=who.congress_id)
    return own if who.role in OPENING else own.none()


def list_fingerprint(plan: Plan, group_id: int | None = None) -> str:
    """Changes whenever the list of who reports, and how, does; of one group alone where it is given."""
    listed = plan.assessments.filter(group_id=group_id) if group_id else plan.assessments.all()
    rows = listed.values_list(subject_key(), "delivery")
    keys = ",".join(f"{key}{'' if delivery == Delivery.ORAL else delivery}" for key, delivery in sorted(rows))
    return sha256(keys.encode()).hexdigest()[:16]


def draft_fingerprint(plan: Plan) -> str:
    """Changes whenever what publishing would freeze does: the rules, the dates, the items, the list."""
    return f"{plan.lock_version}:{list_fingerprint(plan)}"


@once_per_page
def scheme_of(plan: Plan) -> Preset | None:
    """The scheme from which the plan was drawn up: the office's own text, or one of the presets."""
    own = SchemeText.objects.filter(plan=plan).values_list("text", flat=True).first()
    if own:
        return scheme_in(own, plan.congress.level, city_is_county=city_is_county(own, plan.congress), year=plan.year)
    return preset_named(plan.scheme, plan.congress.level)


def approval_of(plan: Plan) -> Approval | None:
    """The plan's approval. For a draft, only an approval of its current version counts."""
    approvals = plan.approvals.all()
    if plan.state == PlanState.DRAFT:
        approvals = approvals.filter(draft=draft_fingerprint(plan))
    return approvals.last()


def lacks_approval(plan: Plan) -> bool:
    """Whether its rules ask for an approval that this version does not have."""
    return rules_of(plan).approved_by != "nobody" and approval_of(plan) is None


def assessments() -> QuerySet[Assessment]:
    """Deputies in their plans, with what a line about one needs."""
    return Assessment.objects.select_related("plan__congress", "mandate__deputy", "group")


def listed_in(plan: Plan, rows: QuerySet[Assessment]) -> list[Assessment]:
    """Return those of the rows that are in the plan. They share it: a join would read its rules for each of them."""
    listed = list(rows.filter(plan=plan).defer("plan__parameters"))
    for about in listed:
        about.plan = plan
    return listed


def taking_part(plan: Plan) -> QuerySet[Assessment]:
    """The assessments of deputies who still take part, in their order."""
    return plan.assessments.filter(participation=Participation.ACTIVE).select_related("mandate__deputy", "group")


def _with_joined(plan: Plan) -> Q:
    return Q(pk=plan.pk) | Q(part_of=plan.pk) & ~Q(state=PlanState.CANCELLED)


def counting_in(plan: Plan) -> QuerySet[Plan]:
    """The plan, and the single meetings that were joined to it."""
    return Plan.objects.filter(_with_joined(plan))


def has_joined() -> Exists:
    """For `annotate` on plans, under this name: it spares `counted_in` its query where no meeting was joined."""
    return Exists(Plan.objects.filter(part_of=OuterRef("pk")))


def counted_in(plan: Plan) -> Q:
    """Selects its assessments, with those of joined meetings, who stand for their entry on the year's own list."""
    # the keys are read first: with a join or a subquery PostgreSQL goes through the rows of the whole city
    plans = list(counting_in(plan).values_list("pk", flat=True)) if getattr(plan, "has_joined", True) else [plan.pk]
    return Q(plan__in=plans) & (Q(replaced_by=None) | Q(replaced_by__plan=F("plan")))


def rules_of(plan: Plan) -> Rules:
    """The plan's parameters, typed."""
    return Rules.of(plan.parameters)


def is_unrated(about: Assessment) -> bool:
    """Return whether the deputy reports in writing under a plan that has no vote on such reports."""
    return about.delivery == Delivery.WRITTEN and not rules_of(about.plan).written_on_ballot


def has_reported() -> Q:
    """Select the assessments that count as reported: by a result, or if not rated, once another of the plan has one."""
    unrated = Q(delivery=Delivery.WRITTEN, plan__parameters__written_on_ballot__value=False)
    counted = Exists(Assessment.objects.filter(plan=OuterRef("plan"), result__isnull=False))
    return Q(result__isnull=False) | Q(unrated, counted, participation=Participation.ACTIVE)


def schedule_of(plan: Plan) -> dict[str, tuple[date, date]]:
    """Stage → (first day, last day), in the order of the stages."""
    days = {entry.stage: (entry.starts_on, entry.due_on) for entry in _schedule_entries(plan)}
    return {stage: days[stage] for stage in known_stages(plan.process) if stage in days}


def due_on(plan: Plan, stage: Stage) -> date | None:
    """The last day of a stage; None when the plan has no such stage."""
    return next((entry.due_on for entry in _schedule_entries(plan) if entry.stage == stage), None)


@once_per_page
def _schedule_entries(plan: Plan) -> list[ScheduleEntry]:
    return list(plan.schedule.all())


def open_term(congress: Congress, year: int | None = None) -> Term | None:
    """The term of `year` as long as it lasts, although the next may have been entered; else the newest open one."""
    if year and (term := term_of_year(congress.pk, year)) and (term.ended_on or date.max) >= timezone.localdate():
        return term
    return congress.terms.filter(ended_on__isnull=True).order_by("-number").first()


def current_closing[C: Closing](kind: type[C], assessment: Assessment) -> C | None:
    """The closing that holds now; None while it is open."""
    rows = kind._default_manager.filter(assessment=assessment, reopened_at=None)  # noqa: SLF001 - Django documents it
    return rows.select_related("closed_by__user").last()


def frozen_facts(plan: Plan) -> dict[str, Any]:
    """What publishing freezes, as plain values; its canonical JSON is what the digest is of."""
    assessments = plan.assessments.select_related("mandate__deputy").order_by("order", "pk")
    written = [about.code for about in assessments if about.delivery == Delivery.WRITTEN]
    terms = ("name", "after", "concerns", "due_on", "counted_from", "months", "days", "outcomes")
    steps = [list(map(str, step)) for step in plan.own_steps.values_list(*terms)]
    return {
        **({"written": written} if written else {}),
        **({"own_steps": steps} if steps else {}),
        "congress": plan.congress.code,
        "year": plan.year,
        "scheme": plan.scheme,
        "title": plan.title,
        "parameters": plan.parameters,
        "content_items": [item.text for item in plan.content_items.all()],
        "schedule": {
            stage: [first.isoformat(), last.isoformat()] for stage, (first, last) in schedule_of(plan).items()
        },
        "deputies": [[a.code, a.subject.plain_name, a.subject.level] for a in assessments],
    }


def heard_with(case: Assessment) -> Q:
    """Those who are evaluated together with a deputy: the group where voters vote, else everybody."""
    together = Q(plan=case.plan_id)
    return together if rules_of(case.plan).evaluators != "voters" else together & Q(group=case.group_id)


@once_per_save
def _lapsed(roles: frozenset[Membership | None]) -> set[int]:
    return lapsed_among(roles)


def acting_reviewers(abouts: Collection[Assessment]) -> list[Membership | None]:
    """Each one's named reviewer. None where the office acts, as after that role has ended or lapsed."""
    named = [about.reviewer for about in abouts]
    lapsed = _lapsed(frozenset(named))
    return [role if role and role.ended_at is None and role.pk not in lapsed else None for role in named]


def reviewers(congress: Congress) -> QuerySet[Membership]:
    """Who can review and inform: the leaders of groups and the organisers, leaders first."""
    roles = (Role.GROUP_LEADER, Role.ORGANISER)
    return (
        in_force()
        .filter(congress=congress, role__in=roles)
        .select_related("user")
        .order_by("role", "pk")  # group_leader before organiser
    )


def has_printed_ballots(plan: Plan) -> bool:
    """Whether a vote of the plan has its slips or ballots, or has been counted. A void one does not count."""
    polls = Poll.objects.filter(code__in=plan.meetings.values("poll_code"))
    is_counted = Q(assessments__result__isnull=False)
    return (
        polls.exclude(state__in=(State.PREPARED, State.VOID)).exists()
        or Plan.objects.filter(is_counted, pk=plan.pk).exists()
        or plan.meetings.filter(tallies__isnull=False).exclude(state="cancelled").exists()
    )


def day_of_review(plan: Plan) -> date | None:
    """Return the day of a review's meeting, if its schedule names a single day."""
    days = schedule_of(plan).get(Stage.MEETING) if plan.process == Process.REVIEW else None
    return days[0] if days and days[0] == days[1] else None
