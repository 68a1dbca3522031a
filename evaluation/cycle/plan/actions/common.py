"""Checks and steps that the actions of several stages share."""

from collections.abc import Mapping
from typing import Any

from django.utils import timezone

from evaluation.base.core.recording import happened_at
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Closing, ContentItem, Plan, ScheduleEntry
from evaluation.cycle.plan.parameters import with_objections
from evaluation.cycle.plan.queries import current_closing, scheme_of
from evaluation.cycle.plan.states import Source
from evaluation.cycle.plan.validation import Schedule

# -- Helpers shared by plan actions.


LONG_REASON = 5000  # characters; for the reasons of a whole plan, whose columns have no limit


def lock_assessments(*assessments: Assessment) -> None:
    """Lock these rows in a fixed order until the action ends, serialising it with any concurrent closing."""
    rows = Assessment.objects.select_for_update().filter(pk__in=[each.pk for each in assessments]).order_by("pk")
    list(rows.values_list("pk", flat=True))


def with_changes(plan: Plan, changes: Mapping[str, Mapping[str, Any]]) -> dict[str, dict[str, Any]]:
    """The plan's parameters with `changes` ({key: {"value": …, "basis": …, "source": …}}) laid over them.

    A value that differs from the scheme's becomes the office's own (source "local"); one that is put back
    to the scheme's takes the scheme's source again: a default is never shown as anybody's rule.
    """
    parameters = {key: dict(entry) for key, entry in plan.parameters.items()}
    preset = scheme_of(plan)
    for key, change in with_objections(changes).items():
        original = preset.parameters.get(key) if preset else None
        if original is not None and original["value"] == change["value"] and not change.get("basis"):
            parameters[key] = dict(original)
        elif key not in parameters or parameters[key]["value"] != change["value"] or "basis" in change:
            source, basis = change.get("source", Source.LOCAL), change.get("basis", "")
            parameters[key] = {"value": change["value"], "source": source, "basis": basis}
    return parameters


def replace_items(plan: Plan, texts: list[str]) -> None:
    """Replace the plan's content items, in this order."""
    plan.content_items.all().delete()
    ContentItem.objects.bulk_create(
        ContentItem(plan=plan, order=order, text=text.strip()) for order, text in enumerate(texts, 1)
    )


def replace_schedule(plan: Plan, schedule: Schedule) -> None:
    """Replace the plan's schedule."""
    plan.schedule.all().delete()
    ScheduleEntry.objects.bulk_create(
        ScheduleEntry(plan=plan, stage=stage, starts_on=first, due_on=last) for stage, (first, last) in schedule.items()
    )


# -- Closing and reopening a deputy's collection or list. Shared by two stages.
#
# The assessment is locked by the action that calls.


def close[C: Closing](kind: type[C], assessment: Assessment, by: Membership) -> C | None:
    """Close it; None when it is closed already, so that a second press changes nothing."""
    if current_closing(kind, assessment):
        return None
    rows = kind._default_manager.filter(assessment=assessment)  # noqa: SLF001 - Django documents it
    return rows.create(assessment=assessment, turn=rows.count() + 1, closed_at=happened_at(by), closed_by=by)


def reopen[C: Closing](kind: type[C], assessment: Assessment, reason: str, by: Membership) -> C | None:
    """Open it again, with a reason; None when it is open. Raises ReasonMissing."""
    why = given_reason(reason)
    row = current_closing(kind, assessment)
    if row is not None:
        row.reopened_at, row.reopened_by, row.reason = timezone.now(), by, why
        row.save(update_fields=["reopened_at", "reopened_by", "reason"])
    return row
