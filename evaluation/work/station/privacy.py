"""Who reads a voter's telephone number, and what stands for a concern where the voter's words may not."""

from django.db.models import Q

from evaluation.base.core import references
from evaluation.base.core.free_text.personal_details import without_numbers_of
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.station.models import Concern
from evaluation.work.station.queries import concerns_visible_to
from evaluation.work.station.relations import kept_from

CALL_BACK = frozenset({Role.ORGANISER, Role.KEEPER, Role.DEPUTY})


def reads_phone(by: Membership, concern: Concern) -> bool:
    return by.role in CALL_BACK and concerns_visible_to(by).filter(calls_back(by), pk=concern.pk).exists()


def calls_back(by: Membership) -> Q:
    """Among the concerns that `by` reads, those whose numbers they read too.

    The office and those at the station. Not the presidium, not the unit that replies, and not an organiser who has to
    leave the concern to a colleague.
    """
    return ~kept_from(by) if by.role in CALL_BACK else NOBODY


def without_voters_numbers(concern: Concern, text: str, *later_words: str) -> str:
    """What somebody else wrote, without the numbers that the voter gave."""
    return without_numbers_of(text, concern.phone, concern.text, *later_words)


def neutral_name(concern: Concern) -> str:
    """In Chinese, like the title for which it stands."""
    return f"{concern.station.name}第{concern.number}号群众意见"


references.register(references.PrivateTitles(Concern, concerns_visible_to, neutral_name))
