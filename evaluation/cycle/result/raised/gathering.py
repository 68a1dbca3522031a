"""The one query over opinions, remarks in the hall and comments on ballots. Letters, lists and counts read it."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from hashlib import sha256
from itertools import chain
from typing import Any

from django.db.models import F, Q, QuerySet, TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import about_or_in
from evaluation.cycle.opinion.states import Channel, Nature, OpinionState, nature_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.result.models import RemarkState, VoterRemark

Origin = Opinion | Remark | VoterRemark
Assessments = Sequence[int] | QuerySet[Assessment]
BALLOT = "ballot"
NO_SUBJECT = 0  # in place of the ID of an assessment, for an opinion about nobody
SOURCES: dict[str, Any] = {
    **dict(Channel.choices),
    RemarkKind.COMMENT: _("Comment in the hall"),
    RemarkKind.QUESTION: _("Question in the hall"),
    RemarkKind.LEADERSHIP: RemarkKind.LEADERSHIP.label,
    BALLOT: _("Comment on a ballot"),
}


class RaisedState(TextChoices):
    WAITING = "waiting", pgettext_lazy("opinion", "Not read yet")
    PASSED_ON = "passed_on", pgettext_lazy("opinion", "Released")
    REFERRED = "referred", pgettext_lazy("opinion", "Referred")
    SET_ASIDE = "set_aside", _("Set aside")


_STATES: dict[str, RaisedState] = {
    OpinionState.KEPT: RaisedState.PASSED_ON,
    OpinionState.REFERRED: RaisedState.REFERRED,
    OpinionState.SET_ASIDE: RaisedState.SET_ASIDE,
    RemarkState.PASSED_ON: RaisedState.PASSED_ON,
    RemarkState.WITHHELD: RaisedState.SET_ASIDE,
}
PASSED_ON_STATES = tuple(stored for stored, state in _STATES.items() if state == RaisedState.PASSED_ON)


@dataclass(frozen=True, slots=True)
class Raised:
    """One thing that was raised. `everything_raised` explains the fields."""

    key: str
    origin: Origin
    assessment_id: int
    source: str
    nature: Nature
    state: RaisedState
    wording: str
    title: str = ""
    reason: str = ""
    matters_topic: str = ""  # set only by `ranking.with_topics_of_matters`

    @property
    def statement(self) -> str:
        """Return what the entries of one opinion about several subjects share. Totals count each once."""
        return getattr(self.origin, "joint_code", "") or self.key

    @property
    def topic(self) -> str:
        """Return its topic across the plan, which is only a label. `title` is that of its group."""
        return self.matters_topic or self.origin.label

    @property
    def is_passed_on(self) -> bool:
        return self.state == RaisedState.PASSED_ON

    @property
    def is_put_away(self) -> bool:
        return self.state in {RaisedState.REFERRED, RaisedState.SET_ASIDE}

    @property
    def shares_wording(self) -> bool:
        """Return whether its topic is all that the deputy reads of it."""
        return self.is_passed_on and self.wording == (self.title or self.topic)

    @property
    def is_problem(self) -> bool:
        return self.nature == Nature.PROBLEM

    @property
    def is_public(self) -> bool:
        return self.nature == Nature.PUBLIC

    @property
    def is_collected(self) -> bool:
        """Whether it came in by the collection of opinions, on whatever day, and not in the hall or on a ballot."""
        return isinstance(self.origin, Opinion)


def everything_raised(
    assessments: Assessments, opinions: Q | None = None, *, nobody_in: Sequence[int] | QuerySet[Plan] = ()
) -> dict[int, list[Raised]]:
    """Return, by the ID of each assessment, each thing that was raised about it, in any state. Three queries.

    The opinions about nobody of the plans in `nobody_in` stand under `NO_SUBJECT`.
    Opinions come first, then remarks in the hall, then comments on ballots, these sorted by their text.

    key            stable, and unique in a plan; for the office's forms only
    origin         its row, which holds the raw words: for the office alone
    assessment_id  the deputy or other subject
    source         the `Channel` of an opinion, the `RemarkKind` of a remark in the hall, or `BALLOT`
    nature         its kind; undecided only while it is not passed on
    state          exactly one `RaisedState`; the states add up to all that came in
    wording        the one wording that was passed on, which any page or paper may show; empty in any other state
    title          of the group that a passed-on opinion is in; else empty
    reason         why it was set aside, or to whom it was referred: for the office alone

    The wording is changed by one action: `evaluation.cycle.result.raised.actions.reword_raised`.
    """
    gathered: dict[int, list[Raised]] = defaultdict(list)
    collected = _opinions(Q(opinions or Q(), about_or_in(assessments, nobody_in)))
    for raised in (*collected, *_remarks(assessments), *_comments(assessments)):
        gathered[raised.assessment_id].append(raised)
    return gathered


def about_nobody(plans: Sequence[int] | QuerySet[Plan]) -> list[Raised]:
    """Return the opinions of these plans that concern no subject, in any state. One query."""
    return list(_opinions(Q(in_plan__in=plans)))


def once_each(entries: Iterable[Raised]) -> list[Raised]:
    """Return the entries with one for each opinion, however many subjects it is about. Every total counts these."""
    first: dict[str, Raised] = {}
    for raised in entries:
        first.setdefault(raised.statement, raised)
    return list(first.values())


def raised_in(plan: Plan) -> list[Raised]:
    """Return all that was raised in a plan, in any state, with an entry for each subject: see `once_each`."""
    gathered = everything_raised(Assessment.objects.filter(plan=plan).order_by(), nobody_in=[plan.pk])
    return list(chain.from_iterable(gathered.values()))


def passed_on_in(plan: Plan, opinions: Q) -> list[Raised]:
    """Return what was passed on in a plan. `opinions` leaves the other opinions unread."""
    gathered = everything_raised(Assessment.objects.filter(plan=plan).order_by(), opinions, nobody_in=[plan.pk])
    return [raised for raised in chain.from_iterable(gathered.values()) if raised.is_passed_on]


def passed_on(assessments: Assessments, opinions: Q | None = None) -> dict[int, list[Raised]]:
    """Return the part of `everything_raised` that a deputy, a paper or rectification learns of.

    `opinions` leaves the other opinions unread: a city has thousands.
    """
    gathered: dict[int, list[Raised]] = defaultdict(list)
    for about, entries in everything_raised(assessments, opinions).items():
        gathered[about] = [raised for raised in entries if raised.is_passed_on]
    return gathered


def _opinions(wanted: Q) -> Iterator[Raised]:
    for opinion in Opinion.objects.filter(wanted).select_related("topic").order_by("pk"):
        state = _STATES.get(opinion.state, RaisedState.WAITING)
        is_passed_on = state == RaisedState.PASSED_ON
        title = opinion.topic.title if opinion.topic and is_passed_on else ""
        wording = opinion.text if opinion.shows_wording else title or opinion.text
        yield Raised(
            key=f"opinion-{opinion.pk}",
            origin=opinion,
            assessment_id=opinion.assessment_id or NO_SUBJECT,
            source=opinion.channel,
            nature=opinion.nature,
            state=state,
            wording=wording if is_passed_on else "",
            title=title,
            reason="" if opinion.is_waiting else opinion.state_reason,
        )


def spoken() -> QuerySet[Remark]:
    """Return the remarks in the hall. A leader's closing words are among them only where they ask for something."""
    counts = Q(is_problem=True) | Q(is_public=True) | ~Q(kind=RemarkKind.LEADERSHIP)
    return Remark.objects.filter(counts, agenda_item__meeting__practice_of=None)


