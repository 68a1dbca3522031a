"""What is marked in a ballot comment, and the words in which it is passed on."""

from collections.abc import Callable

from evaluation.base.core.free_text.personal_details import Mark, marks_in, without_numbers
from evaluation.base.core.free_text.writers import anonymous_wording
from evaluation.base.core.texts import clean_text
from evaluation.cycle.meeting.models import Attendee
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.models import RemarkState, VoterRemark

LONGEST_REMARK = 300
Marker = Callable[[str], list[Mark]]


def marker_of(assessment: Assessment) -> Marker:
    """It knows by name who was at the meeting."""
    near = Attendee.objects.filter(meeting__in=assessment.agenda_items.values("meeting"))
    names = set(near.values_list("name", flat=True))
    return lambda text: marks_in(text, names, [assessment.subject.plain_name])


def proposed_wording(remark: VoterRemark, marker: Marker) -> str:
    """Without what is marked, unless the office has worded it or passed it on."""
    if remark.original or remark.state == RemarkState.PASSED_ON:
        return remark.text
    return anonymous_wording(remark.text, marker(remark.text))[:LONGEST_REMARK]


def reword(remark: VoterRemark, text: str) -> None:
    """People's numbers are masked even so. The row is not saved. Raises TextTooLong."""
    own_words, remark.text = remark.own_words, without_numbers(clean_text(text, LONGEST_REMARK))
    remark.original = "" if remark.text == own_words else own_words
