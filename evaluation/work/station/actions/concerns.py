"""Recording, answering and forwarding concerns, until the voter confirms that they are resolved."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from django.urls import reverse

from evaluation.base.cases.photos import save_photos
from evaluation.base.core.codes import new_private_code, private_code_digest
from evaluation.base.core.free_text.submissions import LONGEST, looks_like_spam
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import (
    acting_deputy_id,
    discard_recording,
    entry_of,
    happened_at,
    happened_on,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Department, Mandate, Membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.work.station.concerns.sums import sum_up
from evaluation.work.station.concerns.titles import title_of
from evaluation.work.station.errors import EmptyText, SlipReplaced, TooMany
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.privacy import neutral_name, without_voters_numbers
from evaluation.work.station.queries import RuleBook, deadline_of
from evaluation.work.station.relations import organisers
from evaluation.work.station.searching import index_concern
from evaluation.work.station.states import Channel
from evaluation.work.station.transitions import (
    ANSWER,
    CONFIRM,
    HEAR,
    LENGTHEN,
    NEW_SLIP,
    PASS_ON,
    REFER,
    REOPEN,
    RESTORE,
    SET_ASIDE_IT,
    TAKE_UP,
)
from evaluation.work.station.wording import ENDED_AT_STATION
from evaluation.work.suggestion.actions.raisers import submit, write
from evaluation.work.suggestion.models import Suggestion

if TYPE_CHECKING:
    from collections.abc import Sequence

    from django.core.files.base import File

LOOK_TWICE, TOO_MANY = 10, 60  # daily messages per IP address; a whole village may share one


@dataclass(frozen=True, slots=True)
class Slip:
    """The voter's receipt. The look-up code is shown once and only its hash is stored."""

    concern: Concern
    code: str


@action(HEAR)
def hear(
    *,
    station: Station,
    by: Membership,
    text: str,
    phone: str = "",
    to: Mandate | None = None,
    photos: Sequence[File[bytes]] = (),
    channel: str = Channel.DESK,
    sent_once: str = "",
    sender: str = "",
) -> Logged[Slip]:
    """Record a concern in the voter's own words. `sent_once`: the form's `sending_key`.

    Suspected spam and flooding are flagged for review, so that genuine messages are not lost.
    Raises EmptyText, TooMany, NoPhotograph, SlipReplaced.
    """
    text = clean_text(text, LONGEST)
    if not text:
        raise EmptyText
    code = new_private_code(sent_once and station.code + sent_once)
    digest = private_code_digest(code)
    if sent_once and (known := station.concerns.filter(sent_once=digest[:32]).first()):
        if known.code_digest != digest:
            raise SlipReplaced
        discard_recording(by)
        return Logged(Slip(known, code), None)
    today = happened_on(by)
    sent = Concern.objects.exclude(sender="")  # SQLite uses a partial index only if the query repeats its condition
    before = sent.filter(sender=sender, clock_from=today).count() if sender else 0
    if before >= TOO_MANY:
        raise TooMany
    station.heard += 1
    station.save(update_fields=["heard"])
    concern = Concern.objects.create(
        congress=station.congress,
        station=station,
        number=station.heard,
        channel=channel,
        text=text,
        title=title_of(text),
        clock_from=today,
        addressed_to=to,
        phone=clean_text(phone, 40),
        sender=sender,
        code_digest=digest,
        sent_once=digest[:32],
        doubt=looks_like_spam(text) or ("flood" if before >= LOOK_TWICE else ""),
    )
    if entry_of(by):
        concern.made_on, concern.made_at = today, happened_at(by)
        concern.save(update_fields=["made_on", "made_at"])
    index_concern(concern)
    save_photos(concern, photos)
    sum_up(station.pk, concern.made_on.year)
    return Logged(Slip(concern, code), {"channel": channel}, concern)


@action(NEW_SLIP)
def new_slip(*, concern: Concern, by: Membership) -> Logged[Slip]:
    """Replace a lost receipt with a new look-up code, invalidating the old one."""
    code = new_private_code()
    concern.code_digest = private_code_digest(code)
    concern.save()
    return Logged(Slip(concern, code))


@action(ANSWER)
def answer(*, concern: Concern, by: Membership, words: str) -> Logged[Concern]:
    """Reply to the voter, either directly or after another organisation has responded."""
    _time(concern, by)
    return Logged(concern, {"words": _required_words(words)})


