"""Actions on the plan behind a single meeting, and on its place in a year."""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.seats.terms import term_on
from evaluation.cycle.plan.actions.choosing import report_in_year
from evaluation.cycle.plan.actions.common import replace_schedule
from evaluation.cycle.plan.actions.editing import add_step, drop_step, offered_steps
from evaluation.cycle.plan.actions.publishing import digest
from evaluation.cycle.plan.errors import CannotJoin, InvalidPlan, ReportedInBoth, VoteFixesRules
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import FROZEN, PARAMETERS, with_defaults, with_objections
from evaluation.cycle.plan.parties import usual_evaluators
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.selection.matching import Matching, reporting_elsewhere
from evaluation.cycle.plan.states import Participation, PlanState, Process, Source, Stage, SubjectKind
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.plan.transitions import CREATE_FOR_MEETING, JOIN_YEAR, LEAVE_YEAR, REVISE_FOR_MEETING
from evaluation.cycle.plan.validation import find_errors
from voting.models import Poll
from voting.states import State

# -- The plan behind a single meeting: its name, its day and the rules of its vote. The office never sees it as a plan.


LONGEST_TITLE = 120
Parameters = dict[str, Mapping[str, Any]]


@action(CREATE_FOR_MEETING)
def create_meeting_plan(
    *,
    congress: Congress,
    title: str,
    day: date,
    by: Membership,
    rules: Mapping[str, Any] | None = None,
    subjects: str = SubjectKind.DEPUTY,
) -> Logged[Plan]:
    """A draft that needs only its subjects before `publish_plan`. Raises InvalidPlan, TextTooLong.

    `rules`: values by the keys of `parameters.Rules`, as a plan stores them.
    """
    plan = Plan.objects.create(
        congress=congress,
        term=term_on(congress.pk, day),
        year=day.year,
        process=Process.MEETING,
        subjects=SubjectKind(subjects).value,
        title=clean_text(title, LONGEST_TITLE),
        parameters=_checked(_usual_rules(congress, subjects), rules or {}, day),
    )
    replace_schedule(plan, {Stage.MEETING: (day, day)})
    return Logged(plan, {"day": day.isoformat()}, about=plan)


@action(REVISE_FOR_MEETING)
def revise_meeting_plan(
    *, plan: Plan, title: str, day: date, by: Membership, rules: Mapping[str, Any] | None = None
) -> Logged[Plan]:
    """Change the name, the day and any rule. Raises InvalidPlan, TextTooLong, ReportsTwice, VoteFixesRules."""
    parameters = _checked(with_defaults(plan.parameters), rules or {}, day)
    changed = sorted(key for key, entry in with_defaults(plan.parameters).items() if parameters[key] != entry)
    if FROZEN.intersection(changed) and _has_vote(plan):
        raise VoteFixesRules
    plan.title, plan.parameters = clean_text(title, LONGEST_TITLE), parameters
    plan.year = plan.year if plan.is_second_report else day.year
    replace_schedule(plan, {Stage.MEETING: (day, day)})
    if plan.state == PlanState.RUNNING:
        report_in_year(plan, list(taking_part(plan)))
        plan.frozen_digest = digest(plan)
    plan.lock_version += 1
    plan.save()
    return Logged(plan, {"day": day.isoformat(), "rules": " ".join(changed), "digest": plan.frozen_digest})


def _usual_rules(congress: Congress, subjects: str) -> Parameters:
    """With values for the rules that a scheme would state, since a single meeting has none."""
    values = {
        "evaluators": usual_evaluators(congress.level, about_deputies=subjects == SubjectKind.DEPUTY),
        "reporting_level": [str(congress.level)],
        "period": "since_elected",
        "sequence": ["report", "questions", "vote"],
        "scale": ["满意", "基本满意", "不满意"],
        "announce": "on_the_spot",
        "reviewed_by": "office",
        **{key: rule.at_first for key, rule in PARAMETERS.items() if rule.off_at_first},
    }
    return with_defaults({key: _entry(value, Source.DEFAULT) for key, value in values.items()})


def _entry(value: object, source: Source) -> dict[str, object]:
    return {"value": value, "source": source.value, "basis": ""}


def _checked(parameters: Parameters, rules: Mapping[str, Any], day: date) -> Parameters:
    if unknown := rules.keys() - PARAMETERS.keys():
        raise KeyError(min(unknown))
    own: Parameters = {
        key: _entry(value, Source.LOCAL) for key, value in rules.items() if value != parameters[key]["value"]
    }
    own = dict(with_objections(own))
    if errors := find_errors({**parameters, **own}, [], {Stage.MEETING: (day, day)}, process=Process.MEETING):
        raise InvalidPlan(errors)
    return {**parameters, **own}


def _has_vote(plan: Plan) -> bool:
    polls = Poll.objects.filter(code__in=plan.meetings.values("poll_code")).exclude(state=State.VOID)
    return polls.exists() or plan.assessments.filter(result__isnull=False).exists()


# -- A single meeting that was held counts in its year. Its rows stay with its own plan, and so under its own rules.
#
# A deputy who stands on both lists has reported once: the year's assessment names the meeting's in `replaced_by`.


Pair = tuple[Assessment, Assessment]  # the year's, and the meeting's


