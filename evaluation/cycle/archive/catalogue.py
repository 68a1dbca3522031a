"""Lists every paper that can be made for a plan: those that the apps have registered, and the archive's own."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from datetime import date
from functools import partial
from itertools import chain

from django.db.models import QuerySet

from documents.facts import KINDS, IssuingNotice, Paper
from documents.speaking import speaking_of
from documents.statements.count import day_words
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.cycle.archive.filing.dating import as_delivered
from evaluation.cycle.archive.filing.sections import with_typed_sections
from evaluation.cycle.archive.filing.use import ABOUT_A_RESULT, DELIVERED
from evaluation.cycle.archive.papers.comment_outline import comment_outline
from evaluation.cycle.archive.papers.year import presidium_report, published_results, result_bulletin
from evaluation.cycle.archive.queries import further_ratings_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.course import has_leaders_turn
from evaluation.cycle.meeting.recorded import AS_RECORDED
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.papers.registry import (
    Entry,
    Offer,
    deferred_papers,
    departed_papers,
    deputy_papers,
    meeting_papers,
    plan_papers,
)
from evaluation.cycle.plan.selection.proposal import heard_on
from evaluation.cycle.plan.states import Participation, PlanState, Stage


@plan_papers.register(order=40)
def bulletin(plan: Plan) -> Iterator[Entry]:
    """Yield a bulletin for each publication, or a single one if results were only announced at meetings."""
    publications = list(plan.publications.all())
    if not publications and published_results(plan).exists():
        yield Entry("bulletin", "result_bulletin", "", partial(result_bulletin, plan))
    for publication in publications:
        if published_results(plan, publication).exists():
            about = day_words(publication.day) if len(publications) > 1 else ""
            yield Entry(publication.bulletin_key, "result_bulletin", about, partial(result_bulletin, plan, publication))


@meeting_papers.register(order=15)
def for_the_leader(meeting: Meeting) -> Iterator[Offer]:
    if meeting.plan.is_about_deputies and not meeting.adds_to_id and has_leaders_turn(meeting):
        yield Offer("comment_outline", partial(comment_outline, meeting))


@plan_papers.register(order=61)
def further_ratings(plan: Plan) -> Iterator[Entry]:
    """Yield the papers of further ratings and second reports. They are filed with the plan, so its archive is whole."""
    for again in further_ratings_of(plan):
        yield from of_further_rating(again)


def of_further_rating(again: Plan) -> Iterator[Entry]:
    """Yield the letters about its results and the papers of its meetings."""
    for assessment in deputies_of(again):
        for entry in of_deputy(assessment):
            if entry.kind in ABOUT_A_RESULT:
                day = day_words(heard_on(again))
                yield replace(entry, about=f"{entry.about}，{day}", occasion=day)
    for meeting in meetings_of(again):
        yield from (entry for entry in of_meeting(meeting) if KINDS[entry.kind].filed)


def upward_report(plan: Plan) -> Iterator[Entry]:
    """Yield the report upward, including the sections that the office typed."""
    yield _with_office_wording(plan, _upward_entry(plan))


def _upward_entry(plan: Plan) -> Entry:
    return Entry("upward", "presidium_report", "", partial(presidium_report, plan))


@plan_papers.register(order=90, stage=Stage.REPORTING)
def _own_report(plan: Plan) -> Iterator[Entry]:
    if plan.state != PlanState.SENT_DOWN:  # a plan that was sent down to lower offices reports the sum of their returns
        yield _upward_entry(plan)


def entries(plan: Plan) -> Iterator[Entry]:
    """Yield all papers that can be made now for the plan, its deputies and its meetings."""
    yield from of_plan(plan)
    for assessment in list(deputies_of(plan)):
        yield from of_deputy(assessment)
    for meeting in meetings_of(plan):
        yield from of_meeting(meeting)


def deputies_of(plan: Plan) -> QuerySet[Assessment]:
    return plan.assessments.select_related("plan__congress", "mandate__deputy", "group", "report__accepted").order_by(
        "order", "pk"
    )


def meetings_of(plan: Plan) -> QuerySet[Meeting]:
    return plan.meetings.exclude(state=MeetingState.CANCELLED).select_related("plan__congress", "group")


def of_plan(plan: Plan) -> Iterator[Entry]:
    """Yield the papers about the plan as a whole."""
    for entry in plan_papers.papers(plan):
        covering = partial(_issuing_notice_facts, plan, entry) if entry.kind == "issuing_notice" else entry.facts
        yield _with_office_wording(plan, replace(entry, facts=covering))


def _with_office_wording(plan: Plan, entry: Entry) -> Entry:
    """Return the entry with the office's typed sections, and reworded if the plan's subjects are not deputies."""
    entry = with_typed_sections(plan, entry)
    if not plan.is_about_deputies:
        vocabulary = vocabulary_of(plan)
        entry = replace(entry, subjects=vocabulary, facts=speaking_of(vocabulary)(partial(entry.facts)))
    return replace(entry, facts=partial(_gathered, entry.facts))


@once_per_page
def _gathered(facts: Callable[[], Paper]) -> Paper:
    """Gather an entry's facts once, however many parts of a page ask for them."""
    return facts()


