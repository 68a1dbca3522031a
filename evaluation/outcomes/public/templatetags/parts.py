"""`{{ site|menu }}`: the public pages that are switched on."""

from django import template
from django.urls import reverse
from django.utils.functional import Promise

from evaluation.base.core.free_text.personal_details import masked
from evaluation.outcomes.public.models import Site
from evaluation.outcomes.public.tables import SHOWN_AS

register = template.Library()
register.filter("without_numbers", masked)


@register.filter
def menu(site: Site) -> list[tuple[str, str | Promise]]:
    return [
        (reverse(name, args=[site.congress.code]), words)
        for part, (name, words) in SHOWN_AS.items()
        if site.shows(part)
    ]
