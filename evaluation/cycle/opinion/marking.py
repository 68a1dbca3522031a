"""What is highlighted in an opinion for whoever reads it."""

from collections.abc import Collection
from dataclasses import dataclass

from django.db.models import Q
from django.utils.translation import pgettext_lazy

from evaluation.base.core.free_text.marks import Mark, marks_in
from evaluation.base.roster.models import VoterRep
from evaluation.cycle.opinion.rules import doubts_about
from evaluation.cycle.plan.models import Assessment

_WHY_MARKED = {
    "name": pgettext_lazy("marked", "a name"),
    "number": pgettext_lazy("marked", "a number"),
    "address": pgettext_lazy("marked", "an address"),
    "health": pgettext_lazy("marked", "an illness"),
    "description": pgettext_lazy("marked", "may tell who wrote it"),
    "accusation": pgettext_lazy("marked", "may be an accusation"),
    "abuse": pgettext_lazy("marked", "may be abusive"),
    "advertisement": pgettext_lazy("marked", "may be an advertisement"),
    "spam": pgettext_lazy("marked", "a link, repeated signs or no words"),
}


@dataclass(frozen=True, slots=True)
class Marking:
    """The marked passages of a text, and the doubts about the text as a whole."""

    marks: tuple[Mark, ...]
    doubts: tuple[str, ...]

    def __bool__(self) -> bool:
        return bool(self.marks or self.doubts)

    @property
    def reasons(self) -> list[str]:
        """Return in words what was found, each once."""
        kinds = [*self.doubts, *(mark.kind for mark in self.marks)]
        return [str(_WHY_MARKED[kind]) for kind in dict.fromkeys(kinds)]


class Marker:
    """Marks the opinions about one subject. It knows the voter delegates near the subject by name."""

    def __init__(self, assessment: Assessment, delegates: Collection[tuple[int | None, str]] | None = None) -> None:
        """`delegates`: (group, name) of voter delegates, if they are read already."""
        self.subject = assessment.subject.plain_name
        delegates = _delegates_near([assessment]) if delegates is None else delegates
        self.names = {name for group, name in delegates if group in {assessment.group_id, None}}

    def __call__(self, text: str) -> Marking:
        listed = [name for name in self.names if name in text]
        return Marking(tuple(marks_in(text, listed, [self.subject])), tuple(doubts_about(text)))


def markers_of(assessments: Collection[Assessment]) -> dict[Assessment, Marker]:
    """For several subjects of one congress, in one query."""
    delegates = _delegates_near(assessments)
    return {assessment: Marker(assessment, delegates) for assessment in assessments}


def _delegates_near(assessments: Collection[Assessment]) -> list[tuple[int | None, str]]:
    near = Q(group__in={assessment.group_id for assessment in assessments}) | Q(group=None)
    congresses = {assessment.plan.congress_id for assessment in assessments}
    return list(VoterRep.objects.filter(near, congress__in=congresses).values_list("group", "name"))
