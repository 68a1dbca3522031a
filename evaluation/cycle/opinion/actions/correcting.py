"""Put right a slip in an entry, such as the wrong deputy."""

from datetime import date

from django.utils import timezone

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
    NotCollected,
)
from evaluation.cycle.opinion.marking import Marker
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import (
    built_on,
    closing_of,
    last_heard,
)
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import OpinionState, fields_of
from evaluation.cycle.opinion.transitions import (
    CORRECT,
    RELEASE,
)
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment


@action(CORRECT)
def correct_opinion(
    *,
    opinion: Opinion,
    by: Membership,
    assessment: Assessment | None = None,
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
    if built_on(opinion.assessment.opinions.filter(pk=opinion.pk)):
        raise BuiltOn
    former, about = opinion.assessment, assessment or opinion.assessment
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
    if about != former:
        _check_move(former, about, by)
        recordings_of(opinion).update(about=about.subject.name)
    if "channel" in changed:
        check_channel(about, channel)
    if heard_on:
        check_event_day(heard_on)
    facts: Facts = {"fields": ", ".join(changed), "former": former.subject.name, "day": opinion.heard_on.isoformat()}
    last_days = {one: last_heard(one) for one in (former, about)}
    _change(opinion, changed)
    for one, day in last_days.items():
        _redate_closing(one, day, by)
    refresh(Assessment, [former.pk])
    return Logged(opinion, facts)


def _check_move(former: Assessment, about: Assessment, by: Membership) -> None:
    if about.plan_id != former.plan_id:
        raise NotCollected
    lock_assessments(former, about)
    RELEASE.check(by, about)


def _change(opinion: Opinion, changed: dict[str, object]) -> None:
    """A group is about one deputy and of one kind."""
    for name, value in changed.items():
        setattr(opinion, name, value)
    if changed.keys() & {"assessment", "is_problem", "is_praise"}:
        opinion.topic = None
    is_other_text = opinion.state == OpinionState.KEPT and changed.keys() & {"assessment", "text"}
    if is_other_text and Marker(opinion.assessment)(opinion.text):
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
