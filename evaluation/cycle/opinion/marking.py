"""What the office must look at in an opinion before it is released."""

from collections.abc import Collection
from dataclasses import dataclass
from functools import lru_cache

from django.db.models import Q

from evaluation.base.core.free_text.personal_details import Mark, introduces_writer, marks_in
from evaluation.base.core.free_text.writers import anonymous_wording, tells_of_writer
from evaluation.base.roster.models import VoterRep
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.rules import doubts_about
from evaluation.cycle.plan.models import Assessment


@dataclass(frozen=True, slots=True)
class Marking:
    """`wording` is a proposal: the text without what is marked, and without who wrote it."""

    marks: tuple[Mark, ...]
    doubts: tuple[str, ...]
    wording: str

    def __bool__(self) -> bool:
        return bool(self.marks or self.doubts)

    @property
    def tells_of_writer(self) -> bool:
        return "introduction" in self.doubts


class Marker:
    """Marks the opinions about one subject. It knows the voter delegates near the subject by name."""

    def __init__(self, assessment: Assessment, delegates: Collection[tuple[int | None, str]] | None = None) -> None:
        """`delegates`: (group, name) of voter delegates, if they are read already."""
        self.subject = assessment.subject.plain_name
        delegates = _delegates_near([assessment]) if delegates is None else delegates
        self.names = {name for group, name in delegates if group in {assessment.group_id, None}}

    def __call__(self, text: str) -> Marking:
        return _marking(text, frozenset(name for name in self.names if name in text), self.subject)

    def holds(self, opinion: Opinion) -> bool:
        """Whether it has marks that nobody has looked at."""
        return not opinion.is_checked and bool(self(opinion.text))


def markers_of(assessments: Collection[Assessment]) -> dict[Assessment, Marker]:
    """For several subjects of one congress, in one query."""
    delegates = _delegates_near(assessments)
    return {assessment: Marker(assessment, delegates) for assessment in assessments}


def _delegates_near(assessments: Collection[Assessment]) -> list[tuple[int | None, str]]:
    near = Q(group__in={assessment.group_id for assessment in assessments}) | Q(group=None)
    congresses = {assessment.plan.congress_id for assessment in assessments}
    return list(VoterRep.objects.filter(near, congress__in=congresses).values_list("group", "name"))


@lru_cache(maxsize=2048)  # the screen shows the same opinions after each step
def _marking(text: str, names: frozenset[str], subject: str) -> Marking:
    marks = marks_in(text, names, [subject])
    doubts = doubts_about(text) + ["introduction"] * (introduces_writer(text, marks) or tells_of_writer(text, marks))
    return Marking(tuple(marks), tuple(doubts), anonymous_wording(text, marks))
