"""What may become an item: the problems among all that was passed on (`result.raised`), and a review's points.

An item or a decision names one entry by foreign key, and stands for all that say the same: those of one topic, and
those with the same words.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from hashlib import sha256
from typing import Any

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from evaluation.base.cases.feedback import VoterFeedback
from evaluation.base.cases.hooks import VOTER_FEEDBACK
from evaluation.base.cases.models import Case, Step
from evaluation.base.core.texts import bare
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import Nature, OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Participation, PlanState, Process
from evaluation.cycle.plan.transitions import is_open
from evaluation.cycle.rectification.models import Decision, Dispute, Item
from evaluation.cycle.rectification.problems.points import Point, points_in
from evaluation.cycle.rectification.queries import FOLLOWED, items
from evaluation.cycle.rectification.states import DONE, ItemSource
from evaluation.cycle.rectification.transitions import PLAN
from evaluation.cycle.result.hooks import OWES_PLAN
from evaluation.cycle.result.letters import Told
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.raised.gathering import Assessments, Raised, RaisedState, everything_raised, key_stem

Origin = Opinion | Remark | VoterRemark | Point
# origin model → (field of Item and Decision, source)
FIELDS: dict[type, tuple[str, ItemSource]] = {
    Opinion: ("opinion", ItemSource.OPINION),
    Remark: ("remark", ItemSource.QUESTION),
    VoterRemark: ("written", ItemSource.REMARK),
    Point: ("point", ItemSource.REVIEW),
}


@dataclass(frozen=True, slots=True)
class Candidate:
    """Entries that say the same. `key` identifies it in the form, and `origin` is the first of them.

    `is_problem`: it needs a decision. A suggestion, or a question that names no problem, may be listed all the same.
    """

    key: str
    problem: str
    origin: Origin
    is_problem: bool = True
    keys: frozenset[str] = frozenset()  # of all its entries, their topics and their words
    times: int = 1

    @property
    def source(self) -> ItemSource:
        return FIELDS[type(self.origin)][1]

    @property
    def is_point(self) -> bool:
        return isinstance(self.origin, Point)


def link_to(origin: Origin | None) -> dict[str, Any]:
    """The field with which an item or a decision names it."""
    if origin is None:
        return {}
    return {FIELDS[type(origin)][0]: origin.text if isinstance(origin, Point) else origin}


def key_of(origin: Origin) -> str:
    return _words_key(origin.text) if isinstance(origin, Point) else f"{FIELDS[type(origin)][0]}-{origin.pk}"


def _words_key(text: str) -> str:
    return f"words-{sha256(bare(text).encode()).hexdigest()[:16]}"


def keys_of(row: Item | Decision) -> set[str]:
    """The keys that it answers. Read the row with `with_topic`, or this costs a query."""
    topic = row.topic if hasattr(row, "topic") else row.opinion and row.opinion.topic_id
    links = {"opinion": row.opinion_id, "topic": topic, "remark": row.remark_id, "written": row.written_id}
    named = {f"{name}-{pk}" for name, pk in links.items() if pk}
    return named | {_words_key(words) for words in (row.problem, row.point) if words}


def with_topic(rows: QuerySet[Any]) -> QuerySet[Any]:
    annotated: QuerySet[Any] = rows.annotate(topic=F("opinion__topic"))
    return annotated


def answers_about(assessments: Sequence[int]) -> dict[int, list[Any]]:
    """Assessment → its items and decisions, with only the columns that `keys_of` reads. One query."""
    columns = "assessment_id", "opinion_id", "topic", "remark_id", "written_id", "problem", "point"
    of_items, of_decisions = (
        with_topic(model.objects.filter(assessment__in=assessments)).order_by().values_list(*columns, named=True)
        for model in (Item, Decision)
    )
    answers: dict[int, list[Any]] = defaultdict(list)
    for row in of_items.union(of_decisions, all=True).order_by():
        answers[row.assessment_id].append(row)
    return answers


type Gathered = Mapping[int, Sequence[Raised]]


def problems_that_stay() -> Q:
    """Select the opinions that name a problem, except those that follow their deputy to a later year."""
    put_off = Q(assessment__participation__in=(Participation.DEFERRED, Participation.REPLACED))
    stays = ~(put_off & Q(assessment__mandate__isnull=False)) | Q(state=OpinionState.REFERRED)  # none is carried on
    return Q(stays, is_problem=True)


def raised_about(assessments: Assessments, gathered: Gathered | None = None) -> dict[int, list[Candidate]]:
    """Assessment → all that was raised, whether or not it is decided. Four queries, however many there are."""
    return raised_and_referred(assessments, gathered)[0]


def raised_and_referred(
    assessments: Assessments, gathered: Gathered | None = None
) -> tuple[dict[int, list[Candidate]], dict[int, list[Candidate]]]:
    """Return `raised_about`, and in the same form the problems that were referred to another body.

    The referred ones hold words that only the office may read: count them, and show nothing else.
    `gathered` is `everything_raised` with `problems_that_stay`, if the caller has read that.
    """
    if gathered is None:
        gathered = everything_raised(assessments, problems_that_stay())
    passed = {about: [raised for raised in entries if raised.is_passed_on] for about, entries in gathered.items()}
    referred = (
        (about, _candidate(raised.origin, raised.origin.text, *_group_keys(raised.origin)))
        for about, entries in gathered.items()
        for raised in entries
        if raised.is_problem and raised.state == RaisedState.REFERRED
    )
    return _joined([*_entries(passed), *_points(assessments)]), _joined(referred)


def candidates_among(gathered: Mapping[int, Sequence[Raised]]) -> dict[int, list[Candidate]]:
    """The same for entries that were read already, without a review's points."""
    return _joined(_entries(gathered))


