"""Every paper that a year can make, as the apps have registered them, and the archive's own."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from functools import partial
from itertools import chain

from django.db.models import QuerySet

from documents.facts import IssuingNotice, Paper
from documents.speaking import speaking_of
from documents.statements.count import day_words
from evaluation.cycle.archive.filing.dating import as_delivered
from evaluation.cycle.archive.filing.sections import with_typed_sections
from evaluation.cycle.archive.filing.use import DELIVERED
from evaluation.cycle.archive.papers.comment_outline import comment_outline
from evaluation.cycle.archive.papers.year import presidium_report, published_results, result_bulletin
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
from evaluation.cycle.plan.states import Participation, PlanState, Stage


@plan_papers.register(order=40)
def bulletin(plan: Plan) -> Iterator[Entry]:
    """Each publication has its own. Results that were announced in the hall share one."""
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


def upward_report(plan: Plan) -> Iterator[Entry]:
    """The report as it is downloaded, with what the office typed."""
    yield _worded(plan, _upward_entry(plan))


def _upward_entry(plan: Plan) -> Entry:
    return Entry("upward", "presidium_report", "", partial(presidium_report, plan))


@plan_papers.register(order=90, stage=Stage.REPORTING)
def _own_report(plan: Plan) -> Iterator[Entry]:
    if plan.state != PlanState.SENT_DOWN:  # its report is the sum of the returns
        yield _upward_entry(plan)


def entries(plan: Plan) -> Iterator[Entry]:
    """All papers of the plan that can be made now: those of the plan, of its deputies, of its meetings."""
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
    """The papers about the year as a whole."""
    for entry in plan_papers.papers(plan):
        covering = partial(_covering, plan, entry) if entry.kind == "issuing_notice" else entry.facts
        yield _worded(plan, replace(entry, facts=covering))


def _worded(plan: Plan, entry: Entry) -> Entry:
    """With what the office typed, and in the words for the plan's subjects, also where no page asks for it."""
    entry = with_typed_sections(plan, entry)
    if plan.is_about_deputies:
        return entry
    vocabulary = vocabulary_of(plan)
    return replace(entry, subjects=vocabulary, facts=speaking_of(vocabulary)(partial(entry.facts)))


def _covering(plan: Plan, notice: Entry) -> Paper:
    """The notice that issues a plan must not carry its draft once there is a final version."""
    facts = notice.facts()
    has_final = plan.final_versions.filter(kind="implementation_plan", withdrawn_because="").exists()
    return replace(facts, attached_apart=True) if has_final and isinstance(facts, IssuingNotice) else facts


def of_deputy(assessment: Assessment, *, going_out_on: date | None = None) -> Iterator[Entry]:
    """The papers about one deputy that can be made now. `going_out_on` dates a letter that is yet to be delivered."""
    if assessment.participation in {Participation.ACTIVE, Participation.ELSEWHERE}:
        offers = deputy_papers.papers(assessment)
    elif assessment.participation == Participation.DEFERRED and not _stayed_away(assessment):
        offers = chain(deferred_papers.papers(assessment), departed_papers.papers(assessment))
    else:
        offers = departed_papers.papers(assessment)
    name = assessment.subject.name
    for kind, make, suffix in offers:
        dated = partial(as_delivered, assessment, make, going_out_on) if kind in DELIVERED else make
        yield _worded(
            assessment.plan, Entry(f"{kind}-{assessment.code}{suffix}", kind, name, dated, assessment=assessment)
        )


def _stayed_away(assessment: Assessment) -> bool:
    """Whoever is only missing from a signed tally has asked for no deferral."""
    return assessment.participation_reason == AS_RECORDED


def meeting_name(meeting: Meeting) -> str:
    """What tells a meeting from the others of its year: each group may call its own by the same title."""
    group = meeting.group_label
    name = meeting.title if group in meeting.title else f"{group}{meeting.title}"
    earlier = meetings_of(meeting.plan).filter(title=meeting.title, pk__lt=meeting.pk).select_related("group")
    alike = sum(other.group_label == group for other in earlier)
    return f"{name}{alike + 1}" if alike else name


def of_meeting(meeting: Meeting) -> Iterator[Entry]:
    """The papers of one meeting that can be made now: the kit before, the sheets of the count after."""
    name = meeting_name(meeting)
    for kind, make, suffix in meeting_papers.papers(meeting):
        yield _worded(
            meeting.plan, Entry(f"{kind}-{meeting.code}{suffix}", kind, name, make, meeting_code=meeting.code)
        )


def find(plan: Plan, key: str) -> Entry | None:
    """The paper behind a key, if it can be made now. A key names its deputy or meeting: only they are asked."""
    code = key.split("-")[1] if "-" in key else ""
    return next((entry for entry in _entries_about(plan, code) if entry.key == key), None)


def _entries_about(plan: Plan, code: str) -> Iterator[Entry]:
    if code:
        for assessment in deputies_of(plan).filter(code=code):
            yield from of_deputy(assessment)
        for meeting in meetings_of(plan).filter(code=code):
            yield from of_meeting(meeting)
    yield from of_plan(plan)


def entries_at(plan: Plan, assessment: int | None, meeting_code: str) -> Iterator[Entry]:
    """The papers about one deputy, else one meeting, else the plan; the plan lists those of its further ratings."""
    if about := deputies_of(plan).filter(pk=assessment or 0).first():
        yield from of_deputy(about)
    elif meeting := meetings_of(plan).filter(code=meeting_code).first():
        yield from of_meeting(meeting)
    else:
        yield from of_plan(plan)
