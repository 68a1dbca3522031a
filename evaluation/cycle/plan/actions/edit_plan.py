"""Changing a plan: a draft as often as one likes, a published plan by amendments with a reason.

Both check the `lock_version` that the writer saw: two clerks never overwrite each other.
"""

from collections.abc import Mapping
from typing import Any

from django.utils import timezone

from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.common import (
    LONG_REASON,
    reason_given,
    replace_items,
    replace_schedule,
    with_changes,
)
from evaluation.cycle.plan.actions.revision import revision_of
from evaluation.cycle.plan.errors import FrozenRule, InvalidPlan, NothingAmended, VoteFixesRules
from evaluation.cycle.plan.models import Amendment, Plan, SchemeText
from evaluation.cycle.plan.parameters import FROZEN, OF_THE_BALLOT, PARAMETERS, Rules
from evaluation.cycle.plan.parties import lawful_ballot
from evaluation.cycle.plan.queries import has_printed_ballots, schedule_of
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.transitions import AMEND, EDIT
from evaluation.cycle.plan.validation import Schedule, find_errors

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
        rules.ballot, subjects=plan.subjects, evaluators=rules.evaluators, at_session=rules.held_by == "session",
        is_weighted=any(group.weight for group in rules.voter_groups),
    )  # fmt: skip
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
    why = reason_given(reason, LONG_REASON)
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
