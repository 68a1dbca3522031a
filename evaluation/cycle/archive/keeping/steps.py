"""Finds the steps that make papers final. They are derived from the stored rows, so no action has to report one."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from functools import partial

from django.db.models import Max, Q

from documents.facts import KINDS
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.bundles.of_record import KEPT_BESIDE
from evaluation.cycle.archive.bundles.retention import destroyed_classes
from evaluation.cycle.archive.catalogue import meetings_of
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.archive.filing.use import DELIVERED, holder_of, holder_of_paper
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalStep, FinalSteps, step_name
from evaluation.cycle.archive.models import Holder, KeptCopy
from evaluation.cycle.archive.queries import further_ratings_of, off_the_ballot
from evaluation.cycle.meeting.count.corrections import corrections_behind
from evaluation.cycle.meeting.count.joint import signed_count
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.matters.papers import letter_key
from evaluation.cycle.result.grading.from_count import corrections_for
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import result_beside, results_of

KeyedSteps = Iterator[tuple[str, FinalStep]]
_KIND_OF_KEY = {"plan": "implementation_plan", "bulletin": "result_bulletin", "matters": "matters_letter"}


def final_steps(holder: Holder) -> FinalSteps:
    """Return the final step of each paper of this plan or congress that has one, by the paper's key."""
    return _of_plan(holder) if isinstance(holder, Plan) else _of_congress(holder)


def _of_congress(congress: Congress) -> FinalSteps:
    return {key: step for papers in FINAL_OFFICE_PAPERS.values() for key, step in papers.steps(congress).items()}


def _of_plan(plan: Plan) -> FinalSteps:
    """Return the final steps of a plan's papers. They include those of its further ratings or second reports."""
    steps = dict(_bulletins(plan)) | dict(_letters_to_units(plan))
    for source in (plan, *further_ratings_of(plan)):
        if holder_of(source) == plan:
            steps |= dict(_result_sheets(source))
        steps |= {key: step for key, step in _letters(source) if holder_of_paper(source, key) == plan}
    if not steps:
        return steps
    signed = {key for key, final in current_finals(plan).items() if final.kind not in KEPT_BESIDE}
    destroyed = destroyed_classes(plan)
    return {key: step for key, step in steps.items() if key not in signed and _retention(key) not in destroyed}


def kind_of_key(key: str) -> str:
    """Return the kind of a paper that can become final. Most keys begin with it."""
    beginning = key.partition("-")[0]
    return _KIND_OF_KEY.get(beginning, beginning)


def _retention(key: str) -> str:
    return KINDS[kind_of_key(key)].retention


def _bulletins(plan: Plan) -> KeyedSteps:
    for publication in plan.publications.all():
        yield publication.bulletin_key, FinalStep(step_name(publication.pk, publication.entered_at))


def _letters_to_units(plan: Plan) -> KeyedSteps:
    """Yield a step for each 交办函. Handing over other matters that day, or with another deadline, is a new step."""
    handed: dict[str, list[object]] = defaultdict(list)
    for number, unit, day, due_on in plan.matters.order_by("pk").values_list("pk", "unit", "handed_on", "due_on"):
        if day:
            handed[letter_key(unit, day)] += [number, due_on]
    for key, facts in handed.items():
        yield key, FinalStep(step_name(*facts))


def _result_sheets(plan: Plan) -> KeyedSteps:
    for meeting in meetings_of(plan):
        if count := _count_of(meeting):
            decided = meeting.decisions.aggregate(last=Max("pk"))["last"]
            corrections = [corrected.entry.recorded_at for corrected in corrections_behind(meeting)]
            step = FinalStep(step_name(count, decided), partial(_was_kept_before, corrections))
            yield f"result_sheet-{meeting.code}", step


def _count_of(meeting: Meeting) -> tuple[object, ...] | None:
    """Return a value that identifies the meeting's signed count, including further halls, or None if it has none."""
    if meeting.adds_to_id:
        tally = tally_of(meeting)
        return (meeting.poll_code, tally and tally.pk) if signed_count(meeting) else None
    counts = results_of(meeting).prefetch_related(None)
    return counts.values_list("poll_code", "round_number", "tally", "counts_used").first()


def _was_kept_before(corrections: list[datetime], copy: KeptCopy) -> bool:
    return any(copy.at <= corrected_at for corrected_at in corrections)


def _letters(plan: Plan) -> KeyedSteps:
    """Yield the final steps of the letters that were handed over, or whose delivery a review recorded."""
    went_out = Q(handovers__isnull=False) | Q(assessment__review_steps__step="letter")
    results = Result.objects.filter(went_out, assessment__plan=plan).distinct().select_related("assessment", "tally")
    for result in results.prefetch_related("handovers", "assessment__review_steps"):
        yield from _letters_about(result)
    for about in off_the_ballot().filter(plan=plan).select_related("plan") if results.exists() else ():
        beside = result_beside(about)
        if beside and (handover := beside.handovers.first()):
            yield f"feedback_letter-{about.code}", FinalStep(step_name(handover.pk, handover.day))


def _letters_about(result: Result) -> KeyedSteps:
    """Yield the final steps of one result's letters. Only the first letter has figures, so only it is corrected."""
    code, corrections = result.assessment.code, [entry.recorded_at for entry in corrections_for(result)]
    corrects = partial(_was_kept_before, corrections)
    for number, handover in enumerate(result.handovers.all(), 1):
        if number == 1:
            yield f"feedback_letter-{code}", FinalStep(step_name(handover.pk, handover.day, len(corrections)), corrects)
        else:
            yield f"feedback_letter-{code}-{number}", FinalStep(step_name(handover.pk, handover.day))
    for delivery in result.assessment.review_steps.all():
        if delivery.step == "letter":
            name = step_name(delivery.pk, delivery.day, len(corrections))
            step = FinalStep(name, corrects, takes_print=not corrections)
            yield from ((f"{kind}-{code}", step) for kind in DELIVERED)
