"""The files of a bundle or a supplement: kept papers, attachments, ballot books, tables and the index."""

from collections.abc import Callable, Iterable, Iterator
from functools import partial

from documents.bundle import BundleEntry, Folder
from documents.bundle.pdf import normalised
from documents.facts import KINDS
from documents.facts.words import words_of
from evaluation.cycle.archive.bundles.attachments import Attachment, attachments
from evaluation.cycle.archive.bundles.data_tables import (
    attendance_table,
    general_opinions_table,
    items_table,
    matters_table,
    results_table,
    tally_changes_table,
    withdrawals_table,
)
from evaluation.cycle.archive.bundles.index import archive_index
from evaluation.cycle.archive.bundles.of_record import meetings_in, name_in_bundle, named_files, papers
from evaluation.cycle.archive.bundles.retention import (
    ATTENDANCE_TABLE,
    GENERAL_OPINIONS_TABLE,
    ITEMS_TABLE,
    MATTERS_TABLE,
    destroyed_classes,
    is_destroyed,
)
from evaluation.cycle.archive.filing.register import content_of, handed_out
from evaluation.cycle.archive.models import Paper
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.matters.queries import public_matters
from evaluation.cycle.result.models import Withdrawal
from evaluation.cycle.result.raised.gathering import about_nobody
from voting.book import verifier
from voting.models import Poll
from voting.queries.results import book_bytes, book_name, has_thin_line, totals_bytes, totals_name
from voting.states import SIGNED


def bundle_entries(plan: Plan, *, of_correction: bool = False) -> Iterator[BundleEntry]:
    """Every file of the bundle; each is read when the writer asks for it. What was destroyed does not come back."""
    gone, entries = destroyed_classes(plan), _entries(plan, of_correction=of_correction)
    made_from_rows = {Folder.TABLES, Folder.BALLOT_BOOK}
    return (entry for entry in entries if not (entry.folder in made_from_rows and is_destroyed(plan, entry.path, gone)))


def _entries(plan: Plan, *, of_correction: bool) -> Iterator[BundleEntry]:
    filed = papers(plan)
    yield from supplement_entries(filed, attachments(plan))
    certified = [poll for poll in polls(plan) if not has_thin_line(poll)]  # the others are for the scrutineers alone
    for poll in certified:
        yield BundleEntry.of(Folder.BALLOT_BOOK, book_name(poll), book_bytes(poll))
        yield BundleEntry.of(Folder.BALLOT_BOOK, totals_name(poll), totals_bytes(poll))
    if certified:
        yield BundleEntry.of(Folder.BALLOT_BOOK, "verify.py", verifier())
    index = partial(archive_index, plan, of_correction=of_correction)
    yield BundleEntry(Folder.INDEX, "归档目录.docx", lambda: (render_own(plan.congress, index()),))
    if plan.state == PlanState.SENT_DOWN:  # the towns hold the meetings
        return
    yield BundleEntry(Folder.TABLES, ATTENDANCE_TABLE, lambda: attendance_table(plan))
    yield BundleEntry(Folder.TABLES, f"{words_of(vocabulary_of(plan)).vote}结果.csv", lambda: results_table(plan))
    yield BundleEntry(Folder.TABLES, ITEMS_TABLE, lambda: items_table(plan))
    if matters := public_matters([plan.pk]).matters:
        yield BundleEntry(Folder.TABLES, MATTERS_TABLE, lambda: matters_table(matters))
    if general := about_nobody([plan.pk]):
        yield BundleEntry(Folder.TABLES, GENERAL_OPINIONS_TABLE, lambda: general_opinions_table(general))
    if withdrawals := list(
        Withdrawal.objects.filter(meeting__in=meetings_in(plan)).select_related("meeting", "by__user")
    ):
        yield BundleEntry(Folder.TABLES, "撤回和作废记录.csv", lambda: withdrawals_table(withdrawals))
    replacing = RecordedTally.objects.filter(meeting__in=meetings_in(plan), corrects__isnull=False)
    if changes := list(replacing.select_related("meeting", "corrects", "recorded_by__user")):
        yield BundleEntry(Folder.TABLES, "计票修改记录.csv", lambda: tally_changes_table(changes))


def supplement_entries(filed: Iterable[Paper], attached: Iterable[Attachment]) -> Iterator[BundleEntry]:
    """The files of these papers and attachments, each in its folder."""
    for paper in filed:
        yield BundleEntry(KINDS[paper.kind].folder, name_in_bundle(paper), _content(paper))
    for attachment, name in named_files(attached):
        if name:
            yield BundleEntry(KINDS[attachment.kind].folder, name, attachment.content)


def _content(paper: Paper) -> Callable[[], Iterable[bytes]]:
    """A PDF made here carries the moment of its making; without it the same year gives the same bytes."""
    if paper.file_name.endswith(".pdf") and not paper.uploaded:
        return lambda: (normalised(content_of(paper)),)
    return lambda: (handed_out(paper)[1],)


def polls(plan: Plan) -> Iterator[Poll]:
    """The certified votes of the plan's meetings."""
    codes = meetings_in(plan).exclude(poll_code="").values_list("poll_code", flat=True)
    yield from Poll.objects.filter(code__in=list(codes), state__in=SIGNED).order_by("code")
