"""Which papers of a year are kept. A city adds 130,000 about its deputies every year.

Months after the year has ended, those rows move into one file. Whoever needs them again, to correct, list or destroy
papers, gets them back from `filed_papers`; pages only count them.
"""

import gzip
import hashlib
from collections import Counter
from collections.abc import Collection
from contextlib import suppress
from functools import partial
from zipfile import BadZipFile

from django.core import serializers
from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Count, Exists, OuterRef, Q, Value
from django.db.models.functions import Replace

from documents import zipping
from documents.stored_pictures import as_handed_out
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.models import Holder, Paper, PrunedPapers
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState


def filed_papers(plan: Plan, **which: object) -> list[Paper]:
    """Of several makings of one paper, the latest comes last."""
    papers = Paper.objects.filter(plan=plan, **which)
    papers = papers.select_related("assessment__mandate__deputy", "letter__number", "made_by__user", "final")
    papers = papers.select_related("assessment__group").defer("final__draft_lines", "final__comparison")
    if plan.state != PlanState.FINISHED:
        return list(papers)
    with transaction.atomic():
        lock_plan(plan)
        for pruned in PrunedPapers.objects.filter(plan=plan).exclude(counts={}):
            with pruned.file.open("rb") as file:
                for row in serializers.deserialize("json", gzip.decompress(file.read())):
                    row.object.pk = None  # after a move to another database its number may be taken
                    row.save()
            pruned.counts = {}  # the file stays until the night: a backup under way may need it
            pruned.save()
        return list(papers)


def pending_papers(plan: Plan) -> list[Paper]:
    """What was filed after sealing and is in no bundle yet; of several makings the last."""
    printed_anew = plan.copies_kept.filter(is_sent=False, is_replaced=True, is_form=False).values("paper")
    sent = plan.copies_kept.filter(is_sent=True).values("paper")
    papers = plan.papers.filter(~Q(pk__in=printed_anew) | Q(pk__in=sent), pending=True)
    papers = papers.select_related("assessment__mandate__deputy", "letter__number", "final")
    word = Replace(OuterRef("file_name"), Value(".pdf"), Value(".docx"))
    newer_text = plan.papers.filter(pk__gt=OuterRef("pk"), kind=OuterRef("kind"), file_name=word)
    papers = papers.exclude(Exists(newer_text), uploaded=False, file_name__endswith=".pdf")
    return list({(paper.kind, paper.file_name): paper for paper in papers}.values())


def content_of(paper: Paper) -> bytes:
    with paper.file.open("rb") as file:
        return bytes(file.read())


def holds(paper: Paper, data: bytes, *, file_name: str, uploaded: bool = False) -> bool:
    """Return whether the paper is this file. Zips that the product packed are compared by their parts.

    Another release, or another version of zlib, may pack the same parts into other bytes.
    """
    if str(paper.sha256) == hashlib.sha256(data).hexdigest():
        return True
    if _is_packed_here(paper.file_name, uploaded=paper.uploaded) and _is_packed_here(file_name, uploaded=uploaded):
        with suppress(BadZipFile, FileNotFoundError):  # a damaged or lost file is not this one
            return zipping.unpack(content_of(paper)) == zipping.unpack(data)
    return False


def _is_packed_here(file_name: str, *, uploaded: bool) -> bool:
    """Return whether this is a Word file that the product wrote, or its zip of several uploaded pages."""
    return file_name.endswith(".zip") or (file_name.endswith(".docx") and not uploaded)


def handed_out(paper: Paper) -> tuple[str, bytes]:
    """Name and content for a reader or a new bundle. Raises PictureWithheld."""
    return as_handed_out(paper.file_name, content_of(paper))


def count_papers(plans: Collection[Plan]) -> Counter[tuple[int, str]]:
    """By plan and kind."""
    rows = Paper.objects.filter(plan__in=plans).order_by().values_list("plan", "kind").annotate(count=Count("pk"))
    counts = Counter({(plan, kind): count for plan, kind, count in rows})
    for pruned in PrunedPapers.objects.filter(plan__in=plans):
        counts.update({(pruned.plan_id, kind): count for kind, count in pruned.counts.items()})
    return counts


@transaction.atomic
def prune_papers(plan: Plan) -> None:
    """For a finished year. Letters, final versions and kept copies stay: their rows refer to their papers."""
    lock_plan(plan)
    for obsolete in PrunedPapers.objects.filter(plan=plan, counts={}):
        obsolete.delete()
        transaction.on_commit(partial(obsolete.file.delete, save=False))
    papers = Paper.objects.filter(plan=plan, assessment__isnull=False, letter=None, final=None, pending=False)
    if papers := papers.filter(copies=None).exclude(kind="dispatch_sheet"):
        pruned = PrunedPapers(plan=plan, counts=Counter(paper.kind for paper in papers))
        rows = serializers.serialize("json", papers)
        pruned.file.save(f"{plan.code}.json.gz", ContentFile(gzip.compress(rows.encode())))
        papers.filter(pk__in=[paper.pk for paper in papers]).delete()


def lock_plan(plan: Plan) -> Plan:
    """The plan as it is now; it is not sealed or pruned until the transaction ends."""
    return Plan.objects.select_for_update(no_key=True).get(pk=plan.pk)


def lock_holder(holder: Holder) -> Holder:
    """Return the plan or congress as it is now. Nobody else changes its copies until the transaction ends."""
    if isinstance(holder, Plan):
        return lock_plan(holder)
    return Congress.objects.select_for_update(no_key=True).get(pk=holder.pk)
