"""Write down opinions that a collector heard, and close or reopen the collection."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Max
from django.utils.translation import gettext as _

from evaluation.base.core.audit import log_events
from evaluation.base.core.recording import (
    THE_OFFICE,
    check_not_before,
    discard_recording,
    owner_of,
    recording_of,
)
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.checks import check_channel, check_collected, check_collecting
from evaluation.cycle.opinion.errors import (
    CollectionOpen,
)
from evaluation.cycle.opinion.models import CollectionClosing, Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import (
    last_heard,
    released_about,
)
from evaluation.cycle.opinion.rules import NO_OPINION, says_nothing
from evaluation.cycle.opinion.states import OpinionState, fields_of
from evaluation.cycle.opinion.transitions import (
    ADD,
    ADD_ABOUT_NOBODY,
    CLOSE,
    REOPEN,
)
from evaluation.cycle.plan.actions.common import close, reopen
from evaluation.cycle.plan.models import Assessment, Plan


@action(ADD)
def add_opinion(
    *,
    assessment: Assessment,
    channel: str,
    heard_on: date,
    text: str,
    by: Membership,
    tags: Sequence[str] = (),
    is_problem: bool = False,
    place: str = "",
    nature: str = "",
) -> Logged[Opinion]:
    """Write down what was heard about a deputy. No raiser's name is asked for. It waits until it is released.

    `nature`: what it is said to be, a value of `Nature`; it takes the place of `is_problem`.
    Raises NotCollected, CollectionClosed, ChannelNotInPlan, EmptyText, TooLong.
    """
    check_collected(assessment)
    opinion = _new_opinion(assessment.plan, assessment, Heard(channel, heard_on, text, place, nature), by)
    opinion.tags = [tag.strip() for tag in tags if tag.strip()]
    opinion.is_problem = fields_of(nature).get("is_problem", is_problem)
    opinion.save()
    return Logged(opinion, {"channel": channel}, opinion)


@action(ADD_ABOUT_NOBODY)
def add_opinion_about_nobody(*, plan: Plan, heard: Heard, by: Membership, tags: Sequence[str] = ()) -> Logged[Opinion]:
    """Do `add_opinion` for one that concerns no deputy. Raises PlanNotCollecting, and what that raises."""
    check_collecting(plan)
    opinion = _new_opinion(plan, None, heard, by)
    opinion.tags = list(tags)
    opinion.save()
    return Logged(opinion, {"channel": heard.channel}, opinion)


@dataclass(frozen=True, slots=True)
class Heard:
    """An opinion to be written down. The fields are the arguments of `add_opinion`, and `Opinion.joint_code`."""

    channel: str
    heard_on: date
    text: str
    place: str = ""
    nature: str = ""
    joint_code: str = ""


@action(ADD)
def add_opinions(*, assessment: Assessment, heard: Sequence[Heard], by: Membership) -> Logged[list[Opinion]]:
    """Do `add_opinion` for many about one deputy, with its refusals and its line in the log for each."""
    check_collected(assessment)
    made = Opinion.objects.bulk_create([_new_opinion(assessment.plan, assessment, one, by) for one in heard])
    for channel in dict.fromkeys(opinion.channel for opinion in made):
        log_events(by, ADD.name, [opinion for opinion in made if opinion.channel == channel], channel=channel)
    return Logged(made, facts=None)


def _new_opinion(plan: Plan, assessment: Assessment | None, heard: Heard, by: Membership) -> Opinion:
    check_channel(plan, heard.channel)
    return Opinion(
        assessment=assessment,
        in_plan=None if assessment else plan,
        joint_code=heard.joint_code,
        channel=heard.channel,
        heard_on=heard.heard_on,
        text=checks.clean_text(heard.text),
        place=heard.place.strip(),
        collector_id=(owner_of(by) or THE_OFFICE).member_id or by.pk,
        **fields_of(heard.nature),
        **first_state(heard.text),
    )


def first_state(text: str, flagged: str = "") -> dict[str, str]:
    """Return the state of a new opinion. It waits to be read, unless it only says that there is none."""
    if says_nothing(text):
        return {"state": OpinionState.SET_ASIDE, "state_reason": NO_OPINION}
    return {"state": OpinionState.QUARANTINED if flagged else OpinionState.UNREAD, "state_reason": flagged}


@action(CLOSE)
def close_collection(*, assessment: Assessment, by: Membership) -> Logged[Assessment]:
    """End the collection about one deputy: nothing more comes in, and its posters come down.

    Closing what is closed changes nothing. Raises NotCollected where the plan has no such stage.
    """
    closing = close(CollectionClosing, assessment, by)
    if closing is None:
        discard_recording(by)
        return Logged(assessment, facts=None)
    if recording := recording_of(by):
        check_not_before(by, last_heard(assessment), _("That is the day of the last opinion."))
        reopened = assessment.collectionclosings.aggregate(last=Max("reopened_at"))["last"]
        check_not_before(by, reopened, _("That is the day on which the collection was reopened."))
        closing.recording = recording
        closing.save(update_fields=["recording"])
    OpinionPoster.objects.filter(assessment=assessment, closed_at=None).update(closed_at=closing.closed_at)
    return Logged(assessment, {"kept": released_about(assessment).count()})


@action(REOPEN)
def reopen_collection(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """Open a collection again that was closed by mistake or too early; the posters that came down hang again.

    Honest only until the meeting at which the deputy reports is ready: its papers carry what was collected.
    Raises CollectionPast, CollectionOpen, ReasonMissing.
    """
    closing = reopen(CollectionClosing, assessment, reason, by)
    if closing is None:
        raise CollectionOpen(name=assessment.subject.name)
    OpinionPoster.objects.filter(assessment=assessment, closed_at=closing.closed_at).update(closed_at=None)
    return Logged(assessment, {"turn": closing.turn})
