"""The copies of papers that were only downloaded. They give nothing out: they show that somebody asked for a paper."""

from django.db.models import Q, QuerySet

from evaluation.cycle.archive.filing.use import BEFORE_A_MEETING
from evaluation.cycle.archive.models import OF_A_FINAL, KeptCopy
from evaluation.cycle.plan.models import Plan

# The archive holds a paper that prepares a meeting as it was downloaded, so those are not selected.
ONLY_DOWNLOADED = Q(is_sent=False, is_form=False, paper__final=None) & ~Q(kind__in=BEFORE_A_MEETING)


def standing_downloads(plan: Plan) -> QuerySet[KeptCopy]:
    """Return the downloads whose file the archive would still hold. Filing sets aside those that are out of date."""
    return plan.copies_kept.filter(ONLY_DOWNLOADED, is_replaced=False)


def keys_asked_for(plan: Plan) -> set[str]:
    """Return the keys of the papers whose latest copy is a download. A letter that was withdrawn is not among them."""
    copies = plan.copies_kept.exclude(OF_A_FINAL).annotate(is_download=ONLY_DOWNLOADED & Q(downloaded_at__isnull=False))
    latest = dict(copies.values_list("key", "is_download"))
    return {key for key, is_download in latest.items() if is_download}
