"""Builds the links, as (text, URL), to the pages where an optional step is done for one person."""

from django.urls import reverse
from django.utils.translation import gettext as _

from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.queries import has_letter


def feedback_letter(about: Assessment) -> tuple[str, str]:
    """Return a link to the feedback letter, or to the result if there is no letter yet because it is not announced."""
    name = {"name": about.subject.name}
    if not has_letter(about.result):
        return _("%(name)s: tell the result first") % name, reverse("result", args=[about.code])
    return _("Letter to %(name)s") % name, reverse("paper", args=[about.plan.code, f"feedback_letter-{about.code}"])


def list_of_problems(about: Assessment) -> tuple[str, str]:
    return _("Problems for %(name)s") % {"name": about.subject.name}, reverse("list_of_items", args=[about.code])
