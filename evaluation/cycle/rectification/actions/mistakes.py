"""Take back what was entered by mistake about rectification."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import pairwise

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from evaluation.base.cases.models import Step
from evaluation.base.core.errors import ChangedMeanwhile, DayTooEarly
from evaluation.base.core.models import AuditEvent, Recording
from evaluation.base.core.recording import check_event_day, recording, recordings_of, withdraw_recordings
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices, moved_to
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification import transitions
from evaluation.cycle.rectification.days import check_day
from evaluation.cycle.rectification.errors import ListedTwice, WordsNeeded
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.following import word_anew
from evaluation.cycle.rectification.transitions import (
    ADD,
    CORRECT,
    DELETE,
    FINISH,
    HAND_IN,
    PLAN,
    REOPEN,
    REPORT,
    RETURN,
    SIGN_OFF,
    still_open,
)

# -- An item that was listed by mistake is deleted; wrong words and days are corrected in place.


IN_ORDER = {HAND_IN.name, FINISH.name, RETURN.name, SIGN_OFF.name, REOPEN.name}  # each answers the one before it
TYPED = {PLAN.name, REPORT.name, *IN_ORDER}
LOGGED = 200  # characters of a former text


@dataclass(frozen=True, slots=True)
class StepEntry:
    """What a step should say. `due_on`: only of a step that sets the measure."""

    day: date
    words: str
    due_on: date | None = None


def only_awaits_words(item: Item) -> bool:
    """Return whether it was sealed as closed, so that nothing but its lost wording can be corrected."""
    return item.is_stale and not Item.objects.filter(still_open.holds, pk=item.pk).exists()


def correctable_steps(item: Item) -> list[Step]:
    """The steps that the office typed. What a deputy or leader entered in person stays theirs."""
    if only_awaits_words(item):
        return []
    steps = item.steps.filter(action__in=TYPED).select_related("by", "recording")
    return [step for step in steps if step.recording or step.by.role == Role.ORGANISER]


@action(DELETE)
def delete_item(*, item: Item, by: Membership) -> Logged[None]:
    """Delete an item with its steps, evidence and scans. A comment that it came from can be listed again."""
    about = item.assessment
    problem = "" if item.is_borrowed else item.problem[:LOGGED]
    logged: Facts = {"item": item.pk, "deputy": str(about), "problem": problem, "state": item.state}
    discard(item)
    return Logged(None, logged, about)


def discard(item: Item) -> None:
    """The problems that were part of it await a decision again."""
    delete_files(item.evidence.all())
    delete_notices(item.congress_id, item.code)
    withdraw_recordings(recordings_of(item))
    item.delete()


@action(CORRECT)
def correct_item(
    *,
    item: Item,
    problem: str,
    lock_version: int,
    by: Membership,
    listed_on: date | None = None,
    responsible: str = "",
    steps: Mapping[int, StepEntry] | None = None,
    source: str = "",
) -> Logged[Item]:
    """Correct the problem, and `correctable_steps` by their keys. No step is added, so no paper gets a new date.

    `source` counts only for an item that `has_typed_source`.
    Raises ChangedMeanwhile, WordsNeeded, ListedTwice, DayInFuture, DayTooEarly.
    """
    problem, known, entries = problem.strip(), {step.pk: step for step in correctable_steps(item)}, steps or {}
    if item.lock_version != lock_version or not entries.keys() <= known.keys():
        raise ChangedMeanwhile
    if not problem or not all(entry.words.strip() for entry in entries.values()):
        raise WordsNeeded(field=gettext("Written details"))
    if problem != item.problem and item.assessment.items.filter(problem=problem).exists():
        raise ListedTwice
    before = _entries_of(item)
    source, listed_on = ("", None) if only_awaits_words(item) else (source, listed_on)
    if source and item.has_typed_source:
        item.source = source
    word_anew(item, problem, by)
    if listed_on and listed_on != timezone.localdate(item.made_at):
        _check_day(item, listed_on, by)
        item.made_at = moved_to(item.made_at, listed_on)
        recordings_of(item).filter(action=ADD.name).update(happened_on=listed_on)
    for number, entry in entries.items():
        _correct_step(item, known[number], entry, by)
    _check_order(item, before)
    planned = item.steps.filter(action=PLAN.name).last()
    if planned and planned.pk in entries:
        if str(planned.due_on or "") != before[f"step{planned.pk}_due_on"]:
            item.due_on, item.proposed_due_on, item.escalated_at = planned.due_on, None, None
            item.due_words = ""
        item.measure = planned.words
        item.responsible = responsible.strip() or item.responsible
    item.lock_version += 1
    item.save()
    after = _entries_of(item)
    former = {f"{name}_was": value[:LOGGED] for name, value in before.items() if value != after[name]}
    if (item.opinion_id or item.written_id or item.remark_id) and "problem_was" in former:
        former["problem_was"] = ""  # the source keeps the voter's words, for fewer readers than the log has
    return Logged(item, former or None)


def _entries_of(item: Item) -> dict[str, str]:
    entries = {"problem": item.problem, "responsible": item.responsible, "day": str(timezone.localdate(item.made_at))}
    entries["source"] = item.source
    for step in item.steps.all():
        entries[f"step{step.pk}_day"], entries[f"step{step.pk}_words"] = str(timezone.localdate(step.at)), step.words
        entries[f"step{step.pk}_due_on"] = str(step.due_on or "")
    return entries


def _check_day(item: Item, day: date, by: Membership) -> None:
    check_event_day(day)
    check_day(recording(by, on=day), item.assessment)


def _correct_step(item: Item, step: Step, entry: StepEntry, by: Membership) -> None:
    if entry.day != timezone.localdate(step.at):
        _check_day(item, entry.day, by)
        step.at = moved_to(step.at, entry.day)
        Recording.objects.filter(pk=step.recording_id or 0).update(happened_on=entry.day)
    step.words = entry.words.strip()
    if step.action == PLAN.name:
        step.due_on = entry.due_on or step.due_on
    step.save()


def _check_order(item: Item, before: Mapping[str, str]) -> None:
    steps = item.steps.filter(action__in=IN_ORDER)
    days = [(timezone.localdate(step.at), before[f"step{step.pk}_day"]) for step in steps]
    for (first, first_was), (day, was) in pairwise(days):
        if day < first and (str(first), str(day)) != (first_was, was):
            event = gettext("That is the day of the step before it.")
            raise DayTooEarly(day=date_format(day), first=date_format(first), event=event)


# -- An item that was carried over goes back to the year that it came from.


@action(transitions.TAKE_BACK_CARRY_OVER)
def take_back_carry_over(*, item: Item, reason: str, by: Membership) -> Logged[Item]:
    """`item`: the one in the later year. It goes, and what was entered on it moves to the earlier one.

    Raises ReasonMissing.
    """
    why, about, earlier = given_reason(reason), item.assessment, Item.objects.get(went_to=item)
    earlier.steps.filter(action=transitions.CARRY_OVER.name).delete()
    if item.steps.filter(action=transitions.PLAN.name).exists():
        earlier.measure, earlier.responsible, earlier.due_on = item.measure, item.responsible, item.due_on
        earlier.due_words = item.due_words
    Step.objects.filter(case=item).update(case=earlier)
    item.evidence.update(item=earlier)
    item.disputes.update(item=earlier)
    earlier.state, earlier.lock_version = transitions.state_by_steps(earlier), earlier.lock_version + 1
    earlier.save()
    discard(item)
    refresh(Assessment, [earlier.assessment_id])
    return Logged(earlier, {"item": earlier.pk, "reason": why}, about)


def taken_back_from(assessments: Sequence[Assessment]) -> set[int]:
    """The items that are not carried over to these again when their year's process starts anew."""
    events = AuditEvent.objects.filter(
        action=transitions.TAKE_BACK_CARRY_OVER.name,
        target_type="plan.assessment",
        target_id__in=[about.pk for about in assessments],
    )
    return {event.facts["item"] for event in events}
