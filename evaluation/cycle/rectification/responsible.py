"""The person responsible for a measure follows a correction of the subject's name."""

import re
from collections.abc import Collection, Sequence

from django.db.models import F, Model, Q

from evaluation.base.roster.models import NameCorrection
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import SEALED
from evaluation.cycle.plan.subjects import named_by_roster
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import OPEN


def on_roster_event(targets: Sequence[Model], **_kwargs: object) -> None:
    """Follow a deputy's name that was corrected on the roster. This is an audit listener."""
    for target in targets:
        if isinstance(target, NameCorrection) and target.deputy_id:
            of_deputy = named_by_roster("assessment__") & Q(assessment__mandate__deputy=target.deputy_id)
            _respell(of_deputy, target.was, target.now)


def before_assessment_saved(instance: Assessment, update_fields: Collection[str] | None, **_kwargs: object) -> None:
    """Follow a name that only the plan holds, when it is about to be replaced."""
    if update_fields and "name" in update_fields:
        was = Assessment.objects.values_list("name", flat=True).get(pk=instance.pk)
        if was and instance.name and was != instance.name:
            _respell(Q(assessment=instance), was, instance.name)


def _respell(of_subject: Q, was: str, now: str) -> None:
    """Replace the whole name, alone or in a list of people. What a sealed year has finished stays as it is."""
    whole_name = re.compile(rf"(?<![^、，,\s]){re.escape(was)}(?![^、，,\s（])")
    items = Item.objects.filter(of_subject, OPEN | ~Q(assessment__plan__state__in=SEALED))
    for key, responsible in items.values_list("pk", "responsible"):
        respelt = whole_name.sub(lambda _match: now, responsible)[: Item.responsible.field.max_length]
        if respelt != responsible:
            Item.objects.filter(pk=key).update(responsible=respelt, lock_version=F("lock_version") + 1)