def _joined(entries: Iterable[tuple[int, Candidate]]) -> dict[int, list[Candidate]]:
    raised: dict[int, list[Candidate]] = defaultdict(list)
    places: dict[tuple[int, str], int] = {}
    for about, entry in entries:
        known = raised[about]
        place = min((places[about, key] for key in entry.keys if (about, key) in places), default=len(known))
        if place == len(known):
            known.append(entry)
        else:
            first = known[place]
            is_problem = first.is_problem or entry.is_problem
            known[place] = replace(first, is_problem=is_problem, keys=first.keys | entry.keys, times=first.times + 1)
        places |= {(about, key): place for key in entry.keys}
    return raised


def _entries(gathered: Mapping[int, Sequence[Raised]]) -> Iterator[tuple[int, Candidate]]:
    for about, entries in gathered.items():
        for raised in entries:
            origin = raised.origin
            if raised.is_problem or (isinstance(origin, Remark) and raised.nature == Nature.OTHER):
                words = raised.title or raised.wording
                yield about, _candidate(origin, words, *_group_keys(origin), is_problem=raised.is_problem)


def _group_keys(origin: Origin) -> list[str]:
    return [f"topic-{origin.topic_id}"] if isinstance(origin, Opinion) and origin.topic_id else []


def _points(assessments: Sequence[int] | QuerySet[Assessment]) -> Iterator[tuple[int, Candidate]]:
    letters = Result.objects.filter(assessment__in=assessments, assessment__plan__process=Process.REVIEW)
    for about, text in letters.values_list("assessment", "feedback_text"):
        for point in points_in(text):
            yield about, _candidate(point, point.text, is_problem=point.is_demand and not point.is_suggestion)


def _candidate(origin: Origin, words: str, *keys: str, is_problem: bool = True) -> Candidate:
    key = key_of(origin)
    return Candidate(key, words, origin, is_problem, frozenset({key, _words_key(words), *keys}))


def unanswered(raised: Iterable[Candidate], answers: Iterable[Item | Decision]) -> list[Candidate]:
    answered = {key for row in answers for key in keys_of(row)}
    return [candidate for candidate in raised if not candidate.keys & answered]


def awaiting_further_letter(result: Result | None, raised: Iterable[Candidate]) -> set[str]:
    """The keys of what none of the letters that were handed over holds; none before the first. Prefetch those."""
    letters = list(result.handovers.all()) if result else []
    told = [Told(*stored) for letter in letters for stored in letter.told]
    held = {key for each in told for key in (each.key, _words_key(each.title or each.wording))}

    def is_held(candidate: Candidate) -> bool:
        stem = key_stem(candidate.origin) if isinstance(candidate.origin, VoterRemark) else ""
        return bool(candidate.keys & held or (stem and any(key.startswith(stem) for key in held)))

    return {key for candidate in raised if letters and not is_held(candidate) for key in candidate.keys}


