"""Change a plan's rules, dates and steps."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from django.db.models import Min, Q, QuerySet
from django.utils import timezone
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.recording import event_day_error
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.common import (
    LONG_REASON,
    replace_items,
    replace_schedule,
    with_changes,
)
from evaluation.cycle.plan.errors import (
    FrozenRule,
    InvalidPlan,
    NothingAmended,
    NotItsTurn,
    StepInUse,
    StepNotOffered,
    VoteFixesRules,
    WrongPaperStages,
)
from evaluation.cycle.plan.from_above import for_a_street
from evaluation.cycle.plan.models import Amendment, Plan, PlanStep, SchemeText
from evaluation.cycle.plan.on_paper import open_to_record, stages_on_paper
from evaluation.cycle.plan.parameters import FROZEN, OF_THE_BALLOT, PARAMETERS, Rules, with_defaults
from evaluation.cycle.plan.parties import city_is_county, lawful_ballot
from evaluation.cycle.plan.queries import has_printed_ballots, schedule_of, taking_part
from evaluation.cycle.plan.recognition import Fact, clean
from evaluation.cycle.plan.schemes.from_text import PUBLIC, read, scheme_in
from evaluation.cycle.plan.schemes.of_record import former_text, own_scheme
from evaluation.cycle.plan.schemes.rescheduling import Days, in_order
from evaluation.cycle.plan.stages import dated_after, stage_title
from evaluation.cycle.plan.states import SEALED, PlanState, Source, Stage
from evaluation.cycle.plan.transitions import ADD_STEP, AMEND, DROP_STEP, EDIT, RECORD_PAPER_STAGES
from evaluation.cycle.plan.validation import Schedule, find_errors

# -- What the office's revised text makes of a copied draft. It is read as an uploaded scheme is.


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
    ordered = in_order(schedule, plan.process)
    overtaken = {stage: days for stage, days in ordered.items() if schedule[stage][1] < days[0]}
    return schedule | overtaken | stated


# -- Changing a plan: a draft as often as one likes, a published plan by amendments with a reason.
#
# Both check the `lock_version` that the writer saw: two clerks never overwrite each other.


Facts = dict[str, Any]


@action(EDIT)
def edit_plan(
    *,
    plan: Plan,
    lock_version: int,
    by: Membership,
    parameters: Mapping[str, Mapping[str, Any]] | None = None,
    content_items: list[str] | None = None,
    schedule: Schedule | None = None,
    title: str | None = None,
    step: str = "",
    own_text: str | None = None,
) -> Logged[Plan]:
    """Save the given parts; None leaves a part unchanged. `step` is the drafting page to mark as done.

    `parameters` maps a key to {"value": …, "basis": where the local rule stands}. Raises ChangedMeanwhile, InvalidPlan.
    `own_text`: of a copied plan, the text that stands in the place of the composed one; empty for none.
    What it states is saved too, unless that part is given.
    """
    if plan.lock_version != lock_version:
        raise ChangedMeanwhile
    dated, text = schedule is not None, clean(own_text or "")
    if revision := revision_of(plan, text) if text and plan.copied_from_id else None:
        parameters = {**revision.parameters, **(parameters or {})}
        content_items, schedule = content_items or revision.items, schedule or revision.schedule
    merged = with_changes(plan, parameters or {})
    items = content_items if content_items is not None else [item.text for item in plan.content_items.all()]
    dates = schedule if schedule is not None else schedule_of(plan)
    if errors := find_errors(merged, items, dates, dated=dated, process=plan.process):
        raise InvalidPlan(errors)
    if content_items is not None:
        replace_items(plan, items)
    if schedule is not None:
        replace_schedule(plan, dates)
    if own_text is not None and plan.copied_from_id:
        SchemeText.objects.filter(plan=plan).delete()
        if revision:
            confirmed_at = None if revision.asks else timezone.now()
            SchemeText.objects.create(
                plan=plan, text=text, pasted=own_text, is_of_record=True, confirmed_at=confirmed_at
            )
    plan.parameters = _with_lawful_majority(plan, merged)
    plan.title = (title or "").strip() or plan.title
    if step and step not in plan.steps_done:
        plan.steps_done = [*plan.steps_done, step]
    plan.lock_version += 1
    plan.save(update_fields=["parameters", "title", "steps_done", "lock_version"])
    return Logged(plan, {"lock_version": plan.lock_version})


def with_holder(plan: Plan, held_by: str) -> dict[str, Facts]:
    """The plan's parameters, once it is said who holds the meeting."""
    return _with_lawful_majority(plan, with_changes(plan, {"held_by": {"value": held_by}}))


