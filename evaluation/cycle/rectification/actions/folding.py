"""An item that is merged or not taken up is folded into the decision, and returns when that is taken back.

It returns as new rows under its old code: a database that was moved or rebuilt may have given its keys to others.
"""

from collections.abc import Collection
from copy import copy
from datetime import date
from typing import Any

from django.db.models import Model
from django.utils import timezone

from evaluation.base.cases.models import Step
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import entry_of, recording, recordings_of, withdraw_recordings
from evaluation.base.roster.models import Membership
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.mistakes import discard
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.following import is_wording, source_of, standing_words
from evaluation.cycle.rectification.states import WITH_THE_DEPUTY, ItemState
from evaluation.cycle.rectification.transitions import PLAN

LINKS = ("opinion_id", "remark_id", "written_id", "point")
_PLANNED = ("measure", "responsible", "due_on", "due_words", "proposed_due_on", "state")
_OF_ITEM = (
    *_PLANNED,
    "code",
    "made_at",
    "source",
    "escalated_at",
    "lock_version",
    "is_proposal",
    "is_of_office",
    "is_borrowed",
    "is_unconfirmed",
)
_OF_STEP = ("at", "by_id", "action", "words", "due_on", "due_words", "recording_id", "undone_action")


def fold(item: Item, whole: Item | None, by: Membership, overruled: Collection[str] = ()) -> dict[str, Any]:
    """Return `Decision.folded` for an item that is about to be deleted.

    `whole` takes over what it promised, except in the fields that are `overruled`.
    """
    if whole is None:  # the items that had joined it would be lost with it
        while part := item.parts.filter(folded__isnull=False).last():
            _unfold(part)
            part.delete()
            item.refresh_from_db()
    entries = list(recordings_of(item).values_list("pk", flat=True))
    Recording.objects.filter(pk__in=entries).update(withdrawn_at=timezone.now())  # here, so that their scans stay
    return {
        "item": _values(item, *_OF_ITEM),
        "problem": "" if item.is_borrowed and source_of(item) else item.problem,  # a voter's words may be withdrawn
        "steps": [_values(step, *_OF_STEP) for step in item.steps.all()],
        "recordings": entries,
        "joined": _join(item, whole, by, overruled) if whole else None,
    }


def unfold(decision: Decision, by: Membership) -> Item | None:
    """List its item again. Items that joined the same one later are taken out first, and then join it anew.

    Return the item that it had joined, if that keeps a joined measure which somebody has changed since.
    """
    whole, lifted = decision.part_of, []
    if whole and whole.state in WITH_THE_DEPUTY:
        for other in whole.parts.filter(pk__gt=decision.pk, folded__isnull=False).reverse():
            other.refresh_from_db()
            lifted.append((other, *_unfold(other)))
    decision.refresh_from_db()
    returned, kept = _unfold(decision)
    for other, item, overruled in reversed(lifted):
        if item:
            item.refresh_from_db()
            other.folded = fold(item, other.part_of, by, overruled)
            other.save(update_fields=["folded"])
            discard(item)
    return whole if returned and returned.measure and "measure" in kept else None


def _values(row: Model, *names: str) -> dict[str, Any]:
    values = {name: getattr(row, name) for name in names}
    return {name: value.isoformat() if isinstance(value, date) else value for name, value in values.items()}


def _join(part: Item, whole: Item, by: Membership, overruled: Collection[str]) -> dict[str, Any]:
    moved = {name: list(getattr(part, name).values_list("pk", flat=True)) for name in ("parts", "disputes")}
    part.parts.update(part_of=whole)
    part.disputes.update(item=whole)
    whole.refresh_from_db()
    before, plans = _values(whole, *_PLANNED, "escalated_at"), whole.steps.filter(action=PLAN.name).count()
    promised = copy(part)
    for name in overruled:
        setattr(promised, name, getattr(whole, name))
    _hand_over(promised, whole, by)
    whole.refresh_from_db()
    return {**moved, "before": before, "after": _values(whole, *_PLANNED), "plans": plans}


