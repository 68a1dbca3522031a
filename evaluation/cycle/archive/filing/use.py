"""What a paper is used for decides whether the archive holds it: a record, a paper for the hall, or a form."""

from documents.facts import KINDS, Invitation, Paper, StepTable, TallySheet, kind_of
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.states import MeetingState, SignInMethod
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.report.papers import original_of_record
from evaluation.cycle.result.queries import result_beside
from evaluation.cycle.result.states import ResultState

ABOUT_A_RESULT = ("feedback_letter", "objection_answer", "cover_letter")
DELIVERED = ("feedback_letter", "cover_letter")  # a review records the day on which these were
SENT_AHEAD = frozenset({"meeting_notice", "invitation"})
BEFORE_A_MEETING = SENT_AHEAD | {
    "agenda",
    "host_script",
    "decision_rules",
    "sign_in_sheet",
    "ballot",
}
# Neither a step of the plan nor the count needs these. Lists fold them, and the archive makes one only on request.
EXTRAS = frozenset(
    {
        "issuing_notice",
        "deferral",
        "invitation",
        "reply_slip",
        "leave_request",
        "report_collection",
        "opinion_form",
        "visit_record",
        "forum_record",
        "comment_outline",
        "name_cards",
        "name_plates",
        "meeting_summary",
        "news_brief",
        "half_ballot",
        "run_off_ballot",
        "blank_result_sheet",
        "rectify_notice",
    }
)
ONLY_IF_DOWNLOADED = EXTRAS | {"agenda", "host_script", "decision_rules"}  # no row shows that one of these was used
# No step gives these out: the office says when. A running plan can still be amended, and its 实施方案 says so.
GIVEN_BY_HAND = frozenset({"implementation_plan", "commendation", "appraisal_bulletin"})
OF_RECTIFICATION = frozenset(key for key, kind in KINDS.items() if kind.folder.outlasts_sealing)


def holder_of(plan: Plan) -> Plan:
    """Whose archive holds the papers of a meeting: those of a further rating are filed with the review."""
    return plan.copied_from if plan.rates_again and plan.copied_from else plan


def holder_of_paper(plan: Plan, key: str) -> Plan:
    """So are the letters about its results, unless one was begun or uploaded under the further rating itself."""
    if not (plan.rates_again and key.startswith(ABOUT_A_RESULT)) or plan.state == PlanState.CANCELLED:
        return plan
    is_begun = plan.letters.filter(key=key).exists() or plan.final_versions.filter(key=key).exists()
    return plan if is_begun else holder_of(plan)


def is_form(facts: Paper) -> bool:
    """Whether it is printed to be filled in or set up. No file of it is kept."""
    is_blank = isinstance(facts, TallySheet) and not facts.counted
    is_blank = is_blank or (isinstance(facts, StepTable) and not facts.has_records)
    return not KINDS[kind_of(facts)].filed or is_blank or (isinstance(facts, Invitation) and not facts.invited)


def may_have_been_used(entry: Entry) -> bool:
    """Return whether the archive makes this paper although nobody asked for it. It makes what copies out the records.

    What is addressed to somebody or used in the hall is made only if its use left a trace.
    """
    match entry.kind:
        case kind if kind in ONLY_IF_DOWNLOADED:
            return False
        case "duty_report":  # its original is filed instead
            return not (entry.assessment and original_of_record(entry.assessment))
        case "feedback_letter":
            return bool(entry.assessment and had_feedback(entry.assessment))
        case "sign_in_sheet":
            return Attendee.objects.filter(meeting__code=entry.meeting_code, sign_in_method=SignInMethod.PAPER).exists()
        case "ballot":
            poll = poll_of(Meeting.objects.get(code=entry.meeting_code))
            return bool(poll and poll.printed_paper)
    copies_records = KINDS[entry.kind].filed and not KINDS[entry.kind].letter
    is_blank = entry.kind == "step_table" and is_form(entry.facts())
    # an answer to an objection is offered once it was given, and a commendation once it was decided
    return entry.kind in {"objection_answer", "commendation"} or (copies_records and not is_blank)


def had_feedback(about: Assessment) -> bool:
    """More than hearing the result in the hall."""
    if not hasattr(about, "result"):
        beside = result_beside(about)
        return beside is not None and had_feedback(beside.assessment)
    if about.result.notified_at is None:
        return False
    is_on_paper = Stage.FEEDBACK in about.plan.on_paper or about.review_steps.filter(step="letter").exists()
    is_written = bool(about.result.feedback_text) or about.result.handovers.exists()
    return is_on_paper or about.result.state != ResultState.ANNOUNCED or is_written


def tells_results(kind: str) -> bool:
    """Whether a paper of this kind can change when a result does."""
    return KINDS[kind].retention in {"result", "feedback", "upward"} and kind not in BEFORE_A_MEETING


def state_of_meeting(code: str) -> MeetingState:
    return MeetingState(Meeting.objects.values_list("state", flat=True).get(code=code))
