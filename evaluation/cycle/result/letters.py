"""Which feedback letters a deputy gets, and what each of them tells. Each passed-on thing is in exactly one."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from django.db.models import Count

from evaluation.cycle.opinion.rules import says_nothing
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import is_unrated, rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.grading.from_count import corrections_for
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.hooks import FACTS_TO_KEEP, OWES_PLAN
from evaluation.cycle.result.models import Handover, Result
from evaluation.cycle.result.queries import awaits_first_letter, results
from evaluation.cycle.result.raised.gathering import Raised, passed_on


class Told(NamedTuple):
    """The part of a `Raised` that a letter gives. A `Handover` stores these."""

    key: str
    source: str
    nature: str
    title: str
    wording: str

    @property
    def says_nothing(self) -> bool:
        """Whether a voter only answered that they have no opinion."""
        return self.nature == Nature.OTHER and says_nothing(self.wording)


@dataclass(frozen=True, slots=True)
class Letter:
    """`told` has today's wordings. Without a `handover` the letter has yet to go out, and takes what comes in."""

    number: int
    told: list[Told]
    handover: Handover | None = None
    evaluation: str = ""  # the evaluation in words, unless an earlier letter gave these very words

    @property
    def as_handed_over(self) -> list[Told]:
        return [Told(*stored) for stored in self.handover.told] if self.handover else self.told


def key_of_letter(code: str, number: int) -> str:
    """Return the key of a letter among the papers. `code` is that of the assessment."""
    return f"feedback_letter-{code}" + (f"-{number}" if number > 1 else "")


def letters_of(result: Result, entries: Sequence[Raised] | None = None) -> list[Letter]:
    """Return the letters that were handed over, then one for what they left out; before any, the first letter.

    `entries`: what is passed on about its subject, if that was read already.
    """
    entries = passed_on([result.assessment_id])[result.assessment_id] if entries is None else entries
    left = {
        raised.key: Told(raised.key, raised.source, raised.nature, raised.title, raised.wording) for raised in entries
    }
    letters, evaluation = [], result.feedback_text
    for number, handover in enumerate(result.handovers.all(), 1):
        keys = (Told(*stored).key for stored in handover.told)
        letters.append(Letter(number, [left.pop(key) for key in keys if key in left], handover, evaluation))
        if handover.facts.get("comments", evaluation) == evaluation:
            evaluation = ""
    if left or evaluation or not letters:
        letters.append(Letter(len(letters) + 1, list(left.values()), evaluation=evaluation))
    return letters


def unrated_with_letter(assessments: Iterable[Assessment]) -> list[Assessment]:
    """Return those of these, who have no result, that get none by the plan's rule but have something to be told."""
    unrated = [about for about in assessments if is_unrated(about)]
    entries = passed_on([about.pk for about in unrated]) if unrated else {}
    return [about for about in unrated if entries[about.pk]]


def letters_to_hand_over(rated: Iterable[Result]) -> dict[int, int]:
    """Return, by the ID of its assessment, the number of the letter that each of these told results awaits.

    Their `handovers` should be prefetched.
    """
    told = [result for result in rated if result.notified_at]
    awaited = {result.assessment_id: 1 for result in told if awaits_first_letter(result.assessment.plan)}
    if handed := [result for result in told if result.handovers.all()]:
        entries = passed_on([result.assessment_id for result in handed])
        for result in handed:
            last = letters_of(result, entries[result.assessment_id])[-1]
            awaited[result.assessment_id] = 0 if last.handover else last.number
    return {about: number for about, number in awaited.items() if number}


def letters_delivered(plan: Plan) -> dict[int, int]:
    """Return, by the ID of its assessment, how many letters about each result reached their addressee.

    Empty where the plan keeps no record of that.
    """
    if not has_step(plan, Stage.FEEDBACK) or Stage.FEEDBACK in plan.on_paper:
        return {}
    rated = Result.objects.filter(assessment__plan=plan)
    if plan.is_review:
        sent = set(rated.filter(assessment__review_steps__step="letter").values_list("assessment", flat=True))
        return {about: int(about in sent) for about in rated.values_list("assessment", flat=True)}
    goes_with_telling = not awaits_first_letter(plan)
    counted = rated.annotate(handed=Count("handovers")).values_list("assessment", "handed", "notified_at")
    return {about: handed or int(goes_with_telling and told is not None) for about, handed, told in counted}


def asks_for_plan(result: Result, letter: Letter, day: date | None) -> bool:
    """Return whether the letter of this day asks for a rectification plan. A review always does.

    One that was handed over keeps what it asked, unless a correction of the count replaces it.
    """
    is_corrected = letter.number == 1 and bool(letter.handover and corrections_for(result))
    if letter.handover and (letter.handover.asks_for_plan or not is_corrected):
        return letter.handover.asks_for_plan
    about = result.assessment
    if about.plan.is_review:
        return True
    is_poor = letter.number == 1 and is_poor_result(result, rules_of(about.plan))
    return any(owes_plan(about, day, is_poor) for owes_plan in OWES_PLAN.values())


def record_handover(result: Result, day: date, gave: Callable[[Told], bool] = lambda _told: True) -> bool:
    """Note that the next letter went out; return whether there was one. A review records its own deliveries.

    `gave`: which of today's entries it held, if it went out earlier.
    """
    plan, letter = result.assessment.plan, letters_of(result)[-1]
    if letter.handover or plan.is_review or not has_step(plan, Stage.FEEDBACK):
        return False
    is_asked = asks_for_plan(result, letter, day)
    told = list(filter(gave, letter.told))
    handover = Handover.objects.create(result=result, day=day, told=told, asks_for_plan=is_asked)
    stored = results().get(pk=result.pk)  # without handovers that were prefetched
    for facts_to_keep in FACTS_TO_KEEP.values():
        handover.facts |= facts_to_keep(stored, letter.number)
    handover.save(update_fields=["facts"])
    return True
