"""Deputies' names for lists that have only the IDs of their mandates."""

from evaluation.base.roster.models import Mandate


def names_by_mandate(congress_id: int) -> dict[int, str]:
    """Over all terms, with namesakes told apart."""
    mandates = Mandate.objects.filter(deputy__congress=congress_id).select_related("deputy")
    return {mandate.pk: mandate.deputy.distinct_name for mandate in mandates.iterator()}