def _with_lawful_majority(plan: Plan, parameters: dict[str, Facts]) -> dict[str, Facts]:
    rules = Rules.of(parameters)
    spec = lawful_ballot(
        rules.ballot,
        subjects=plan.subjects,
        evaluators=rules.evaluators,
        at_session=rules.held_by == "session",
        is_weighted=any(group.weight for group in rules.voter_groups),
    )
    return (
        parameters
        if spec == rules.ballot
        else parameters | {"ballot": parameters["ballot"] | {"value": spec.as_json()}}
    )


@action(AMEND)
def amend_plan(
    *,
    plan: Plan,
    lock_version: int,
    reason: str,
    by: Membership,
    parameters: Mapping[str, Mapping[str, Any]] | None = None,
    schedule: Schedule | None = None,
) -> Logged[Amendment]:
    """Change dates or rules that publishing did not freeze, recording the old and new values.

    The ballot, the grades and their rule can be changed until ballots are printed.
    Raises ReasonMissing, ChangedMeanwhile, FrozenRule, VoteFixesRules, InvalidPlan, NothingAmended.
    """
    why = given_reason(reason, longest=LONG_REASON)
    if plan.lock_version != lock_version:
        raise ChangedMeanwhile
    merged = with_changes(plan, parameters or {})
    dates = {**schedule_of(plan), **(schedule or {})}
    before, after = difference(plan, merged, dates)
    changed = set(after.get("parameters", ()))
    if frozen := sorted(changed & FROZEN - OF_THE_BALLOT):
        raise FrozenRule(names=join_words(PARAMETERS[key].label for key in frozen))
    if changed & OF_THE_BALLOT and has_printed_ballots(plan):
        raise VoteFixesRules
    if errors := find_errors(merged, [item.text for item in plan.content_items.all()], dates, process=plan.process):
        raise InvalidPlan(errors)
    if not after:
        raise NothingAmended
    replace_schedule(plan, dates)
    plan.parameters = merged
    plan.lock_version += 1
    plan.save(update_fields=["parameters", "lock_version"])
    amendment = Amendment.objects.create(plan=plan, by=by, reason=why, before=before, after=after)
    return Logged(amendment, {"amendment": amendment.pk})


def difference(plan: Plan, parameters: Mapping[str, Mapping[str, Any]], dates: Schedule) -> tuple[Facts, Facts]:
    """The old and new values of the changed parts."""
    before: Facts = {}
    after: Facts = {}
    old_dates = schedule_of(plan)
    for stage, days in dates.items():
        if old_dates.get(stage) != days:
            before.setdefault("schedule", {})[stage] = [day.isoformat() for day in old_dates.get(stage, ())]
            after.setdefault("schedule", {})[stage] = [day.isoformat() for day in days]
    for key, entry in parameters.items():
        if plan.parameters.get(key) != entry:
            before.setdefault("parameters", {})[key] = plan.parameters.get(key)
            after.setdefault("parameters", {})[key] = entry
    return before, after


# -- Taking a step that the plan's definition offers and does not demand.


AFTER_SEALING = (Stage.RECTIFICATION, Stage.REPORTING)  # whatever else there is changes what was sealed
WITH_THE_REVIEW = (Stage.ARCHIVE, Stage.REPORTING)  # a further rating or a second report has none of its own
# the plans in which a stage has left something on record; later stages are reached by their relations only
WORKED_ON: dict[str, tuple[Q, ...]] = {
    Stage.FEEDBACK: (
        Q(bundles__isnull=False),
        Q(assessments__result__objections__isnull=False),
        Q(letters__key__startswith="feedback_letter", letters__number__isnull=False, letters__withdrawn_because=""),
        Q(final_versions__kind="feedback_letter", final_versions__withdrawn_because=""),
    ),
    Stage.RECTIFICATION: (Q(assessments__items__isnull=False),),
    Stage.ARCHIVE: (Q(bundles__isnull=False),),
    Stage.REPORTING: (
        Q(upward_report__isnull=False),
        Q(letters__key="upward", letters__number__isnull=False, letters__withdrawn_because=""),
    ),
}


def offered_steps(plan: Plan) -> QuerySet[PlanStep]:
    """The optional steps that are still to be had, now or when their turn has come."""
    steps = PlanStep.objects.filter(plan=plan, is_taken=False)
    if plan.rates_again:
        steps = steps.exclude(stage__in=WITH_THE_REVIEW)
    return steps if plan.state == PlanState.RUNNING else steps.filter(stage__in=AFTER_SEALING)