@action(PASS_ON)
def pass_on(
    *, concern: Concern, by: Membership, department: Department | None = None, passed_to: str = "", words: str = ""
) -> Logged[Concern]:
    """Forward to a unit with an account, which replies here, or to an outside body named in `passed_to`."""
    _time(concern, by)
    concern.department = department
    concern.passed_to = department.name if department else _required_words(clean_text(passed_to, 60))
    concern.takes_longer = False
    _clock(concern, by, "department", "passed_to", "takes_longer")
    return Logged(concern, {"words": "：".join(filter(None, (concern.passed_to, clean_text(words, 500))))})


@action(REFER)
def refer(*, concern: Concern, by: Membership, words: str) -> Logged[Concern]:
    """Direct the voter to the petition office, which handles personal complaints and court or arbitration cases."""
    _time(concern, by)
    _tell_office(concern, by)
    return Logged(concern, {"words": _required_words(words)})


@action(SET_ASIDE_IT)
def set_aside(*, concern: Concern, by: Membership, words: str) -> Logged[Concern]:
    """Decline abuse, advertising or nonsense. It is kept with the reason but excluded from annual statistics."""
    _tell_office(concern, by)
    return Logged(concern, {"words": _required_words(words)})


def _tell_office(concern: Concern, by: Membership) -> None:
    """The voter cannot reopen a concern that was declined or referred, so the office checks the station's decision."""
    if by.role in {Role.DEPUTY, Role.KEEPER}:
        announce(
            congress_id=concern.congress_id,
            to=set(organisers(concern.congress_id).values_list("user", flat=True)),
            key=f"concern:{concern.pk}:ended:{concern.steps.count()}",
            text=ENDED_AT_STATION,
            facts={"name": by.user.name, "concern": neutral_name(concern)},
            link=reverse("concern", args=[concern.code]),
        )


@action(RESTORE)
def restore(*, concern: Concern, by: Membership, words: str) -> Logged[Concern]:
    """Send a declined or referred concern back to triage, restarting the deadline."""
    _clock(concern, by)
    return Logged(concern, {"words": _required_words(words)})


@action(TAKE_UP)
def take_up(*, concern: Concern, by: Membership, title: str, proposal: str, situation: str = "") -> Logged[Suggestion]:
    """Turn the concern into a suggestion by one of the station's deputies. The voter can follow its progress.

    Many more people read a suggestion, so the voter's words are not copied: `situation` is in the deputy's own.
    """
    _time(concern, by)
    title, proposal, situation = (without_voters_numbers(concern, text) for text in (title, proposal, situation))
    mandate = Mandate.objects.filter(not_ended(), deputy=acting_deputy_id(by)).order_by("pk")[0]
    concern.taken_up_as = write(
        mandate=mandate,
        by=by,
        title=title,
        situation=situation.strip() or f"见{neutral_name(concern)}。",
        proposal=proposal,
        wished="",
        others=(),
        from_voters=True,
    )
    concern.department, concern.passed_to = None, ""  # the unit no longer replies, so it no longer reads it
    concern.save(update_fields=["taken_up_as", "department", "passed_to"])
    if entry_of(by):  # it was handed in on paper, so there is no draft to work on
        concern.taken_up_as = submit(suggestion=concern.taken_up_as, by=by)
    return Logged(concern.taken_up_as)


@action(LENGTHEN)
def lengthen(*, concern: Concern, by: Membership, words: str) -> Logged[Concern]:
    """Extend the reply deadline. The voter sees the reason. One that has passed stays missed."""
    _time(concern, by)
    concern.takes_longer = True
    concern.save(update_fields=["takes_longer"])
    return Logged(concern, {"words": _required_words(words)})


@action(CONFIRM)
def confirm_solved(*, concern: Concern, by: Membership, words: str = "") -> Logged[Concern]:
    """Mark the concern as resolved. Only the voter can say so; the office may record it."""
    return Logged(concern, {"words": clean_text(words, 500)})


@action(REOPEN)
def reopen(*, concern: Concern, by: Membership, words: str = "") -> Logged[Concern]:
    """Reopen a concern that the voter says is unresolved, restarting the deadline from that day."""
    concern.takes_longer = False
    _clock(concern, by, "takes_longer")
    return Logged(concern, {"words": clean_text(words, 500)})


def _time(concern: Concern, by: Membership) -> None:
    """Set `was_late` if the deadline has passed."""
    if deadline_of(concern, RuleBook(concern.congress_id).on(concern.clock_from)).is_late(happened_on(by)):
        concern.was_late = True
        concern.save(update_fields=["was_late"])


def _clock(concern: Concern, by: Membership, *changed: str) -> None:
    concern.clock_from = happened_on(by)
    concern.save(update_fields=["clock_from", *changed])


def _required_words(words: str) -> str:
    """Clean required text that the voter will see. Raises EmptyText."""
    if not words.strip():
        raise EmptyText
    return clean_text(words, 1000)