def candidates(assessment: Assessment, items: Iterable[Item] = ()) -> Iterator[Candidate]:
    """What was raised, and is answered neither by one of `items` nor by a decision."""
    decisions = with_topic(assessment.problem_decisions.all())
    yield from unanswered(raised_about([assessment.pk])[assessment.pk], [*items, *decisions])


@OWES_PLAN.register
def _owes_plan(assessment: Assessment, day: date | None, is_poor: bool) -> bool:  # noqa: FBT001 - the hook's form
    """Return whether on this day, or now, a problem was without its measure. A poor result asks for at least one."""
    listed = list(with_topic(assessment.items.all()))
    planned = Step.objects.filter(case__in=listed, action=PLAN.name).order_by("-at")
    first_planned = {case: timezone.localdate(at) for case, at in planned.values_list("case", "at")}
    if day and any(planned_on > day for planned_on in first_planned.values()):
        return True
    if any(not item.measure and item.state not in DONE for item in listed) or (is_poor and not listed):
        return True
    return any(candidate.is_problem for candidate in candidates(assessment, listed))


def answers_to(opinion: Opinion) -> tuple[list[Item], list[Decision]]:
    """The items and decisions of its own year that answer the opinion."""
    if opinion.assessment_id is None:
        return [], []
    keys = {key_of(opinion), f"topic-{opinion.topic_id}"}
    for candidate in raised_about([opinion.assessment_id])[opinion.assessment_id]:
        keys |= candidate.keys if candidate.keys & keys else set()
    listed, decided = (with_topic(model.objects.filter(assessment=opinion.assessment_id)) for model in (Item, Decision))
    return [item for item in listed if keys_of(item) & keys], [row for row in decided if keys_of(row) & keys]


def items_of(opinion: Opinion) -> QuerySet[Item]:
    """Items that answer this opinion or of which it is a part, including those carried over to later years."""
    listed, decisions = answers_to(opinion)
    numbers = {item.pk for item in listed} | {decision.part_of_id for decision in decisions if decision.part_of_id}
    latest = numbers
    while latest := set(Item.objects.filter(came_from__in=latest).values_list("pk", flat=True)):
        numbers = numbers | latest
    return items().filter(pk__in=numbers).select_related("taken_up_as")


def opinions_behind(made: QuerySet[Item]) -> QuerySet[Opinion]:
    """A union: for OR between the subqueries the database would go through all the city's opinions."""
    parts = Decision.objects.filter(part_of__in=made)
    named = (rows.order_by().values("opinion") for rows in (made, parts, Dispute.objects.filter(item__in=made)))
    answers: tuple[QuerySet[Any], ...] = (made, parts)
    topics = (Opinion.objects.filter(topic__in=rows.values("opinion__topic")) for rows in answers)
    first, *others = (rows.order_by().values("pk") for rows in topics)
    return Opinion.objects.filter(pk__in=first.union(*others, *named, all=True).order_by())


def answering_voters(made: QuerySet[Item]) -> QuerySet[Opinion]:
    """The opinions behind these items whose voters have said whether it is resolved."""
    return opinions_behind(made).filter(resolved__isnull=False)


@VOTER_FEEDBACK.register
def voters_behind(case: Case) -> Iterator[VoterFeedback]:
    """Feedback from the voters behind this item or suggestion. A “no” only once the office has answered it.

    Of a voter's note, only what the office passed on.
    """
    made = Item.objects.filter(Q(pk=case.pk) | Q(taken_up_as=case.pk))
    disputes = list(Dispute.objects.filter(item__in=made))
    passed_on = {dispute.opinion_id: dispute.passed_on for dispute in disputes if dispute.ruled_on}
    unanswered = {dispute.opinion_id for dispute in disputes} - passed_on.keys()
    for opinion in answering_voters(made):
        if opinion.resolved or opinion.pk not in unanswered:
            yield VoterFeedback(bool(opinion.resolved), "" if opinion.resolved else passed_on.get(opinion.pk, ""))


def is_followed(opinion: Opinion) -> bool:
    """Whether the opinion's year is open, a later year that inherited its item is, or the item outlived its year."""
    if opinion.assessment is None:
        return opinion.plan.state == PlanState.RUNNING
    return is_open(opinion.assessment) or any(map(_is_followed, items_of(opinion)))


def _is_followed(item: Item) -> bool:
    outlived = item.state not in DONE or item.after_sealing
    return is_open(item.assessment) or (outlived and item.assessment.plan.state in FOLLOWED)
