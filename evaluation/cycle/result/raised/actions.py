"""Changing the one wording in which something is passed on, whichever way it came in."""

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import bare, clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.errors import NotStanding
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.rules import LONGEST_CELL, LONGEST_TITLE
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.raised.gathering import Origin, Raised, passed_on
from evaluation.cycle.result.raised.transitions import REWORD_RAISED
from evaluation.cycle.result.remark_wording import reword


@action(REWORD_RAISED)
def reword_raised(*, assessment: Assessment, origin: Origin, text: str, by: Membership) -> Logged[str]:
    """Change the wording that was passed on, and return it as stored: people's numbers are masked.

    It holds for all that says the same about this subject, as one problem on a list does: the opinions of one group,
    which then stand under this wording alone, and whatever has the same words. The raw words stay with the office.
    Raises NotStanding unless `origin` is passed on about this subject; EmptyText, TooLong, TextTooLong.
    """
    entries = passed_on([assessment.pk])[assessment.pk]
    named = next((raised for raised in entries if raised.origin == origin), None)
    if named is None:
        raise NotStanding
    wording = without_numbers(checks.clean_text(text, LONGEST_CELL))
    former = bare(named.title or named.wording)
    for raised in entries:
        if bare(raised.title or raised.wording) == former:
            _reword(raised, wording)
    return Logged(wording)


def _reword(raised: Raised, wording: str) -> None:
    match row := raised.origin:
        case Opinion() if row.topic:
            row.topic.title, row.shows_wording = clean_text(wording, LONGEST_TITLE), False
            row.topic.save(update_fields=["title"])
        case Opinion():
            own_words, row.text = row.own_words, wording
            row.original = "" if wording == own_words else own_words
        case Remark():
            row.wording = "" if wording == row.text else wording
        case _:
            reword(row, wording)
    row.save()