def _hand_over(part: Item, whole: Item, by: Membership) -> None:
    """What was promised for the part is promised for the whole, by the earlier of their days."""
    due_on = min(filter(None, (whole.due_on, part.due_on)), default=None)
    is_new = part.measure not in whole.measure
    if is_new or (part.measure and due_on != whole.due_on):
        planned = (step.at for item in (part, whole) for step in item.steps.filter(action=PLAN.name))
        written_at = max(planned, default=None)  # the deputy has not written anything anew
        plan_item(
            item=whole,
            measure="；".join(filter(None, (whole.measure.rstrip("。；"), part.measure))) if is_new else whole.measure,
            responsible=whole.responsible or part.responsible,
            due_on=due_on,
            due_words=whole.due_words or part.due_words,
            lock_version=whole.lock_version,
            by=by if entry_of(by) else recording(by, on=timezone.localdate(written_at)),
        )


def _unfold(decision: Decision) -> tuple[Item | None, set[str]]:
    """Return the item, unless the same problem has been listed meanwhile, and what `_set_back` returns."""
    folded, source = decision.folded or {}, source_of(decision)
    problem = folded["problem"] or (source and standing_words(source)) or decision.problem
    if decision.assessment.items.filter(problem=problem).exists():
        return None, set()
    values = folded["item"] | {name: getattr(decision, name) for name in (*LINKS, "source_digest")}
    values |= {"state": ItemState.UNDER_WAY} if values["measure"] else {}  # a sheet gives one as it merges
    values["is_stale"] = values["is_borrowed"] and not is_wording(problem)
    item = Item.objects.create(assessment=decision.assessment, problem=problem, **values)
    Item.objects.filter(pk=item.pk).update(made_at=values["made_at"])
    Step.objects.bulk_create(Step(case=item, **step) for step in folded["steps"])
    Recording.objects.filter(pk__in=folded["recordings"]).update(target_id=item.pk, withdrawn_at=None)
    if whole := decision.part_of:
        joined = folded["joined"]
        Decision.stored.filter(part_of=whole, pk__in=joined["parts"]).update(part_of=item)
        whole.disputes.filter(pk__in=joined["disputes"]).update(item=item)
        if whole.state in WITH_THE_DEPUTY:
            return item, _set_back(whole, item.measure, joined)
        if whole.measure != joined["after"]["measure"]:
            return item, {"measure"}
    return item, set()


def _set_back(whole: Item, measure: str, joined: dict[str, Any]) -> set[str]:
    """Undo what a merge did to an item and its history. Return the fields that stay as somebody changed them since."""
    before, after = ({"due_words": ""} | joined[when] for when in ("before", "after"))  # earlier releases stored none
    now = _values(whole, *_PLANNED)
    overruled = {name for name in ("measure", "responsible", "due_on", "due_words") if now[name] != after[name]}
    if after.items() <= before.items() or (overruled and not before["measure"]):
        return overruled
    left = {name: before[name] if now[name] == after[name] else now[name] for name in _PLANNED}
    if left["due_on"]:
        left["due_words"] = ""
    if "due_on" in overruled:
        left["proposed_due_on"] = now["proposed_due_on"]
    elif left["due_on"] != now["due_on"]:
        left["escalated_at"] = before["escalated_at"]
    if "measure" in overruled and measure not in before["measure"] and (rest := _without(whole.measure, measure)):
        left["measure"] = rest
    Item.objects.filter(pk=whole.pk).update(**left, lock_version=whole.lock_version + 1)
    keys = list(whole.steps.filter(action=PLAN.name).values_list("pk", flat=True))[joined["plans"] :]
    since = Step.objects.filter(pk__in=keys)
    if len(keys) > 1 or not overruled:  # else the step of the merge was corrected in place
        merging = since.filter(pk__in=keys[:1]) if before["measure"] else since
        withdraw_recordings(recordings_of(whole).filter(pk__in=merging.values("recording")))
        merging.delete()
    since.filter(words=now["measure"]).update(words=left["measure"])
    since.filter(due_on=now["due_on"], due_words=now["due_words"]).update(
        due_on=left["due_on"], due_words=left["due_words"]
    )
    return {name for name in overruled if left[name] == now[name]}


def _without(whole: str, part: str) -> str:
    """Return the other clauses of a measure; empty unless the part stands in it as clauses of its own."""
    clauses, struck = (f"；{text.rstrip('。；')}；" for text in (whole, part))
    return clauses.replace(struck, "；", 1).strip("；") if struck in clauses else ""
