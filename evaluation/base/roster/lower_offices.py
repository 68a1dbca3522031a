"""The congresses right below one. Some work on this site; others are only listed, and send their returns as files."""

import re

from django.db.models import Exists, OuterRef, Q

from documents.spelling import comparable
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Level, Role

# over congresses: it has or had an account, a roster or a plan, and so is not only listed
WORKS_HERE = Q(
    Exists(Membership.objects.filter(congress=OuterRef("pk")).exclude(role=Role.SYSTEM))
    | Exists(Congress.objects.filter(Q(terms__isnull=False) | Q(plans__isnull=False), pk=OuterRef("pk")))
)
_BODY = re.compile(r"人民代表大会|人大|常务委员会|常委会|主席团|工作委员会|工委|办公室|办事处|\s")


def place_of(name: str, above: Congress) -> str:
    """青禾镇, whether its office is written 青禾镇人大主席团 or 云岚县青禾镇人大."""
    return _BODY.sub("", name).removeprefix(_BODY.sub("", above.name))


def level_below(above: Congress, place: str = "") -> Level:
    if above.level == Level.PROVINCE:
        return Level.CITY
    if above.level == Level.CITY and not place.endswith(("镇", "乡", "街道")):
        return Level.DISTRICT if place.endswith("区") else Level.COUNTY
    return Level.TOWN


def listed_as(name: str, above: Congress) -> Congress | None:
    """The lower office of this name that has no accounts yet."""
    listed = Congress.objects.filter(~WORKS_HERE, parent=above, withdrawn_at=None)
    place = comparable(place_of(name, above))
    return next((office for office in listed if comparable(place_of(office.name, above)) == place), None)
