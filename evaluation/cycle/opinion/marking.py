"""What is highlighted in an opinion for whoever reads it."""

from collections.abc import Collection
from dataclasses import dataclass

from django.utils.translation import pgettext_lazy

from evaluation.base.core.free_text.marks import Mark, marks_in
from evaluation.base.roster.models import VoterRep
from evaluation.cycle.opinion.rules import doubts_about
from evaluation.cycle.plan.models import Assessment, Plan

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
    """Marks the opinions about some subjects, or about nobody. It knows the voter delegates near them by name."""

    def __init__(
        self,
        plan: Plan,
        about: Collection[Assessment | None],
        delegates: Collection[tuple[int | None, str]] | None = None,
    ) -> None:
        """`delegates` is what `delegates_in` returns, if that is read already."""
        subjects = list(filter(None, about))
        # each of several deputies would read what is said of the others
        self.unmarked = [subjects[0].subject.plain_name] if len(subjects) == 1 else []
        near = {None, *(subject.group_id for subject in subjects)}
        delegates = delegates_in(plan) if delegates is None else delegates
        self.names = {name for group, name in delegates if group in near or not subjects}

    def __call__(self, text: str) -> Marking:
        listed = [name for name in self.names if name in text]
        return Marking(tuple(marks_in(text, listed, self.unmarked)), tuple(doubts_about(text)))


def delegates_in(plan: Plan) -> list[tuple[int | None, str]]:
    """Return the group and the name of each voter delegate of the plan's congress."""
    return list(VoterRep.objects.filter(congress=plan.congress_id).values_list("group", "name"))
