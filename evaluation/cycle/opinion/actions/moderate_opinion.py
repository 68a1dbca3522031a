"""The gate: releasing, rewording, referring and setting aside, and the way back from each."""

from collections.abc import Sequence

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.errors import BodyMissing
from evaluation.cycle.opinion.marking import Marker
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import handler, waiting
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.opinion.transitions import PUT_BACK, REFER, RELEASE, RESTORE, REWORD, SET_ASIDE
from evaluation.cycle.plan.models import Assessment


@action(RELEASE)
def release_opinions(*, assessment: Assessment, opinions: Sequence[Opinion], by: Membership) -> Logged[list[Opinion]]:
    """Release those of them that wait, and return them. One with marks that nobody has looked at goes on waiting.

    `by` has read each of them, so the deputy reads them under a group's title too.
    """
    marker, chosen = Marker(assessment), {opinion.pk for opinion in opinions}
    unread = waiting().filter(handler(by), assessment=assessment).only("text", "is_checked")
    clear = [row for row in unread if row.pk in chosen and not marker.holds(row)]
    Opinion.objects.filter(pk__in=[row.pk for row in clear]).update(
        state=OpinionState.KEPT, state_reason="", shows_wording=True
    )
    for row in clear:
        row.state, row.state_reason, row.shows_wording = OpinionState.KEPT, "", True
    return Logged(clear, {"opinions": len(clear)} if clear else None)


@action(REWORD)
def reword_opinion(*, opinion: Opinion, text: str, by: Membership) -> Logged[Opinion]:
    """Say in which words it is passed on. People's numbers are masked even so. Raises EmptyText, TooLong."""
    _word(opinion, checks.clean_text(text, LONGEST_CELL))
    if opinion.state == OpinionState.KEPT:
        _because(opinion, "", shows_wording=True)
    return Logged(opinion)


def _word(opinion: Opinion, text: str) -> None:
    own_words, opinion.text = opinion.own_words, without_numbers(text)
    opinion.original = "" if opinion.text == own_words else own_words
    opinion.is_checked = True
    opinion.save(update_fields=["text", "original", "is_checked"])


@action(RESTORE)
def restore_opinion(*, opinion: Opinion, by: Membership) -> Logged[Opinion]:
    """Take a rewording back. The voter's own words wait again, with their marks."""
    opinion.text, opinion.original, opinion.is_checked = opinion.own_words, "", False
    opinion.save(update_fields=["text", "original", "is_checked"])
    return Logged(_because(opinion, ""))


@action(REFER)
def refer_opinion(*, opinion: Opinion, body: str, by: Membership) -> Logged[Opinion]:
    """Record that it went to another body, which its code then names. The deputy learns nothing. Raises BodyMissing."""
    if not body.strip():
        raise BodyMissing
    if not REFER.moves(opinion):
        return Logged(_because(opinion, body, shows_wording=opinion.shows_wording))
    return Logged(_because(_out_of_topic(opinion), body))


@action(PUT_BACK)
def put_back_opinion(*, opinion: Opinion, by: Membership) -> Logged[Opinion]:
    """Take back a release, a referral or a setting aside: it waits again."""
    if not PUT_BACK.moves(opinion):
        return Logged(_because(opinion, "", shows_wording=opinion.shows_wording))
    return Logged(_because(opinion, ""))


@action(SET_ASIDE)
def set_aside_opinion(*, opinion: Opinion, reason: str, by: Membership) -> Logged[Opinion]:
    """Set an opinion aside with a reason: it stays on record, and counts only if a letter gave it."""
    return Logged(_because(_out_of_topic(opinion), reason))


def _out_of_topic(opinion: Opinion) -> Opinion:
    """Its code must not show what becomes of the others."""
    opinion.topic = None
    opinion.save(update_fields=["topic"])
    return opinion


def _because(opinion: Opinion, reason: str, *, shows_wording: bool = False) -> Opinion:
    opinion.state_reason, opinion.shows_wording = clean_text(reason, 200), shows_wording
    opinion.save(update_fields=["state_reason", "shows_wording"])
    return opinion
