"""Which papers of a year are kept. A city adds 130,000 about its deputies every year.

Months after the year has ended, those rows move into one file. Whoever needs them again, to correct, list or destroy
papers, gets them back from `filed_papers`; pages only count them.
"""

import gzip
from collections import Counter
from collections.abc import Collection
from functools import partial

from django.core import serializers
from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Count

from evaluation.archive.models import Paper, PrunedPapers
from evaluation.plan.models import Plan
from evaluation.plan.states import PlanState


def filed_papers(plan: Plan, **which: object) -> list[Paper]:
    """Of several makings of one paper, the latest comes last."""
    papers = Paper.objects.filter(plan=plan, **which)
    papers = papers.select_related("assessment__mandate__deputy", "letter__number", "made_by__user")
    if plan.state != PlanState.FINISHED:
        return list(papers)
    with transaction.atomic():
        _lock(plan)
        for pruned in PrunedPapers.objects.filter(plan=plan).exclude(counts={}):
            with pruned.file.open("rb") as file:
                for row in serializers.deserialize("json", gzip.decompress(file.read())):
                    row.object.pk = None  # after a move to another database its number may be taken
                    row.save()
            pruned.counts = {}  # the file stays until the night: a backup under way may need it
            pruned.save()
        return list(papers)


def count_papers(plans: Collection[Plan]) -> Counter[tuple[int, str]]:
    """By plan and kind."""
    rows = Paper.objects.filter(plan__in=plans).order_by().values_list("plan", "kind").annotate(count=Count("pk"))
    counts = Counter({(plan, kind): count for plan, kind, count in rows})
    for pruned in PrunedPapers.objects.filter(plan__in=plans):
        counts.update({(pruned.plan_id, kind): count for kind, count in pruned.counts.items()})
    return counts


@transaction.atomic
def prune_papers(plan: Plan) -> None:
    """For a finished year. Official letters stay: their rows refer to their papers."""
    _lock(plan)
    for obsolete in PrunedPapers.objects.filter(plan=plan, counts={}):
        obsolete.delete()
        transaction.on_commit(partial(obsolete.file.delete, save=False))
    if papers := Paper.objects.filter(plan=plan, assessment__isnull=False, letter=None).exclude(kind="dispatch_sheet"):
        pruned = PrunedPapers(plan=plan, counts=Counter(paper.kind for paper in papers))
        rows = serializers.serialize("json", papers)
        pruned.file.save(f"{plan.code}.json.gz", ContentFile(gzip.compress(rows.encode())))
        papers.filter(pk__in=[paper.pk for paper in papers]).delete()


def _lock(plan: Plan) -> None:
    Plan.objects.select_for_update(no_key=True).only("pk").get(pk=plan.pk)
