"""Annual publication requirements (本年应公开), with their legal basis and the date each was met.

A report requirement is met by an article with `fulfils` set. The others are derived from existing data.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date

from django.utils import timezone
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Level
from evaluation.outcomes.public.models import Article, Site
from evaluation.outcomes.public.states import Part
from evaluation.work.duty.models import WorkPlan
from evaluation.work.station.models import Reception
from evaluation.work.station.queries import RuleBook

Since = Callable[[Congress, int], date | None]


@dataclass(frozen=True, slots=True)
class Obligation:
    """`part` is the section that must be enabled. `since` returns the date the content became available."""

    key: str
    title: str | Promise
    basis: str
    part: Part
    since: Since = lambda _congress, year: date(year, 1, 1)
    of_towns: bool = True  # some apply only at county level and above


def _plan(congress: Congress, year: int) -> date | None:
    published = WorkPlan.objects.filter(congress=congress, year=year).values_list("published_at", flat=True).first()
    return timezone.localdate(published) if published else None


def _report(congress: Congress, year: int) -> date | None:
    articles = Article.objects.filter(congress=congress, fulfils="suggestions", published_at__year=year)
    published = articles.order_by("published_at").values_list("published_at", flat=True).first()
    return timezone.localdate(published) if published else None


def _rota(congress: Congress, year: int) -> date | None:
    announced = Reception.objects.filter(station__congress=congress, activity__begins_at__year=year)
    return announced.exclude(announced_on=None).order_by("announced_on").values_list("announced_on", flat=True).first()


OBLIGATIONS = (
    Obligation("deputies", _("About the deputies"), "代表法第五十八条", Part.DEPUTIES),
    Obligation("duty", _("What deputies do"), "代表法第五十八条", Part.DUTY),
    Obligation("plan", _("Annual deputy work plan"), "代表法第四十三条", Part.PLAN, _plan, of_towns=False),
    Obligation(
        "suggestions",
        _("Report on how suggestions were handled"),
        "代表法第五十一条、地方组织法第四十二条",
        Part.NEWS,
        _report,
    ),
    Obligation("rota", _("Station reception days"), "", Part.STATIONS, _rota),
)
REPORTS = [("", "—"), ("suggestions", OBLIGATIONS[3].title)]  # choices for `Article.fulfils`


@dataclass(frozen=True, slots=True)
class Line:
    title: str | Promise
    basis: str
    done_on: date | None


def obligations_of(congress: Congress, year: int, site: Site | None = None) -> Iterator[Line]:
    """Yield each requirement with the date it was met in `year`, or None if it is outstanding."""
    site = site or Site.objects.filter(congress=congress).first()
    parts = site.parts if site else {}
    rota = RuleBook(congress.pk).on().source_of("announce_days")
    is_town = congress.level == Level.TOWN
    for one in OBLIGATIONS:
        if is_town and not one.of_towns:
            continue
        there = one.since(congress, year) if one.part in parts else None
        switched = date.fromisoformat(parts[one.part]) if there else None
        done = max(there, switched) if there and switched else None
        yield Line(one.title, one.basis or rota, done)
