"""Destroying material after its retention period."""

from collections.abc import Iterable
from functools import partial

from django.db import transaction
from django.utils import timezone

from documents.bundle.retention import may_be_destroyed_from
from documents.facts import KINDS
from evaluation.base.core import todos
from evaluation.base.core.models import Scan
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.bundles.attachments import attachments
from evaluation.cycle.archive.bundles.retention import classes_of, destroyed_classes
from evaluation.cycle.archive.bundles.successors import replace_sealed
from evaluation.cycle.archive.errors import TooEarly, WitnessNeeded
from evaluation.cycle.archive.filing.register import filed_papers
from evaluation.cycle.archive.letters.kit import FOR_THE_HALL
from evaluation.cycle.archive.models import Destruction, KeptCopy, Kit, Paper
from evaluation.cycle.archive.queries import supplements_of
from evaluation.cycle.archive.transitions import DESTROY
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Evidence
from evaluation.cycle.report.models import ReportOriginal
from evaluation.cycle.report.queries import citations


@action(DESTROY)
def destroy_material(
    *, plan: Plan, retention_class: str, reason: str, witness: Membership, by: Membership
) -> Logged[Destruction]:
    """Destroy the papers, final versions and scans of one retention class after its period, before a witness.

    `retention_class` is a key of `documents.bundle.RETAINED`. Each sealed bundle that holds copies is replaced by a
    successor without them. A supplement goes with the last class in it. The record stays.
    Raises ReasonMissing, WitnessNeeded, TooEarly, BundleDamaged.
    """
    why = given_reason(reason)
    if witness.user_id == by.user_id or witness.congress_id != plan.congress_id:
        raise WitnessNeeded
    first = may_be_destroyed_from(classes_of(plan)[retention_class], plan.year)
    if first is None or timezone.localdate().year < first:
        raise TooEarly(until=first - 1 if first else "∞")
    kinds = [key for key, kind in KINDS.items() if kind.retention == retention_class]
    papers = filed_papers(plan, kind__in=kinds)
    with_files = [each for each in attachments(plan) if each.row and each.kind in kinds]
    attached = {each.row: each.title for each in with_files if each.row}
    if "duty_report" in kinds:  # those of earlier versions too, which no bundle holds
        originals = ReportOriginal.objects.filter(report__assessment__plan=plan)
        attached |= {row: KINDS["duty_report"].name for row in originals if row not in attached}
        plan.report_batches.all().delete()
        citations().filter(version__report__assessment__plan=plan).delete()
    gone = {retention_class, *destroyed_classes(plan)}
    supplements = [each for each in supplements_of(plan).exclude(file="") if gone.issuperset(each.retention_classes)]
    what = [f"{paper.file_name} {paper.sha256}" for paper in papers]
    what += [f"{title} {row.name}" for row, title in attached.items()]
    what += [f"补充卷{supplement.number} {supplement.sha256}" for supplement in supplements]
    remaining = [each for each in supplements_of(plan).exclude(file="") if each not in supplements]
    for supplement in remaining:
        supplement.retention_classes = sorted(set(supplement.retention_classes) - gone)
        supplement.save(update_fields=["retention_classes"])
    replaced = replace_sealed(plan, [*plan.bundles.all(), *remaining], papers, with_files, gone)
    destruction = Destruction.objects.create(
        plan=plan,
        retention_class=retention_class,
        what="\n".join(what + replaced),
        reason=why,
        by=by,
        witnessed_by=witness,
    )
    copies = plan.copies_kept.filter(kind__in=kinds)
    numbers = list(copies.values_list("pk", flat=True))
    copies.delete()  # they hold the text too, as do the kits
    todos.refresh(KeptCopy, numbers)
    kits = Kit.objects.filter(meeting__plan=plan) if {*FOR_THE_HALL, "duty_report"} & {*kinds} else ()
    delete_with_files([*papers, *attached, *kits])
    plan.final_versions.filter(kind__in=kinds).delete()  # they hold the text too
    plan.typed_sections.filter(kind__in=kinds).delete()
    for supplement in supplements:
        supplements_of(plan).filter(pk=supplement.pk).update(file="")
        transaction.on_commit(partial(supplement.file.delete, save=False))
    return Logged(destruction, {"retention_class": retention_class, "papers": len(what)})


def delete_with_files(rows: Iterable[Paper | Kit | Scan | Evidence | ReportOriginal]) -> None:
    """Delete rows now and their files once it is certain that the rows are gone."""
    for row in rows:
        row.delete()
        transaction.on_commit(partial(row.file.delete, save=False))
