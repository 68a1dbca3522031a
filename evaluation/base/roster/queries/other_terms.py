"""The higher congresses whose deputies are on an office's running roster."""

from django.db.models import Exists, OuterRef

from evaluation.base.roster.models import Congress, Mandate, OtherTerm
from evaluation.base.roster.seats.own_terms import higher_levels
from evaluation.base.roster.states import Level


def latest_other_terms(congress: Congress) -> dict[Level, OtherTerm | None]:
    """Return each higher level that has serving deputies or a term, with its latest term if that is recorded."""
    serving = Mandate.objects.filter(term__congress=congress, term__ended_on=None, ended_on=None)
    recorded = congress.other_terms.filter(rosters__isnull=False, rosters__ended_on=None)
    latest = {term.level: term for term in recorded}
    levels = {*serving.order_by().values_list("level", flat=True).distinct(), *latest}
    return {level: latest.get(level) for level in higher_levels(levels, congress)}


def first_level_without_term(congress: Congress) -> Level | None:
    """Return a higher level with serving deputies whose term lacks its number or first day. One query."""
    dated = OtherTerm.objects.filter(rosters=OuterRef("term"), level=OuterRef("level"), started_on__isnull=False)
    serving = Mandate.objects.filter(term__congress=congress, term__ended_on=None, ended_on=None)
    unknown = serving.filter(~Exists(dated), level__in=higher_levels(Level.values, congress))
    level = unknown.order_by("level").values_list("level", flat=True).first()
    return Level(level) if level else None
