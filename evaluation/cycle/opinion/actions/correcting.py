"""Put right a slip in an entry, such as the wrong deputy."""

from collections.abc import Sequence
from copy import copy
from datetime import date
from itertools import zip_longest
from uuid import uuid4

from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import (
    check_event_day,
    happened_at,
    recording,
    recordings_of,
)
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.checks import check_channel
from evaluation.cycle.opinion.errors import (
    BuiltOn,
    NeedsSubject,
    NotCollected,
)
from evaluation.cycle.opinion.marking import Marker
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import (
    built_on,
    closing_of,
    in_plans,
    last_heard,
)
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import Nature, OpinionState, fields_of
from evaluation.cycle.opinion.transitions import (
    ADD_SUBJECT,
    CORRECT,
    RELEASE,
    RELEASE_ABOUT_NOBODY,
    REMOVE_SUBJECT,
)
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment


@action(CORRECT)
def correct_opinion(
    *,
    opinion: Opinion,
    by: Membership,
    assessment: Assessment | None = None,
    about_nobody: bool = False,
    text: str | None = None,
    nature: str = "",
    channel: str = "",
    heard_on: date | None = None,
    place: str | None = None,
) -> Logged[Opinion]:
    """Change what is given, also after the collection was closed. One that now has marks waits for a look.

    The log names the fields, with the former deputy and day, but no words.
    Raises BuiltOn, NotCollected, ChannelNotInPlan, EmptyText, TooLong, DayInFuture, DayTooEarly.
    """
    _check_unused(opinion)
    plan, former = opinion.plan, opinion.assessment
    about = None if about_nobody else assessment or former
    given: dict[str, object] = {
        "assessment": about,
        "text": opinion.text if text is None else checks.clean_text(text, LONGEST_CELL),
        "channel": channel or opinion.channel,
        "heard_on": heard_on or opinion.heard_on,
        "place": opinion.place if place is None else place.strip(),
        **fields_of(nature),
    }
    changed = {name: value for name, value in given.items() if getattr(opinion, name) != value}
    if not changed:
        return Logged(opinion, facts=None)
    facts: Facts = {"fields": ", ".join(changed), "former": opinion.subject_name, "day": opinion.heard_on.isoformat()}
    if about != former:
        _check_move(opinion, about, by)
        recordings_of(opinion).update(about=about.subject.name if about else "")
        opinion.in_plan = None if about else plan
    if "channel" in changed:
        check_channel(plan, channel)
    if heard_on:
        check_event_day(heard_on)
    last_days = {subject: last_heard(subject) for subject in (former, about) if subject}
    _change(opinion, changed)
    for subject, day in last_days.items():
        _redate_closing(subject, day, by)
    refresh(Assessment, [subject.pk for subject in last_days])
    return Logged(opinion, facts)


@atomic_action
def change_subjects(*, opinions: Sequence[Opinion], subjects: Sequence[Assessment], by: Membership) -> list[Opinion]:
    """Make one opinion, given by its rows, be about these deputies or about nobody. Return its rows as they are then.

    Raises what `correct_opinion` raises.
    """
    staying = [row for row in opinions if row.assessment in subjects]
    leaving = [row for row in opinions if row not in staying]
    coming: list[Assessment | None] = [about for about in subjects if about not in {row.assessment for row in staying}]
    for row, about in zip_longest(leaving, coming if subjects else [None]):
        if row and (about or not staying):
            staying.append(correct_opinion(opinion=row, assessment=about, about_nobody=about is None, by=by))
        elif row:
            remove_subject(opinion=row, by=by)
        elif about:
            staying.append(add_subject(opinion=staying[0], assessment=about, by=by))
    return list(Opinion.objects.filter(pk__in=[row.pk for row in staying]))


@action(ADD_SUBJECT)
def add_subject(*, opinion: Opinion, assessment: Assessment, by: Membership) -> Logged[Opinion]:
    """Say that an opinion is about this deputy too, and return the new row. It waits if it has marks for this reader.

    Raises NotCollected.
    """
    if opinion.assessment is None:
        raise NotCollected
    _check_move(opinion, assessment, by)
    opinion.joint_code = opinion.joint_code or uuid4().hex
    opinion.save(update_fields=["joint_code"])
    row = copy(opinion)
    row.pk, row.resolved, row.resolved_note = None, None, ""
    _change(row, {"assessment": assessment})
    _redate_closing(assessment, None, by)
    return Logged(row, about=row)


@action(REMOVE_SUBJECT)
def remove_subject(*, opinion: Opinion, by: Membership) -> Logged[None]:
    """Delete one deputy's row of an opinion that is about others too. Raises BuiltOn, NeedsSubject."""
    _check_unused(opinion)
    about, rows = opinion.assessment, Opinion.objects.filter(in_plans([opinion.plan]), joint_code=opinion.joint_code)
    other = rows.exclude(pk=opinion.pk).first() if opinion.joint_code else None
    if about is None or other is None:
        raise NeedsSubject
    recordings_of(opinion).update(target_id=other.pk, about=other.subject_name)
    rows.filter(pk=opinion.pk).delete()
    return Logged(None, about=about)


def _check_unused(opinion: Opinion) -> None:
    if built_on(Opinion.objects.filter(pk=opinion.pk)):
        raise BuiltOn


def _check_move(opinion: Opinion, about: Assessment | None, by: Membership) -> None:
    if about is None:
        RELEASE_ABOUT_NOBODY.check(by, opinion.plan)
        return
    if about.plan_id != opinion.plan_id:
        raise NotCollected
    lock_assessments(*filter(None, (opinion.assessment, about)))
    RELEASE.check(by, about)


def _change(opinion: Opinion, changed: dict[str, object]) -> None:
    """A group is about one deputy and of one kind. A problem of conduct that has lost its deputy waits for a kind."""
    for name, value in changed.items():
        setattr(opinion, name, value)
    if changed.keys() & {"assessment", *fields_of(Nature.OTHER)}:
        opinion.topic = None
    is_other_text = opinion.state == OpinionState.KEPT and changed.keys() & {"assessment", "text"}
    is_ownerless = opinion.is_problem and opinion.assessment is None
    if is_ownerless or (is_other_text and Marker(opinion.plan, [opinion.assessment])(opinion.text)):
        opinion.state, opinion.shows_wording = OpinionState.UNREAD, False
    opinion.save()


def _redate_closing(about: Assessment, last_before: date | None, by: Membership) -> None:
    """A collection that ended with its last opinion still does, and none ends before it."""
    closing, last = closing_of(about), last_heard(about)
    if closing is None or last is None:
        return
    closed_on = timezone.localdate(closing.closed_at)
    if closed_on < last or (last < closed_on == last_before and closing.turn == 1):
        closed_at = happened_at(recording(by, on=last))
        OpinionPoster.objects.filter(assessment=about, closed_at=closing.closed_at).update(closed_at=closed_at)
        Recording.objects.filter(pk=closing.recording_id or 0).update(happened_on=last)
        closing.closed_at = closed_at
        closing.save(update_fields=["closed_at"])