@action(ADD_STEP)
def add_step(*, plan: Plan, name: str, by: Membership) -> Logged[PlanStep]:
    """From now on the plan has this step, with its to-dos, pages and papers. Asked again it changes nothing.

    Raises StepNotOffered, NotItsTurn.
    """
    if taken := PlanStep.objects.filter(plan=plan, name=name, is_optional=True, is_taken=True).first():
        return Logged(taken, facts=None)
    step = offered_steps(plan).filter(name=name).first()
    if step is None:
        raise StepNotOffered
    if step.holds.exists():
        raise NotItsTurn
    step.is_taken = True
    step.save(update_fields=["is_taken"])
    return Logged(step, {"step": name})


def is_worked_on(step: PlanStep) -> bool:
    return any(Plan.objects.filter(rows, pk=step.plan_id).exists() for rows in WORKED_ON.get(step.stage, ()))


@action(DROP_STEP)
def drop_step(*, plan: Plan, name: str, by: Membership) -> Logged[PlanStep]:
    """An optional step was taken by mistake: nobody is asked for it any more. Raises StepNotOffered, StepInUse."""
    step = PlanStep.objects.filter(plan=plan, name=name, is_optional=True).first()
    if step is None:
        raise StepNotOffered
    if not step.is_taken:
        return Logged(step, facts=None)
    if is_worked_on(step):
        raise StepInUse
    step.is_taken = False
    step.save(update_fields=["is_taken"])
    return Logged(step, {"step": name})


# -- Stages that were done on paper before the plan was entered, or beside it.


@action(RECORD_PAPER_STAGES)
def record_paper_stages(
    *, plan: Plan, on_paper: Mapping[str, date], by: Membership, lock_version: int | None = None
) -> Logged[Plan]:
    """These stages, and no others, were done on paper on these days. Leaving one out takes it back.

    In a sealed plan, the stages that held up the sealing keep their days.
    `lock_version`: of the plan that the page showed. Raises ChangedMeanwhile, WrongPaperStages.
    """
    if lock_version not in (None, plan.lock_version):
        raise ChangedMeanwhile
    before = plan.on_paper
    plan.on_paper = checked_stages(plan, on_paper)
    if plan.on_paper == before:
        return Logged(plan, None)
    plan.lock_version += 1
    plan.save(update_fields=["on_paper", "lock_version"])
    return Logged(plan, {"before": as_logged(before), "after": as_logged(plan.on_paper)})


def as_logged(on_paper: Mapping[str, str]) -> str:
    return ", ".join(f"{stage} {day}" for stage, day in on_paper.items())


def checked_stages(plan: Plan, days: Mapping[str, date]) -> dict[str, str]:
    """The days as `Plan.on_paper` keeps them. Raises WrongPaperStages."""
    changeable = open_to_record(plan)
    sealed = stages_on_paper(plan) if plan.state in SEALED else {}
    fixed = {stage: day for stage, day in sealed.items() if stage not in changeable}
    if any(stage not in changeable and day != fixed.get(stage) for stage, day in days.items()):
        raise WrongPaperStages([_("Only this plan's stages before archiving can be recorded here.")])
    marked = fixed | {stage: days[stage] for stage in changeable if stage in days}
    met = Stage.MEETING in marked or taking_part(plan).filter(result__isnull=False).exists()
    held = plan.meetings.filter(state="closed").aggregate(first=Min("starts_at"))["first"]
    errors = []
    for stage, day in marked.items():
        if stage in fixed:
            continue
        if error := event_day_error(day):
            errors.append(_("%(name)s: %(reason)s") % {"name": stage_title(stage), "reason": error})
        follows = dated_after(stage, plan.process)
        if Stage.MEETING in follows and not met:
            errors.append(
                _("“%(stage)s” follows the meeting, which is not recorded yet.") % {"stage": stage_title(stage)}
            )
        is_new = plan.on_paper.get(stage) != day.isoformat()
        if is_new and held and Stage.MEETING in follows and Stage.MEETING not in marked and day < localdate(held):
            errors.append(_too_early(stage, Stage.MEETING))
        errors += [_too_early(stage, earlier) for earlier in follows if marked.get(earlier, day) > day]
    if errors:
        raise WrongPaperStages(errors)
    return {stage: day.isoformat() for stage, day in marked.items()}


def _too_early(later: str, earlier: str) -> str:
    titles = {"later": stage_title(later), "earlier": stage_title(earlier)}
    return _("“%(later)s” is dated before “%(earlier)s”.") % titles
