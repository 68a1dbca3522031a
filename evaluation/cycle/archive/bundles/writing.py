"""Writes the zip of a bundle or a supplement into its row."""

import hashlib
import json
import tempfile
import zipfile
from collections.abc import Iterable
from dataclasses import replace
from typing import Any, BinaryIO, cast

from django.core.files.base import File
from django.utils import timezone

from documents.bundle import BundleEntry, BundleMeta, Folder, IndexRow, Sealed, read_index, write_bundle
from documents.bundle.verify import MANIFEST
from documents.conversion.libreoffice import why_no_archival_pdf
from evaluation.cycle.archive.bundles.index import fonds_of
from evaluation.cycle.archive.models import Bundle, Supplement
from evaluation.cycle.archive.queries import current_bundle
from evaluation.cycle.plan.models import Plan


def write_to(
    row: Bundle | Supplement, plan: Plan, entries: Iterable[BundleEntry], index: Iterable[IndexRow], **naming: Any
) -> None:
    """Store the file, and give the row its name, size and digest. The caller saves the row.

    `naming`: the fields of `BundleMeta` that name an earlier bundle.
    """
    log_seal = plan.congress.log_seals.last()
    why_no_pdf = f"封存时本机{lack}，无法生成 PDF。" if (lack := why_no_archival_pdf()) else ""
    if plan.papers.filter(uploaded=True).exists():
        why_no_pdf += "上传的文件按原样保存，不另转 PDF。"
    meta = BundleMeta(
        congress=plan.congress.name,
        fonds=fonds_of(plan),
        title=plan.title,
        year=plan.year,
        sealed_at=timezone.localtime().isoformat(timespec="seconds"),
        log_seal=log_seal.digest if log_seal else "",
        why_no_pdf=why_no_pdf,
        **naming,
    )
    with tempfile.TemporaryFile() as out:
        named = (replace(entry, subjects=plan.subjects) for entry in entries)
        file = cast("BinaryIO", out)
        store_sealed(row, plan, file, write_bundle(file, named, index, meta))


def store_sealed(row: Bundle | Supplement, plan: Plan, file: BinaryIO, sealed: Sealed) -> None:
    file.seek(0)
    row.sha256, row.size = sealed.sha256, sealed.size
    row.file.save(f"{plan.code}-{sealed.sha256[:16]}.zip", File(file), save=False)


def digests_in(row: Bundle | Supplement) -> dict[str, str]:
    """By path, as its manifest lists them; empty if the file is gone."""
    try:
        with row.file.open("rb") as file, zipfile.ZipFile(cast("BinaryIO", file)) as sealed:
            return {each["path"]: each["sha256"] for each in json.loads(sealed.read(MANIFEST))["files"]}
    except FileNotFoundError, ValueError, zipfile.BadZipFile:
        return {}


def is_same(bundle: Bundle, entries: Iterable[BundleEntry], index: Iterable[IndexRow]) -> bool:
    """Whether a bundle of these would hold the same files, with the same remarks. The index's own date aside."""
    before = {path: digest for path, digest in digests_in(bundle).items() if not path.startswith(Folder.INDEX.value)}
    now = {entry.path: entry for entry in entries if not entry.path.startswith(Folder.INDEX.value)}
    if before.keys() != now.keys() or any(before[path] != _digest(entry) for path, entry in now.items()):
        return False
    with bundle.file.open("rb") as file:
        listed = read_index(cast("BinaryIO", file)) or ()
    return [(row.document_number, row.remark) for row in listed] == [(row.document_number, row.remark) for row in index]


def _digest(entry: BundleEntry) -> str:
    digest = hashlib.sha256()
    for piece in entry.content():
        digest.update(piece)
    return digest.hexdigest()


def sealed_index(plan: Plan) -> list[IndexRow]:
    """The index of the bundle that stands and of its supplements, so that no 档号 moves after sealing; else empty."""
    bundle = current_bundle(plan)
    files = (
        [bundle.file, *(each.file for each in bundle.supplements.filter(withdrawn_because="").exclude(file=""))]
        if bundle
        else []
    )
    rows: list[IndexRow] = []
    for sealed in files:
        try:
            with sealed.open("rb") as file:
                rows += read_index(cast("BinaryIO", file)) or ()
        except FileNotFoundError:  # moved to other media
            return []
    return rows
