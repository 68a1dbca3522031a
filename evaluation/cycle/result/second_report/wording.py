"""How a second report is told from the first where both are listed."""

from django.utils.translation import gettext as _


def as_second_report(words: str) -> str:
    """Return the words about a result, marked as those of a second report."""
    return _("Second report: %(result)s") % {"result": words}
