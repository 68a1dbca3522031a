"""The office's names for documents, derived from its settings. Missing values are never invented."""

import re

from documents.facts import Office
from documents.facts.parties import is_working_committee
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Level, SigningBody

_BODIES = ("常务委员会", "常委会", "主席团")
_ABOVE_A_STREET = re.compile(r".+?(?:常务委员会|常委会)|.+?[区市县旗](?:人民代表大会|人大)")
LEVEL_WORDS = {Level.PROVINCE: "省", Level.CITY: "市", Level.DISTRICT: "区", Level.COUNTY: "县", Level.TOWN: "镇"}
_OTHER_NAMES: dict[str, str] = {Level.TOWN: "乡", Level.COUNTY: "[市旗]", Level.CITY: "州"}


def facts_of_office(congress: Congress, year: int) -> Office:
    """What the papers of an office have in common, whatever they are about."""
    return Office(
        congress=congress.name,
        organiser=organiser_of(congress),
        issuer=signature_of(congress),
        work_office=staff_office_of(congress),
        year=year,
        contact=congress.contact,
        phone=congress.phone,
    )


def organiser_of(congress: Congress) -> str:
    """The body that organises, as running text calls it: a town has a presidium, all others a standing committee."""
    return congress.short_name or _organiser_in_full(congress)


def _organiser_in_full(congress: Congress) -> str:
    if congress.name.endswith(_BODIES) or is_working_committee(congress.name):
        return congress.name
    by_presidium = congress.signed_by == SigningBody.PRESIDIUM or (
        congress.signed_by != SigningBody.COMMITTEE and congress.level == Level.TOWN
    )
    return presidium_of(congress) if by_presidium else committee_of(congress)


def congress_itself(congress: Congress) -> str:
    """Its name without that of a body, which an office may have typed with it."""
    return re.sub(f"(?:{'|'.join(_BODIES)})$", "", congress.name)


def committee_of(congress: Congress) -> str:
    """For a street, that of its district; empty if nobody has named it."""
    if not is_working_committee(congress.name):
        return _committee_named(congress.name)
    if congress.parent:
        return committee_of(congress.parent)
    above = _ABOVE_A_STREET.match(congress.name)
    return congress.higher_body or (_committee_named(above[0]) if above else "")


def _committee_named(name: str) -> str:
    name = re.sub(f"(?:{'|'.join(_BODIES)})$", "", name)
    return name + ("常务委员会" if name.endswith("人民代表大会") else "常委会")


def deputies_level(congress: Congress) -> Level:
    """Of its own deputies. Those of a street are elected to the congress above it."""
    if congress.level != Level.TOWN or not is_working_committee(congress.name):
        return Level(congress.level)
    if congress.parent:
        return Level(congress.parent.level)
    return Level.COUNTY if re.search("[市县旗]人[大民]", committee_of(congress)) else Level.DISTRICT


def level_word(level: str, congress: Congress) -> str:
    """A 乡 is of the level of a 镇 and a 县级市 of that of a 县: the name of the congress, or of one above, tells."""
    other = _OTHER_NAMES.get(level)
    named: Congress | None = congress
    while other and named and level not in (named.level, Level.TOWN):
        named = named.parent
    match = re.search(f"({other})(?:人大|人民代表大会|$)", named.name) if named and other else None
    return match[1] if match else LEVEL_WORDS[Level(level)]


def place_of(congress: Congress) -> str:
    """Return what stands before the term in a title: 云岭镇."""
    return re.sub("(?:第.+届)?(?:人民代表大会|人大)$", "", congress_itself(congress))


def presidium_of(congress: Congress) -> str:
    return congress.name if is_working_committee(congress.name) else f"{congress_itself(congress)}主席团"


def signature_of(congress: Congress) -> str:
    """Who signs letters (署名): the name on the seal."""
    if congress.seal_name:
        return congress.seal_name
    if congress.signed_by != SigningBody.OFFICE:
        return _organiser_in_full(congress)
    return staff_office_of(congress)


def staff_office_of(congress: Congress) -> str:
    """Who does the work (承办机构). Where none was named: a committee's general office, or a town's presidium."""
    if congress.staff_office:
        return congress.staff_office
    organiser = _organiser_in_full(congress)
    return organiser if organiser.endswith("主席团") or is_working_committee(organiser) else f"{organiser}办公室"
