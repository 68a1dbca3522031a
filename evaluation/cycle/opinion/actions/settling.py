"""Release, reword, refer and set aside opinions, with the way back from each."""

from collections.abc import Sequence

from django.db.models import QuerySet

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.errors import (
    BodyMissing,
    NeedsSubject,
)
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import (
    handler,
    waiting,
)
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.opinion.transitions import (
    PUT_BACK,
    REFER,
    RELEASE,
    RELEASE_ABOUT_NOBODY,
    RESTORE,
    REWORD,
    SET_ASIDE,
)
from evaluation.cycle.plan.models import Assessment, Plan


@action(RELEASE)
def release_opinions(*, assessment: Assessment, opinions: Sequence[Opinion], by: Membership) -> Logged[list[Opinion]]:
    """Release those of them that wait, and return them. `by` has read each. People's numbers are masked."""
    return _release(waiting().filter(handler(by), assessment=assessment), opinions)


@action(RELEASE_ABOUT_NOBODY)
def release_about_nobody(*, plan: Plan, opinions: Sequence[Opinion], by: Membership) -> Logged[list[Opinion]]:
    """Do `release_opinions` for opinions that concern no deputy. Raises NeedsSubject."""
    unread = waiting().filter(handler(by), in_plan=plan)
    if unread.filter(pk__in=[opinion.pk for opinion in opinions], is_problem=True).exists():
        raise NeedsSubject
    return _release(unread, opinions)


def _release(unread: QuerySet[Opinion], opinions: Sequence[Opinion]) -> Logged[list[Opinion]]:
    chosen = {opinion.pk for opinion in opinions}
    read = [row for row in unread.only("text", "original") if row.pk in chosen]
    Opinion.objects.filter(pk__in=[row.pk for row in read]).update(
        state=OpinionState.KEPT, state_reason="", shows_wording=True
    )
    for row in read:
        row.state, row.state_reason, row.shows_wording = OpinionState.KEPT, "", True
        if without_numbers(row.text) != row.text:
            _word(row, row.text)
    return Logged(read, {"opinions": len(read)} if read else None)


@action(REWORD)
def reword_opinion(*, opinion: Opinion, text: str, by: Membership) -> Logged[Opinion]:
    """Say in which words it is passed on. People's numbers are masked even so. Raises EmptyText, TooLong."""
    _word(opinion, checks.clean_text(text, LONGEST_CELL))
    if opinion.state == OpinionState.KEPT:
        opinion.shows_wording = True
        opinion.save(update_fields=["shows_wording"])
    return Logged(opinion)


def _word(opinion: Opinion, text: str) -> None:
    own_words, opinion.text = opinion.own_words, without_numbers(text)
    opinion.original = "" if opinion.text == own_words else own_words
    opinion.save(update_fields=["text", "original"])


@action(RESTORE)
def restore_opinion(*, opinion: Opinion, by: Membership) -> Logged[Opinion]:
    """Take a rewording back. The voter's own words wait again, with their marks."""
    opinion.text, opinion.original = opinion.own_words, ""
    opinion.save(update_fields=["text", "original"])
    return Logged(_because(opinion, ""))


@action(REFER)
def refer_opinion(*, opinion: Opinion, body: str, by: Membership) -> Logged[Opinion]:
    """Record that it went to another body, which its code then names. The deputy learns nothing. Raises BodyMissing."""
    if not body.strip():
        raise BodyMissing
    if not REFER.moves(opinion):
        return Logged(_settle_after_sealing(opinion, OpinionState.REFERRED, body))
    return Logged(_because(_out_of_topic(opinion), body))


@action(PUT_BACK)
def put_back_opinion(*, opinion: Opinion, by: Membership) -> Logged[Opinion]:
    """Take back a release, a referral or a setting aside: it waits again."""
    if not PUT_BACK.moves(opinion):
        return Logged(_settle_after_sealing(opinion, "", ""))
    return Logged(_because(opinion, ""))


@action(SET_ASIDE)
def set_aside_opinion(*, opinion: Opinion, reason: str, by: Membership) -> Logged[Opinion]:
    """Set an opinion aside with a reason: it stays on record, and counts only if a letter gave it."""
    if not SET_ASIDE.moves(opinion):
        return Logged(_settle_after_sealing(opinion, OpinionState.SET_ASIDE, reason))
    return Logged(_because(_out_of_topic(opinion), reason))


def _settle_after_sealing(opinion: Opinion, later_state: str, reason: str) -> Opinion:
    opinion.later_state, opinion.state_reason = later_state, clean_text(reason, 200)
    opinion.save(update_fields=["later_state", "state_reason"])
    return opinion


def _out_of_topic(opinion: Opinion) -> Opinion:
    """Its code must not show what becomes of the others."""
    opinion.topic = None
    opinion.save(update_fields=["topic"])
    return opinion


def _because(opinion: Opinion, reason: str) -> Opinion:
    opinion.state_reason, opinion.shows_wording = clean_text(reason, 200), False
    opinion.save(update_fields=["state_reason", "shows_wording"])
    return opinion
