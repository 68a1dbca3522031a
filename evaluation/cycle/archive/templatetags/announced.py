"""Whom the notices of mandates that went out with a number have named already."""

from collections.abc import Iterable

from django import template

from documents.finals import lines_of_draft
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.models import Letter

register = template.Library()
_LATEST = 10  # each is read from its file


@register.inclusion_tag("archive/announced.html")
def already_announced(congress: Congress, names: str | Iterable[str]) -> dict[str, object]:
    """It goes by the issued text, since a change can be entered after the notice of its period. Scans are not read."""
    asked = [names] if isinstance(names, str) else list(dict.fromkeys(names))
    letters = Letter.objects.filter(
        congress=congress,
        plan=None,
        withdrawn_because="",
        number__isnull=False,
        paper__kind__in=("termination_notice", "acceptance_notice"),
        paper__file_name__endswith=".docx",
    ).select_related("number", "paper")
    found = []
    for letter in letters.order_by("-pk")[: _LATEST if asked else 0]:
        text = "".join(lines_of_draft(content_of(letter.paper))) if letter.paper else ""
        if named := [name for name in asked if name in text]:
            found.append((letter.number, named))
    return {"found": found[::-1]}
