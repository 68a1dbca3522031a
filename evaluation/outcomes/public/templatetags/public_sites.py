"""`{% public_sites as sites %}`: for the sign-in page, which is where a visitor arrives."""

from django import template

from evaluation.outcomes.public.models import Site

register = template.Library()


@register.simple_tag
def public_sites() -> list[Site]:
    """The congresses that have switched on a public page."""
    return [site for site in Site.objects.select_related("congress").order_by("congress__code") if site.parts]
