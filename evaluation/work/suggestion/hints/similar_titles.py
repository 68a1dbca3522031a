"""Finds earlier suggestions with similar titles, and the units that handled them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from evaluation.base.core.free_text.similar import Likeness
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Department
from evaluation.work.suggestion.models import Handling, Suggestion

ALIKE = 0.35  # tuned on made-up titles, so that the same subject in another village still matches
LOOKED_AT = 500  # recent suggestions to compare: a year's worth in a large city


def subject_of(title: str) -> str:
    """Strip the boilerplate that titles share: 关于……的建议."""
    return title.strip().removeprefix("关于").removesuffix("建议").removesuffix("的")


def alike(title: str, among: QuerySet[Suggestion], most: int = 3) -> list[Suggestion]:
    """Recent suggestions on the same subject, most similar first."""
    latest = list(among.defer("situation", "proposal").order_by("-pk")[:LOOKED_AT])
    found = Likeness([subject_of(one.title) for one in latest]).best_matches(subject_of(title), most)
    return [latest[number] for like, number in found if like >= ALIKE]


@dataclass(frozen=True, slots=True)
class Proposal:
    """A recommended handling unit for a suggestion, with the reason."""

    suggestion: Suggestion
    department_id: int | None = None
    reason: str = ""
    supporting_id: int | None = None


def proposals(congress: Congress, waiting: Iterable[Suggestion]) -> Iterator[Proposal]:
    """Recommend the units of the imported list, the deputy's preferred unit, or that of a similar suggestion."""
    departments = Department.objects.filter(congress=congress)
    led = Handling.objects.filter(department__in=departments.values("pk"), leads=True).order_by("-pk")
    earlier = list(led.values_list("suggestion__title", "department")[:LOOKED_AT])
    titles = Likeness([subject_of(title) for title, _department in earlier])
    for one in waiting:
        names = one.listed_units.splitlines()
        if listed := [unit.pk for name in names for unit in departments if unit.name == name]:
            reason = _("in the imported list: %(names)s") % {"names": join_words(names)}
            yield Proposal(one, listed[0], reason, *listed[1:2])
            continue
        wish = one.wished.strip()
        wished = next((each for each in departments if wish in each.name), None) if wish else None
        if wished:
            yield Proposal(one, wished.pk, _("deputy's preference"))
            continue
        found = titles.best_matches(subject_of(one.title))
        if found and found[0][0] >= ALIKE:
            title, department = earlier[found[0][1]]
            yield Proposal(one, department, _("based on “%(title)s”") % {"title": title})
        else:
            yield Proposal(one)
