"""Whether the final version of a paper that belongs to no plan still says what is on record."""

from django import template

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.comparing.uploads import warnings_of
from evaluation.cycle.archive.letters.outgoing import find_paper
from evaluation.cycle.archive.models import FinalVersion

register = template.Library()


@once_per_page
def _current(congress: Congress) -> dict[str, int]:
    finals = FinalVersion.objects.filter(congress=congress, plan=None, withdrawn_because="")
    return dict(finals.order_by("number").values_list("key", "pk"))


@register.simple_tag
def outdated_finals(congress: Congress, *keys: str) -> list[FinalVersion]:
    """Those of these papers whose facts have changed since the upload."""
    current = _current(congress)
    return [
        final
        for final in FinalVersion.objects.filter(pk__in=[current[key] for key in keys if key in current])
        if (entry := find_paper(congress, None, final.key)) and warnings_of(final, entry, None)["since"]
    ]
