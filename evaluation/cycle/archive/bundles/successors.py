"""Replaces the sealed bundles and supplements that hold destroyed material by successors without it."""

import hashlib
import tempfile
from collections.abc import Iterator, Sequence
from functools import partial
from typing import BinaryIO, cast

from django.db import transaction

from documents.bundle import write_successor
from documents.bundle.verify import digest_of
from documents.facts import KINDS
from evaluation.cycle.archive.bundles.attachments import Attachment
from evaluation.cycle.archive.bundles.of_record import name_in_bundle
from evaluation.cycle.archive.bundles.retention import is_destroyed
from evaluation.cycle.archive.bundles.writing import digests_in, store_sealed
from evaluation.cycle.archive.errors import BundleDamaged
from evaluation.cycle.archive.models import Bundle, Paper, Supplement
from evaluation.cycle.plan.models import Plan


def replace_sealed(
    plan: Plan,
    sealed: Sequence[Bundle | Supplement],
    papers: Sequence[Paper],
    attached: Sequence[Attachment],
    gone: set[str],
) -> list[str]:
    """Take the copies of these papers and attachments out, and whatever else belongs to the classes that are `gone`.

    Returns a line for the record about each bundle that was replaced or is not here. Raises BundleDamaged.
    """
    present = [row for row in sealed if row.file.storage.exists(row.file.name)]
    for row in present:
        _refuse_damaged(row)
    lines = [f"档案包 {row.sha256} 不在本机，须另行销毁" for row in sealed if row not in present]
    paths, digests = set(_paths(plan, papers)), set(_digests(plan, attached))
    for row in present:
        destroyed = [
            path
            for path, digest in digests_in(row).items()
            if path in paths or (path.partition("/")[0], digest) in digests or is_destroyed(plan, path, gone)
        ]
        if destroyed:
            former = row.sha256
            _replace(plan, row, destroyed)
            lines.append(f"档案包 {former} → {row.sha256}")
    return lines


def _folder(plan: Plan, kind: str) -> str:
    return KINDS[kind].folder.name_for(plan.subjects)


def _paths(plan: Plan, papers: Sequence[Paper]) -> Iterator[str]:
    """Yield where each paper may lie in a bundle: under its name, or marked as an old draft."""
    for paper in papers:
        for as_old_draft in (False, True):
            yield f"{_folder(plan, paper.kind)}/{name_in_bundle(paper, as_old_draft=as_old_draft)}"


def _digests(plan: Plan, attached: Sequence[Attachment]) -> Iterator[tuple[str, str]]:
    """Yield the folder and SHA-256 of each attachment. Its name in a bundle depends on the others beside it."""
    for attachment in attached:
        if not attachment.withheld:
            yield _folder(plan, attachment.kind), hashlib.sha256(b"".join(attachment.content())).hexdigest()


def _refuse_damaged(row: Bundle | Supplement) -> None:
    """A successor would vouch for whatever was changed."""
    with row.file.open("rb") as file:
        if digest_of(cast("BinaryIO", file)) != row.sha256:
            raise BundleDamaged(name=row.file.name)


def _replace(plan: Plan, row: Bundle | Supplement, destroyed: list[str]) -> None:
    storage, former_name = row.file.storage, row.file.name
    with storage.open(former_name) as earlier, tempfile.TemporaryFile() as out:
        successor = cast("BinaryIO", out)
        store_sealed(row, plan, successor, write_successor(successor, cast("BinaryIO", earlier), destroyed))
    row.save()
    transaction.on_commit(partial(storage.delete, former_name))
