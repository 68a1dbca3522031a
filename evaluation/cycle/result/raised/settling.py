"""Saying of one thing that was raised whom it concerns, what it is, how it reads and what becomes of it."""

from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass
from typing import Any
from uuid import NAMESPACE_OID, uuid5

from django.db.models import Q, QuerySet

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import AgendaItem, Remark
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.actions.arranging import Placing, arrange_about_nobody, arrange_opinions, clean_label
from evaluation.cycle.opinion.actions.correcting import correct_opinion
from evaluation.cycle.opinion.actions.settling import (
    put_back_opinion,
    refer_opinion,
    release_about_nobody,
    release_opinions,
    reword_opinion,
    set_aside_opinion,
)
from evaluation.cycle.opinion.errors import BodyMissing, BuiltOn, NeedsSubject, NotCollected, NotHandled, ReasonMissing
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import handler, is_cited, raw_reader
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import Nature, OpinionState, fields_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.relations import stands_to
from evaluation.cycle.result.errors import NotHeard
from evaluation.cycle.result.models import RemarkState, VoterRemark
from evaluation.cycle.result.raised.gathering import Assessments, Origin, RaisedState
from evaluation.cycle.result.raised.transitions import SETTLE_RAISED, SPLIT_ABOUT_NOBODY, SPLIT_RAISED
from evaluation.cycle.result.remark_wording import reword

WAITING, PASSED_ON, REFERRED, SET_ASIDE = RaisedState
_LONGEST_REASON = 200
_OF_A_REMARK = {
    WAITING: OpinionState.UNREAD,
    PASSED_ON: OpinionState.KEPT,
    REFERRED: OpinionState.REFERRED,
    SET_ASIDE: OpinionState.SET_ASIDE,
}
_OF_A_COMMENT = {
    WAITING: RemarkState.UNREAD,
    PASSED_ON: RemarkState.PASSED_ON,
    REFERRED: RemarkState.REFERRED,
    SET_ASIDE: RemarkState.WITHHELD,
}


@dataclass(frozen=True, slots=True)
class Settlement:
    """What the office says of one thing. Without `nature`, `wording`, `about` or `topic`, that stays as it is.

    wording  words that somebody has read, and that can go to the deputy
    reason   why it is set aside, or to whom it is referred
    about    the subject to whom it is moved
    topic    its topic across the plan
    """

    state: RaisedState
    nature: str = ""
    wording: str = ""
    reason: str = ""
    about: Assessment | None = None
    topic: str | None = None

    def checked_reason(self) -> str:
        """Return the reason as it is stored. Raises BodyMissing, ReasonMissing, TextTooLong."""
        if self.state not in {REFERRED, SET_ASIDE}:
            return ""
        if not self.reason.strip():
            raise BodyMissing if self.state == REFERRED else ReasonMissing
        return clean_text(self.reason, _LONGEST_REASON)


def turns_in_the_hall(assessments: Sequence[Assessment] | Assessments) -> dict[int, AgendaItem]:
    """Return, by the ID of its assessment, each one's place at the last meeting that has begun."""
    begun = Q(meeting__state__in=(MeetingState.UNDER_WAY, MeetingState.CLOSED))
    turns = AgendaItem.objects.filter(
        begun, assessment__in=assessments, meeting__practice_of=None, meeting__adds_to=None
    )
    return {turn.assessment_id: turn for turn in turns.select_related("meeting").order_by("meeting__starts_at", "pk")}


@atomic_action
def settle(*, assessment: Assessment | None, origin: Origin, settlement: Settlement, by: Membership) -> None:
    """Carry out the settlement of something about `assessment`, whatever its state was. The raw words are kept.

    Raises NotAllowed, BuiltOn, NotHeard, BodyMissing, ReasonMissing, and what the actions on opinions raise.
    """
    if isinstance(origin, Opinion):
        _settle_opinion(Opinion.objects.get(pk=origin.pk), settlement, by)
    elif assessment:
        settle_raised(assessment=assessment, origin=origin, settlement=settlement, by=by)
    else:
        raise NeedsSubject


def placing_of(opinion: Opinion, settlement: Settlement) -> Placing | None:
    """Return what gives the opinion its new kind and topic, or None if it has them. A new kind leaves its group."""
    is_renamed = any(getattr(opinion, name) != value for name, value in fields_of(settlement.nature).items())
    if not is_renamed and settlement.topic is None:
        return None
    nature = Nature(settlement.nature or Nature.UNDECIDED)
    return Placing([opinion.pk], nature, stand_alone=is_renamed and bool(opinion.topic_id), label=settlement.topic)


def arrange(about: Assessment | Plan, placings: Sequence[Placing], by: Membership) -> None:
    """Place opinions about a deputy, or those of a plan that are about nobody."""
    if isinstance(about, Plan):
        arrange_about_nobody(plan=about, placings=placings, by=by)
    else:
        arrange_opinions(assessment=about, placings=placings, by=by)


def release(about: Assessment | Plan, opinions: Sequence[Opinion], by: Membership) -> None:
    """Release opinions about a deputy, or those of a plan that are about nobody."""
    if isinstance(about, Plan):
        release_about_nobody(plan=about, opinions=opinions, by=by)
    else:
        release_opinions(assessment=about, opinions=opinions, by=by)


