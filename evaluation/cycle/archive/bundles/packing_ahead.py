"""Packs a bundle or a supplement before the transaction that seals it."""

from collections.abc import Callable

from documents.rollback import delete_on_rollback
from evaluation.base.core.building import Write
from evaluation.base.core.errors import Overtaken
from evaluation.base.core.pages.per_page import reading_once
from evaluation.cycle.archive.filing.watch import Watch
from evaluation.cycle.archive.models import Bundle, Supplement
from evaluation.cycle.archive.queries import last_return_at
from evaluation.cycle.plan.models import Plan


def pack_ahead[Row: Bundle | Supplement](
    plan: Plan, watch: Watch, pack: Callable[[], Row], seal: Callable[[Row], object]
) -> Write:
    """Call `pack`, which returns an unsaved row with its file. Return what seals it, unless it is overtaken."""
    before = _unlogged(plan)
    try:
        with reading_once():
            row = pack()
    except FileNotFoundError:
        if _unlogged(plan) != before:  # a download has replaced a draft
            raise Overtaken from None
        raise

    def write() -> None:
        delete_on_rollback(row.file.storage, row.file.name)
        watch.check()
        if _unlogged(plan) != before:
            raise Overtaken
        seal(row)

    return write


def _unlogged(plan: Plan) -> object:
    """Return what downloads, other jobs and lower offices change without an event that a `Watch` counts."""
    papers = plan.papers.order_by("pk").values_list("pk", "pending", "is_obsolete")
    copies = plan.copies_kept.values_list("pk", "paper", "is_sent", "is_replaced", "outdated_digest")
    return list(papers), list(copies), last_return_at(plan)