def _remarks(assessments: Assessments) -> Iterator[Raised]:
    remarks = spoken().filter(agenda_item__assessment__in=assessments)
    for remark in remarks.annotate(about=F("agenda_item__assessment")).order_by("pk"):
        state = _STATES.get(remark.state, RaisedState.WAITING)
        yield Raised(
            key=f"remark-{remark.pk}",
            origin=remark,
            assessment_id=remark.about,
            source=remark.kind,
            nature=remark.nature,
            state=state,
            wording=without_numbers(remark.wording or remark.text) if state == RaisedState.PASSED_ON else "",
            reason=remark.state_reason,
        )


def key_stem(comment: VoterRemark) -> str:
    """Return how the keys of all comments with its raw words begin."""
    return "ballot-" + sha256(f"{comment.assessment_id}:{comment.own_words}".encode()).hexdigest()[:12]


def _comments(assessments: Assessments) -> Iterator[Raised]:
    """The key comes from the words: a row's ID changes when comments are added, so that it tells nothing."""
    written = VoterRemark.objects.filter(assessment__in=assessments).order_by("pk")
    seen: Counter[str] = Counter()
    entries = []
    for comment in written:
        stem = key_stem(comment)
        seen[stem] += 1
        state = _STATES.get(comment.state, RaisedState.WAITING)
        raised = Raised(
            key=f"{stem}{seen[stem]}",
            origin=comment,
            assessment_id=comment.assessment_id,
            source=BALLOT,
            nature=nature_of(comment, is_undecided=state == RaisedState.WAITING and comment.is_praise is None),
            state=state,
            wording=comment.text if state == RaisedState.PASSED_ON else "",
            reason=comment.state_reason,
        )
        entries.append(raised)
    yield from sorted(entries, key=lambda raised: raised.origin.text)


def problems_raised(assessments: Iterable[Assessment]) -> dict[int, list[str]]:
    """Assessment → the problems that voters named: before the meeting, at it and on the ballot, each once."""
    numbers = [assessment.pk for assessment in assessments]
    gathered = passed_on(numbers)
    problems = ((about, [raised for raised in gathered[about] if raised.is_problem]) for about in numbers)
    return {about: list(dict.fromkeys(raised.title or raised.wording for raised in named)) for about, named in problems}


def count_waiting(assessments: Assessments, nobody_in: Sequence[int] = ()) -> int:
    gathered = everything_raised(assessments, ~Q(state__in=_STATES), nobody_in=nobody_in)
    entries = chain.from_iterable(gathered.values())
    return len(once_each(raised for raised in entries if raised.state == RaisedState.WAITING))
