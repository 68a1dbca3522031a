"""What the office must look at in an opinion before it is released."""

from dataclasses import dataclass
from functools import lru_cache

from django.db.models import Q

from evaluation.core.personal_details import Mark, marks_in, without_marks
from evaluation.opinion.models import Opinion
from evaluation.opinion.rules import doubts_about
from evaluation.plan.models import Assessment
from evaluation.roster.models import VoterRep


@dataclass(frozen=True, slots=True)
class Marking:
    """`wording` is the text without what is marked: a proposal."""

    marks: tuple[Mark, ...]
    doubts: tuple[str, ...]
    wording: str

    def __bool__(self) -> bool:
        return bool(self.marks or self.doubts)


class Marker:
    """Marks the opinions about one subject. It knows the voter delegates near the subject by name."""

    def __init__(self, assessment: Assessment) -> None:
        self.subject = assessment.subject.plain_name
        near = VoterRep.objects.filter(
            Q(group=assessment.group_id) | Q(group=None), congress=assessment.plan.congress_id
        )
        self.names = set(near.values_list("name", flat=True))

    def __call__(self, text: str) -> Marking:
        return _marking(text, frozenset(name for name in self.names if name in text), self.subject)

    def holds(self, opinion: Opinion) -> bool:
        """Whether it has marks that nobody has looked at."""
        return not opinion.is_checked and bool(self(opinion.text))


@lru_cache(maxsize=2048)  # the screen shows the same opinions after each step
def _marking(text: str, names: frozenset[str], subject: str) -> Marking:
    marks = marks_in(text, names, [subject])
    return Marking(tuple(marks), tuple(doubts_about(text)), without_marks(text, marks))