def years_for(congress_id: int) -> QuerySet[Plan]:
    """The running years to which a meeting can belong."""
    running = Plan.objects.years().filter(congress=congress_id, state=PlanState.RUNNING, subjects=SubjectKind.DEPUTY)
    return running.order_by("year", "pk")


def joinable_years(plan: Plan) -> QuerySet[Plan]:
    """Those of the meeting's year, and of the year before, whose meetings may fall in January."""
    return years_for(plan.congress_id).filter(year__in=(plan.year - 1, plan.year))


def on_both_lists(plan: Plan, year: Plan) -> list[Pair]:
    """By the roster's link; or by a name that the roster, or else the year's list, has exactly once."""
    listed = list(year.assessments.select_related("mandate__deputy", "result"))
    by_deputy = {about.mandate.deputy_id: about for about in listed if about.mandate}  # the term may have changed
    by_name = {about.name: about for about in listed if about.name}
    matching, pairs = Matching(plan), []
    for heard in taking_part(plan):
        mandate = heard.mandate or matching.proposed(heard.subject.name)
        if about := by_deputy.get(mandate.deputy_id if mandate else 0) or by_name.get(heard.name):
            pairs.append((about, heard))
    return pairs


@action(JOIN_YEAR)
def join_year(*, plan: Plan, year: Plan, by: Membership) -> Logged[Plan]:
    """Raises CannotJoin, ReportedInBoth."""
    locked = joinable_years(plan).select_for_update(no_key=True).filter(pk=year.pk).first()
    if locked is None or not taking_part(plan).filter(result__isnull=False).exists():
        raise CannotJoin
    pairs = on_both_lists(plan, locked)
    if errors := list(_conflicts(pairs)):
        raise ReportedInBoth(errors)
    for about, heard in pairs:
        _give_way(about, heard)
    plan.part_of = locked
    plan.save(update_fields=["part_of"])
    if has_step(locked, Stage.ARCHIVE) and (step := offered_steps(plan).filter(stage=Stage.ARCHIVE).first()):
        add_step(plan=plan, name=step.name, by=by)  # the year's bundle does not hold its papers
    return Logged(plan, {"year": locked.pk, "deputies": len(pairs)})


@action(LEAVE_YEAR)
def leave_year(*, plan: Plan, by: Membership) -> Logged[Plan]:
    """The meeting stands alone again, and the year waits for its own deputies again."""
    year = Plan.objects.select_for_update(no_key=True).get(pk=plan.part_of_id or 0)
    _come_back(year.assessments.filter(replaced_by__plan=plan))
    Plan.objects.filter(pk=plan.pk).update(part_of=None)
    step = plan.steps.filter(stage=Stage.ARCHIVE, is_optional=True, is_taken=True).first()
    if step and plan.state == PlanState.RUNNING:
        drop_step(plan=plan, name=step.name, by=by)
    return Logged(plan, {"year": year.pk})  # the row still names the year, for those who listen


def release_unheard(year: Plan) -> bool:
    """Whoever no longer has a result at a joined meeting is asked by the year again. Returns whether anybody is."""
    counts = Q(replaced_by__result__isnull=False) & ~Q(replaced_by__plan__state=PlanState.CANCELLED)
    return _come_back(year.assessments.filter(replaced_by__plan__part_of=year).exclude(counts))


def settle_heard(plan: Plan, year: Plan) -> bool:
    """After a joined meeting was counted anew, the year stops asking again. Returns whether anybody was waiting."""
    waiting = [pair for pair in on_both_lists(plan, year) if not (pair[0].replaced_by_id or any(_conflicts([pair])))]
    for about, heard in waiting:
        _give_way(about, heard)
    return bool(waiting)


def _conflicts(pairs: list[Pair]) -> Iterator[str]:
    for about, _heard in pairs:
        is_placed = about.participation == Participation.ACTIVE and about.agenda_items.exists()
        if hasattr(about, "result") or about.participation == Participation.ELSEWHERE:
            yield _("%(name)s already has a result in this year.") % {"name": about.subject.name}
        elif is_placed:
            yield _("%(name)s is on the agenda of another meeting of this year.") % {"name": about.subject.name}


def _give_way(about: Assessment, heard: Assessment) -> None:
    """One who was deferred stays so on the year's list, and is no longer reported as missing."""
    if about.replaced_by_id or not hasattr(heard, "result"):
        return
    was_active, about.replaced_by = about.participation == Participation.ACTIVE, heard
    if was_active:
        about.participation, about.reports_in = Participation.ELSEWHERE, None
    about.save(update_fields=["replaced_by", "participation", "reports_in"])
    if was_active and about.mandate and _is_free(heard, about.mandate):
        Assessment.objects.filter(pk=heard.pk).update(mandate=about.mandate)


def _is_free(heard: Assessment, mandate: Mandate) -> bool:
    return heard.mandate_id is None and not reporting_elsewhere(heard.plan, [mandate])


def _come_back(given_way: QuerySet[Assessment]) -> bool:
    returning = list(given_way.select_related("plan"))
    for about in returning:
        if about.participation == Participation.ELSEWHERE:
            tied = Assessment.objects.filter(pk=about.replaced_by_id or 0, kind=SubjectKind.NAME)
            tied.filter(reports_in=about.plan.year).update(mandate=None)
            about.participation, about.reports_in = Participation.ACTIVE, about.plan.year
        about.replaced_by = None
        about.save(update_fields=["replaced_by", "participation", "reports_in"])
    return bool(returning)
