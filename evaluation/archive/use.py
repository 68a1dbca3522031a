"""What a paper is used for decides whether the archive holds it: a record, a paper for the hall, or a form."""

from documents.facts import KINDS, Invitation, Paper, TallySheet, kind_of
from evaluation.meeting.models import Attendee, Meeting
from evaluation.meeting.queries import poll_of
from evaluation.meeting.states import MeetingState, SignInMethod
from evaluation.plan.models import Plan
from evaluation.plan.paper_registry import Entry

SENT_AHEAD = frozenset({"meeting_notice", "invitation"})
BEFORE_A_MEETING = SENT_AHEAD | {"agenda", "host_script", "sign_in_sheet", "ballot"}


def holder_of(plan: Plan) -> Plan:
    """Whose archive holds the papers of a meeting: those of a further rating are filed with the review."""
    return plan.copied_from if plan.rates_again and plan.copied_from else plan


def is_form(facts: Paper) -> bool:
    """Whether it is printed to be filled in or set up. No file of it is kept."""
    is_blank = isinstance(facts, TallySheet) and not facts.counted
    return not KINDS[kind_of(facts)].filed or is_blank or (isinstance(facts, Invitation) and not facts.invited)


def may_have_been_used(entry: Entry) -> bool:
    """Whether the archive makes this paper if no copy was kept. A form or notice needs a trace of its use.

    The meeting that was held is the trace of its notice, which is left undated.
    """
    match entry.kind:
        case "deferral" | "invitation" | "issuing_notice" | "mobilisation_notice" | "rectify_notice":
            return False
        case "sign_in_sheet":
            return Attendee.objects.filter(meeting__code=entry.meeting_code, sign_in_method=SignInMethod.PAPER).exists()
        case "ballot":
            poll = poll_of(Meeting.objects.get(code=entry.meeting_code))
            return bool(poll and poll.printed_paper)
    return KINDS[entry.kind].filed


def state_of_meeting(code: str) -> MeetingState:
    return MeetingState(Meeting.objects.values_list("state", flat=True).get(code=code))
