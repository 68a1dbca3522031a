"""The list of a congress's lower offices, which need no accounts."""

import re
from collections.abc import Sequence

from django.db.models import Q

from evaluation.base.core.codes import public_code
from evaluation.base.core.transitions import Condition, Logged, Transition, action
from evaluation.base.core.undoing.way_back import Correction
from evaluation.base.roster.actions.mistakes import withdraw_congress
from evaluation.base.roster.errors import StillInUse
from evaluation.base.roster.lower_offices import WORKS_HERE, level_below, place_of
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.returns.queries import lower_offices

LIST_OFFICES = Transition(
    "figures.list_offices",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="pk"),
    back=Correction("figures.unlist_office"),
)
UNLIST_OFFICE = Transition(
    "figures.unlist_office",
    rows=Congress.objects.all,
    who=staff(Role.ORGANISER, congress="parent"),
    needs=[
        Condition(
            ~WORKS_HERE & Q(withdrawn_at=None, pk__in=Congress.objects.filter(returns_sent=None)),
            StillInUse,
        )
    ],
    back=Correction(LIST_OFFICES.name),
)

_ENDING = r"(?:[镇乡县区市旗州盟场]|街道|苏木|办事处|人大|大会|工委|委员会|常委会|主席团)"
_BETWEEN = re.compile(r"[\t,，、;；]|(?:(?<=[镇乡县区市旗])|(?<=街道|人大|工委))\s+|(?<=\d)\s+")
_NUMBER = re.compile(r"^[（(]?\d*[）).．]?")
_HEADING = re.compile(r"序号|合计|总计|(?:乡镇|镇街|街道|单位|[（(、]街道[）)]?|名称|名单)+")


def names_in(pasted: str) -> list[str]:
    """The places in a pasted list. Of a row with several cells, those that end like the name of one."""
    names: list[str] = []
    for line in pasted.splitlines():
        cells = [_NUMBER.sub("", "".join(cell.split())).rstrip("。") for cell in _BETWEEN.split(line)]
        places = [cell for cell in cells if re.search(f"{_ENDING}$", cell)] or cells
        if not any(map(_HEADING.fullmatch, cells)):
            names += filter(None, places)
    return names


def _congress_name(name: str) -> str:
    if re.search("人大|人民代表大会", name):
        return name
    return f"{name.removesuffix('办事处')}人大工委" if "街道" in name else f"{name}人大"


@action(LIST_OFFICES)
def list_offices(*, congress: Congress, names: Sequence[str], by: Membership) -> Logged[list[Congress]]:  # noqa: ARG001
    """Add the places that are not on the list yet, each as a congress without accounts."""
    known = {place_of(office.name, congress) for office in (congress, *lower_offices(congress))}
    new: dict[str, str] = {}
    for name in map(_congress_name, names):
        if (place := place_of(name, congress)) not in known:
            new.setdefault(place, name)
    offices = [
        congress.subordinates.create(
            code=public_code().lower(), name=name, level=level_below(congress, place), areas=[]
        )
        for place, name in new.items()
    ]
    return Logged(offices, {"count": len(offices)})


@action(UNLIST_OFFICE)
def unlist_office(*, office: Congress, by: Membership) -> Logged[None]:
    """Take an office off the list that has neither accounts nor returns. Raises StillInUse."""
    withdraw_congress(congress=office, reason="误列入名单", by=system_membership(by.congress))
    return Logged(None, {"name": office.name})