def _issuing_notice_facts(plan: Plan, notice: Entry) -> Paper:
    """Return the facts of the notice that issues a plan. It omits the draft plan once a final version exists."""
    facts = notice.facts()
    has_final = plan.final_versions.filter(kind="implementation_plan", withdrawn_because="").exists()
    return replace(facts, attached_apart=True) if has_final and isinstance(facts, IssuingNotice) else facts


def of_deputy(
    assessment: Assessment, *, going_out_on: date | None = None, only: Collection[str] = ()
) -> Iterator[Entry]:
    """Yield the papers that can be made now about one deputy.

    `going_out_on` dates a letter not yet delivered. `only`: the kinds that are wanted.
    """
    if assessment.participation in {Participation.ACTIVE, Participation.ELSEWHERE}:
        offers = deputy_papers.papers(assessment, kinds=only)
    elif assessment.participation == Participation.DEFERRED and not _is_missing_from_tally(assessment):
        offers = chain(deferred_papers.papers(assessment), departed_papers.papers(assessment))
    else:
        offers = departed_papers.papers(assessment)
    name = assessment.subject.name
    for kind, make, suffix in (offer for offer in offers if not only or offer.kind in only):
        dated = partial(as_delivered, assessment, make, going_out_on) if kind in DELIVERED else make
        yield _with_office_wording(
            assessment.plan, Entry(f"{kind}-{assessment.code}{suffix}", kind, name, dated, assessment=assessment)
        )


def _is_missing_from_tally(assessment: Assessment) -> bool:
    """Return whether the deputy was deferred only for being missing from a tally sheet, and not on request."""
    return assessment.participation_reason == AS_RECORDED


def meeting_name(meeting: Meeting) -> str:
    """Return a name that is unique among the plan's meetings: the title, with its group and a number if needed."""
    group = meeting.group_label
    name = meeting.title if group in meeting.title else f"{group}{meeting.title}"
    earlier = meetings_of(meeting.plan).filter(title=meeting.title, pk__lt=meeting.pk).select_related("group")
    alike = sum(other.group_label == group for other in earlier)
    return f"{name}{alike + 1}" if alike else name


def of_meeting(meeting: Meeting) -> Iterator[Entry]:
    """Yield the papers that can be made now for one meeting."""
    name = meeting_name(meeting)
    for kind, make, suffix in meeting_papers.papers(meeting):
        yield _with_office_wording(
            meeting.plan, Entry(f"{kind}-{meeting.code}{suffix}", kind, name, make, meeting_code=meeting.code)
        )


def find(plan: Plan, key: str) -> Entry | None:
    """Return the paper with this key, or None if it cannot be made now.

    A key contains the code of its deputy or meeting, so the other deputies and meetings are not searched.
    """
    kind, code, *_suffix = f"{key}-".split("-")
    return next((entry for entry in _entries_about(plan, kind, code) if entry.key == key), None)


def _entries_about(plan: Plan, kind: str, code: str) -> Iterator[Entry]:
    if code:
        for assessment in deputies_of(plan).filter(code=code):
            yield from of_deputy(assessment, only=[kind])
        for meeting in meetings_of(plan).filter(code=code):
            yield from of_meeting(meeting)
    yield from of_plan(plan)


def entries_at(plan: Plan, assessment: int | None, meeting_code: str) -> Iterator[Entry]:
    """Yield the papers of the given assessment, or else of the given meeting, or else of the plan.

    The papers of a review's further ratings are among those of the plan.
    """
    if about := deputies_of(plan).filter(pk=assessment or 0).first():
        yield from of_deputy(about)
    elif meeting := meetings_of(plan).filter(code=meeting_code).first():
        yield from of_meeting(meeting)
    else:
        yield from of_plan(plan)
