from django import template

from evaluation.cycle.opinion.queries import wordings_beside

register = template.Library()


@register.inclusion_tag("opinion/wordings.html")
def released_wordings(opinion_id: int | None) -> dict[str, list[str]]:
    """What voters said under the title of this opinion's group, as the deputy may read it."""
    return {"wordings": wordings_beside([opinion_id]).get(opinion_id or 0, [])}
