"""Whose pages these are, and whom to call: the same on every page, signed in or not."""

from django.http import HttpRequest

from evaluation.base.roster.models import Congress


def known(request: HttpRequest) -> Congress | None:
    """The congress to which the page belongs, or in which the reader acts, without asking the database."""
    membership = getattr(request, "membership", None)
    return getattr(request, "congress", None) or (membership.congress if membership else None)


def congress_of(request: HttpRequest | None) -> Congress | None:
    """The known one; for everybody else the highest, if there is only one.

    Its contact and telephone stand at the foot of every page.
    """
    if request is None:  # a page about a fault asks nothing
        return None
    if (found := known(request)) is not None:
        return found
    highest = list(Congress.objects.filter(parent=None)[:2])
    return highest[0] if len(highest) == 1 else None
