"""Every paper that a year can make, stage by stage, each with its place in the archive."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial

from django.db.models import QuerySet

from documents.bundle import Folder
from documents.facts import KINDS, HalfBallot, NamePlates, Paper
from documents.papers import file_name
from evaluation.archive.papers import presidium_report, result_bulletin
from evaluation.meeting.minutes import invitation, leave_request, meeting_record, meeting_summary, reply_slip
from evaluation.meeting.models import Meeting
from evaluation.meeting.papers import (
    agenda,
    ballot,
    blank_tally_sheet,
    host_script,
    meeting_notice,
    name_cards,
    sign_in_sheet,
    zero_report,
)
from evaluation.meeting.queries import agenda_of, poll_of
from evaluation.meeting.states import MeetingState
from evaluation.opinion.papers import forum_records, opinion_form, opinion_summary, visit_records
from evaluation.opinion.queries import counted_opinions
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.papers import deferral, implementation_plan, issuing_notice, mobilisation_notice
from evaluation.plan.queries import rules_of
from evaluation.plan.states import Participation, Stage
from evaluation.rectification.papers import (
    open_items_before,
    rectify_ledger,
    rectify_notice,
    rectify_plan,
    rectify_report,
)
from evaluation.rectification.queries import items
from evaluation.report.models import DutyReport
from evaluation.report.papers import duty_report
from evaluation.result.models import Result
from evaluation.result.papers import comment_summary, feedback_letter, objection_answer, result_sheet, tally_sheet
from evaluation.result.queries import IN_PUBLIC, results_of

ON_HALF_A_SHEET = 4  # deputies whose ballot fits on A5


@dataclass(frozen=True, slots=True)
class Entry:
    """A paper that can be made now. `key` names it in addresses; `facts` is called when it is wanted."""

    key: str
    kind: str
    about: str
    facts: Callable[[], Paper]
    assessment: Assessment | None = None
    meeting_code: str = ""

    @property
    def title(self) -> str:
        return KINDS[self.kind].name

    def file_name(self, paper: Paper) -> str:
        """The name under which it is filed: of several meetings or visits each has its own."""
        name = file_name(paper)
        number = self.key.rpartition("-")[2]
        tail = f"（{self.about}）" if self.meeting_code else number if number.isdecimal() else ""
        return name.replace(".docx", f"{tail}.docx")

    @property
    def folder(self) -> Folder:
        return KINDS[self.kind].folder

    @property
    def retention(self) -> str:
        return KINDS[self.kind].retention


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
    yield Entry("plan", "implementation_plan", "", lambda: implementation_plan(plan, open_items_before(plan)))
    if plan.published_at:
        yield Entry("issuing", "issuing_notice", "", lambda: issuing_notice(plan, open_items_before(plan)))
    yield Entry("mobilisation", "mobilisation_notice", "", lambda: mobilisation_notice(plan))
    rules = rules_of(plan)
    if Stage.OPINIONS in rules.stages:
        for number, forum in enumerate(forum_records(plan), 1):
            yield Entry(f"forum_record-{number}", "forum_record", forum.place, partial(_same, forum))
    if rules.announce == IN_PUBLIC and Result.objects.filter(assessment__plan=plan, notified_at__isnull=False).exists():
        yield Entry("bulletin", "result_bulletin", "", lambda: result_bulletin(plan))
    if Stage.RECTIFICATION in rules.stages and items().filter(assessment__plan=plan).exists():
        yield Entry("ledger", "rectify_ledger", "", lambda: rectify_ledger(plan))
    yield Entry("upward", "presidium_report", "", lambda: presidium_report(plan))


def of_deputy(assessment: Assessment) -> Iterator[Entry]:
    """The papers about one deputy that can be made now."""

    def entry(kind: str, facts: Callable[[], Paper], number: str = "") -> Entry:
        name = assessment.mandate.deputy.distinct_name
        return Entry(f"{kind}-{assessment.code}{number}", kind, name, facts, assessment=assessment)

    if assessment.participation == Participation.DEFERRED:
        yield entry("deferral", partial(deferral, assessment))
    if assessment.participation != Participation.ACTIVE:
        return
    report = DutyReport.objects.filter(assessment=assessment).select_related("accepted").first()
    if report and report.accepted:
        yield entry("duty_report", partial(duty_report, report))
    stages = rules_of(assessment.plan).stages
    if Stage.OPINIONS in stages:
        yield entry("opinion_form", partial(opinion_form, assessment))
        if counted_opinions(assessment).exists():
            yield entry("opinion_summary", partial(opinion_summary, assessment))
        for number, visit in enumerate(visit_records(assessment), 1):
            yield entry("visit_record", partial(_same, visit), f"-{number}")
    yield from (entry(*paper) for paper in _feedback_papers(assessment))
    if Stage.RECTIFICATION in stages and assessment.items.exists():
        yield entry("rectify_notice", partial(rectify_notice, assessment))
        yield entry("rectify_plan", partial(rectify_plan, assessment))
        yield entry("rectify_report", partial(rectify_report, assessment))


def _feedback_papers(assessment: Assessment) -> Iterator[tuple[str, Callable[[], Paper], str]]:
    """What the deputy is told about the result: kind, facts and number."""
    result = Result.objects.filter(assessment=assessment, notified_at__isnull=False).first()
    if result is None:
        return
    yield "feedback_letter", partial(feedback_letter, result), ""
    for number, objection in enumerate(result.objections.exclude(answered_at=None), 1):
        yield "objection_answer", partial(objection_answer, objection), f"-{number}" if number > 1 else ""


def _same(paper: Paper) -> Paper:
    return paper


def meeting_name(meeting: Meeting) -> str:
    """What tells a meeting from the others of its year: each group may call its own by the same title."""
    group = meeting.group.name if meeting.group else ""
    name = meeting.title if group in meeting.title else f"{group}{meeting.title}"
    alike = meeting.plan.meetings.filter(title=meeting.title, group=meeting.group_id, pk__lt=meeting.pk).count()
    return f"{name}{alike + 1}" if alike else name


def of_meeting(meeting: Meeting) -> Iterator[Entry]:
    """The papers of one meeting that can be made now: the kit before, the sheets of the count after."""
    papers: dict[str, Callable[[], Paper]] = {
        "meeting_notice": partial(meeting_notice, meeting),
        "invitation": partial(invitation, meeting),
        "reply_slip": partial(reply_slip, meeting),
        "leave_request": partial(leave_request, meeting),
        "agenda": partial(agenda, meeting),
        "host_script": partial(host_script, meeting),
        "sign_in_sheet": partial(sign_in_sheet, meeting),
        "name_cards": partial(name_cards, meeting),
        "name_plates": partial(name_cards, meeting, NamePlates),
        "ballot": partial(ballot, meeting),
    }
    if agenda_of(meeting).count() <= ON_HALF_A_SHEET:
        papers["half_ballot"] = partial(ballot, meeting, HalfBallot)
    poll = poll_of(meeting)
    if poll and poll.events.filter(action="open_poll").exists():
        papers["zero_report"] = partial(zero_report, meeting, poll)
    if results_of(meeting).exists():
        papers |= {"tally_sheet": partial(tally_sheet, meeting), "result_sheet": partial(result_sheet, meeting)}
    else:
        papers["tally_sheet"] = partial(blank_tally_sheet, meeting)
    if meeting.state == MeetingState.CLOSED:
        papers |= {
            "meeting_record": partial(meeting_record, meeting),
            "meeting_summary": partial(meeting_summary, meeting),
            "comment_summary": partial(comment_summary, meeting),
        }
    name = meeting_name(meeting)
    for kind, facts in papers.items():
        yield Entry(f"{kind}-{meeting.code}", kind, name, facts, meeting_code=meeting.code)


def find(plan: Plan, key: str) -> Entry | None:
    """The paper behind a key, if it can be made now. A key names its deputy or meeting: only they are asked."""
    code = key.split("-")[1] if "-" in key else ""
    if about_plan := next((entry for entry in of_plan(plan) if entry.key == key), None):
        return about_plan
    entries: list[Entry] = []
    for assessment in deputies_of(plan).filter(code=code):
        entries += of_deputy(assessment)
    for meeting in meetings_of(plan).filter(code=code):
        entries += of_meeting(meeting)
    return next((entry for entry in entries if entry.key == key), None)
