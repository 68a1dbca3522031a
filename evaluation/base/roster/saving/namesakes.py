from django.db.models import Count, Prefetch

from documents.names import distinguishing_marks
from evaluation.base.roster.models import Congress, Deputy, Mandate

LONGEST = 20  # characters in a mark, which follows the name on hall screens and ballots


def mark_namesakes(congress: Congress) -> None:
    """Set a distinguishing mark on deputies who share a name, and clear it on the others."""
    here = Deputy.objects.filter(congress=congress)
    shared = here.order_by().values("name").annotate(people=Count("pk")).filter(people__gt=1).values("name")
    seats = Mandate.objects.select_related("group", "constituency", "term")
    namesakes = list(here.filter(name__in=shared).prefetch_related(Prefetch("mandates", seats)))
    here.exclude(mark="").exclude(pk__in=[deputy.pk for deputy in namesakes]).update(mark="")
    for deputy, mark in zip(namesakes, distinguishing_marks([_entry(deputy) for deputy in namesakes]), strict=True):
        if deputy.mark != mark:
            Deputy.objects.filter(pk=deputy.pk).update(mark=mark)


def _entry(deputy: Deputy) -> tuple[str, ...]:
    group = next((str(mandate.group) for mandate in deputy.mandates.all() if mandate.group), "")
    latest = max(deputy.mandates.all(), key=lambda mandate: mandate.term.number, default=None)
    constituency = latest.constituency.name if latest and latest.constituency else ""
    term = f"第{latest.term.number}届" if latest and latest.term.number else ""
    marks = (deputy.employer_title, deputy.township, group, constituency, deputy.birth_month, term)
    return (deputy.name, *(mark[:LONGEST] for mark in marks))
