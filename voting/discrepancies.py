"""The message for each discrepancy that `voting.count.counting` finds."""

from typing import TYPE_CHECKING

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from voting.count import counting
from voting.states import Channel

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from django.utils.functional import Promise

    from voting.count.counting import Discrepancy

MESSAGES = {
    counting.RETURNED_OVER_ISSUED: _(
        "Ballots returned (%(left)s) exceed ballots issued (%(right)s). The vote is void and must be held again."
    ),
    counting.ISSUED_OVER_PRESENT: _("Ballots issued (%(left)s) exceed people present (%(right)s)."),
    counting.PRESENT_OVER_DUE: _("More people are present (%(left)s) than expected (%(right)s)."),
    counting.BALLOTS_DO_NOT_ADD_UP: _(
        "Valid plus invalid ballots (%(left)s) do not equal ballots returned (%(right)s)."
    ),
    counting.ROWS_DO_NOT_ADD_UP: _(
        "Question %(question)s: the total of grades, abstentions and invalid rows (%(left)s) does not equal ballots "
        "returned (%(right)s)."
    ),
    counting.BOX_ERRORS: _("The ballot box does not match the slips used. Ballots missing or unreadable: %(left)s."),
    counting.UNACCOUNTED: _(
        "%(right)s slips and paper ballots were printed, but only %(left)s recorded as issued or destroyed."
    ),
    counting.TOO_MANY_CHOICES: _("There are %(left)s votes in favour, but the valid ballots can hold only %(right)s."),
    counting.TOO_FEW: _("Too few ballots were returned (%(left)s). A secret vote needs at least %(right)s."),
}
# while the box is shut the cause can still be corrected
EARLY_MESSAGES = {
    counting.RETURNED_OVER_ISSUED: _(
        "More ballots were received (%(left)s) than recorded as issued (%(right)s). Someone may have collected one "
        "without being recorded, or used an unissued slip."
    ),
    counting.ISSUED_OVER_PRESENT: _(
        "More ballots are recorded as issued (%(left)s) than people present (%(right)s). Someone may not have checked"
        " in, or a ballot was recorded twice."
    ),
    counting.PRESENT_OVER_DUE: MESSAGES[counting.PRESENT_OVER_DUE],
    counting.UNACCOUNTED: MESSAGES[counting.UNACCOUNTED],
}


def describe(discrepancies: Iterable[Discrepancy], *, early: bool = False) -> list[str]:
    """One sentence each. `early`: before the box is opened."""
    return [_message(found, EARLY_MESSAGES if early else MESSAGES) for found in discrepancies]


def _message(found: Discrepancy, messages: Mapping[str, Promise]) -> str:
    text = str(messages[found.rule] % {"left": found.left, "right": found.right, "question": found.question})
    if not found.channel:
        return text
    return gettext("%(channel)s: %(text)s") % {"channel": Channel(found.channel).label, "text": text}