def _settle_opinion(opinion: Opinion, settlement: Settlement, by: Membership) -> None:
    reason, about = settlement.checked_reason(), settlement.about or opinion.assessment
    is_changed = placing_of(opinion, settlement) or settlement.wording or about != opinion.assessment
    stays_referred = settlement.state == REFERRED and not is_changed
    if opinion.state == OpinionState.SET_ASIDE or (opinion.state == OpinionState.REFERRED and not stays_referred):
        opinion = put_back_opinion(opinion=opinion, by=by)
    if about != opinion.assessment:
        opinion = correct_opinion(opinion=opinion, assessment=about, by=by)
    if placing := placing_of(opinion, settlement):
        arrange(about or opinion.plan, [placing], by)
    if settlement.wording:
        opinion = reword_opinion(opinion=opinion, text=settlement.wording, by=by)
    if settlement.state == REFERRED:
        refer_opinion(opinion=opinion, body=reason, by=by)
    elif settlement.state == SET_ASIDE:
        set_aside_opinion(opinion=opinion, reason=reason, by=by)
    elif settlement.state == PASSED_ON:
        release(about or opinion.plan, [opinion], by)
    elif not opinion.is_waiting:
        put_back_opinion(opinion=opinion, by=by)


@action(SETTLE_RAISED)
def settle_raised(
    *, assessment: Assessment, origin: Remark | VoterRemark, settlement: Settlement, by: Membership
) -> Logged[None]:
    """Settle a remark in the hall or a comment on a ballot; `settle` takes opinions too. The log names neither."""
    rows = _handled(origin, assessment, by)
    row = rows.get()
    if settlement.about and settlement.about != assessment:
        if settlement.about.plan_id != assessment.plan_id:
            raise NotCollected
        if is_cited(rows):
            raise BuiltOn
        SETTLE_RAISED.check(by, settlement.about)
        _move(row, settlement.about)
        SETTLE_RAISED.log(by, settlement.about, {})
    apply_settlement(row, settlement)
    row.save()
    return Logged(None)


def _handled(origin: Origin, about: Assessment, by: Membership) -> QuerySet[Any]:
    """Return it as it is stored now. Raises NotAllowed unless this person reads raw words, or typed these."""
    reads_all = stands_to(about, raw_reader(by))
    match origin:
        case Opinion():
            allowed = handler(by) & Q(assessment=about)
        case Remark():
            allowed = Q(agenda_item__assessment=about) & (Q() if reads_all else Q(by=by))
        case _:
            allowed = Q(assessment=about) if reads_all else Q(pk__in=[])
    rows: QuerySet[Any] = QuerySet(type(origin)).filter(allowed, pk=origin.pk)
    if not rows.exists():
        raise NotAllowed(role=by.get_role_display())
    return rows


def _move(row: Origin, about: Assessment) -> None:
    turn = turns_in_the_hall([about]).get(about.pk)
    if isinstance(row, Remark) and turn:
        row.agenda_item = turn
    elif isinstance(row, VoterRemark) and hasattr(about, "result"):
        row.assessment = about
    else:
        raise NotHeard(name=about.subject.name)


def apply_settlement(row: Remark | VoterRemark, settlement: Settlement) -> None:
    """Put it into the fields of the row, which is not saved. Raises BodyMissing, ReasonMissing, TextTooLong."""
    row.state_reason = settlement.checked_reason()
    for name, value in fields_of(settlement.nature).items():
        setattr(row, name, value)
    if settlement.topic is not None:
        row.label = clean_label(settlement.topic)
    row.state = (_OF_A_REMARK if isinstance(row, Remark) else _OF_A_COMMENT)[settlement.state]
    if settlement.wording:
        _word(row, settlement.wording)
    elif settlement.state == PASSED_ON and isinstance(row, VoterRemark):
        _word(row, row.text)  # masks people's numbers


def _word(row: Origin, text: str) -> None:
    wording = without_numbers(checks.clean_text(text, LONGEST_CELL))
    match row:
        case Opinion():
            row.original, row.text = row.own_words, wording
        case Remark():
            row.wording = "" if wording == row.text else wording
        case _:
            reword(row, wording)


@action(SPLIT_RAISED)
def split_raised(*, assessment: Assessment, origin: Origin, parts: Sequence[str], by: Membership) -> Logged[None]:
    """Make a thing of its own of each part of `origin`, with its source, raw words and answer.

    The parts wait without a nature, unless they were said openly in the hall: those keep the nature of the whole.
    `origin` stays as it is: whoever splits it words it anew. Raises NotAllowed, EmptyText, TooLong, TextTooLong.
    """
    _split(_handled(origin, assessment, by).get(), parts)
    return Logged(None)


@action(SPLIT_ABOUT_NOBODY)
def split_about_nobody(*, plan: Plan, origin: Opinion, parts: Sequence[str], by: Membership) -> Logged[None]:
    """Do `split_raised` for an opinion that concerns no deputy. Raises NotHandled."""
    row = plan.opinions_about_nobody.filter(handler(by), pk=origin.pk).first()
    if row is None:
        raise NotHandled
    _split(row, parts)
    return Logged(None)


def _split(row: Origin, parts: Sequence[str]) -> None:
    for text in parts:
        part = copy(row)
        part.pk, part.state_reason, part.label = None, "", ""
        if isinstance(part, Remark):
            part.text, part.wording, part.state = checks.clean_text(text, LONGEST_CELL), "", OpinionState.KEPT
        else:
            part.is_problem, part.is_public, part.is_praise = False, False, None
            part.state = OpinionState.UNREAD  # the value of both tables
            _word(part, text)
        if isinstance(part, Opinion):
            part.topic, part.shows_wording, part.stands_alone = None, False, False
            if part.joint_code:  # the same part of each deputy's row gets the same code
                part.joint_code = uuid5(NAMESPACE_OID, f"{part.joint_code}:{text}").hex
        part.save(force_insert=True)
        first = "made_on" if isinstance(row, Opinion) else "at" if isinstance(row, Remark) else ""
        if first:  # saving has put today there
            QuerySet(type(row)).filter(pk=part.pk).update(**{first: getattr(row, first)})
