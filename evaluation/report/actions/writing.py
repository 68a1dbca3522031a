"""The deputy, or the office on the deputy's behalf, writes the report and hands it in."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from django.db import transaction
from django.utils import timezone

from documents.extraction import ExtractedText, extract_text
from documents.wordcount import count
from evaluation.core.transitions import Logged, action
from evaluation.plan.parameters import Rules
from evaluation.report.errors import EditedElsewhere, NothingWritten, OverLimit
from evaluation.report.models import DutyReport, PassageRemark, ReportVersion
from evaluation.report.transitions import KEEP, SAVE, SUBMIT, WITHDRAW
from evaluation.roster.models import Membership

LONGEST_ROW = 150  # characters


@action(KEEP)
def keep_version(*, report: DutyReport, by: Membership, file_name: str = "") -> Logged[ReportVersion]:
    """Keep the present text as a numbered version that can be compared with later ones."""
    version = freeze_version(report, by, file_name=file_name)
    return Logged(version, {"version": version.number})


def freeze_version(
    report: DutyReport, by: Membership, *, file_name: str = "", submitted: bool = False, covered: tuple[int, ...] = ()
) -> ReportVersion:
    """Write the present text of a locked report as its next version. Raises NothingWritten for an empty text."""
    if not report.text.strip():
        raise NothingWritten
    counted = count(report.text)
    last = report.versions.order_by("number").last()
    return ReportVersion.objects.create(
        report=report,
        number=(last.number if last else 0) + 1,
        text_in_row=report.text,
        words_low=counted.words_low,
        words_high=counted.words_high,
        kept_by=by,
        submitted=submitted,
        file_name=file_name,
        covered=sorted(covered),
    )


@action(SAVE)
def save_draft(
    *,
    report: DutyReport,
    text: str,
    lock_version: int,
    by: Membership,
    attempt: str = "",
    unanswered: Collection[str] = (),
) -> Logged[DutyReport]:
    """Keep the working text. `lock_version` is the one the writer saw; the saved row carries the next.

    A browser names each `attempt`, and those whose answer never came: one of them may have been saved all the same,
    and that is no change by somebody else. Nor is the same text.
    Autosaves come every few seconds, so they leave no line in the log; who saved last stands on the report.
    Raises EditedElsewhere when another text was saved since.
    """
    text = text.replace("\r\n", "\n")
    if text != report.text or not report.saved_at:
        if report.lock_version != lock_version and text != report.text and report.saved_as not in {*unanswered} - {""}:
            raise EditedElsewhere
        report.text = text
        report.lock_version += 1
        report.saved_at, report.saved_by = timezone.now(), by
    report.saved_as = attempt
    report.save(update_fields=["draft", "lock_version", "saved_as", "saved_at", "saved_by"])
    return Logged(report, facts=None)


@action(SAVE)
def merge_texts(*, report: DutyReport, mine: str, chosen: str, lock_version: int, by: Membership) -> Logged[DutyReport]:
    """Save what was chosen of two texts that were written at the same time; what either holds besides is kept.

    Raises EditedElsewhere when the other text was changed once more.
    """
    if report.lock_version != lock_version:
        raise EditedElsewhere
    for text in (report.text, mine):
        if text.strip() and text != chosen:
            report.text = text
            freeze_version(report, by)
    report.text, report.lock_version, report.saved_as = chosen, lock_version + 1, ""
    report.saved_at, report.saved_by = timezone.now(), by
    report.save(update_fields=["draft", "lock_version", "saved_as", "saved_at", "saved_by"])
    return Logged(report)


def upload_draft(
    *, report: DutyReport, data: bytes, file_name: str, lock_version: int, by: Membership
) -> ExtractedText:
    """Read a Word file and make its text the working text; the text before it and the new one are kept as versions.

    The file is read in a process of its own before the transaction begins, and what is refused leaves no version.
    Raises the refusals of `documents.extraction` for a file that cannot be trusted or read, and those of `save_draft`.
    """
    SAVE.check(by, report)
    reading = extract_text(data, file_name)
    replace_text(report=report, text=text_of(reading), lock_version=lock_version, by=by, file_name=file_name)
    return reading


def text_of(reading: ExtractedText) -> str:
    """The text with each row of a table on one line; a form that holds whole paragraphs stays as it is."""
    rows = [(start, end) for start, end in reading.rows if sum(map(len, reading.paragraphs[start:end])) <= LONGEST_ROW]
    return replace(reading, rows=tuple(rows)).text_with_rows.strip()


def replace_text(
    *, report: DutyReport, text: str, lock_version: int, by: Membership, file_name: str = ""
) -> DutyReport:
    """Make a text that comes from elsewhere the working text; the text before it and the new one are kept."""
    with transaction.atomic():
        last = report.versions.order_by("number").last()
        if report.text.strip() and (last is None or last.text != report.text):
            keep_version(report=report, by=by)
        saved = save_draft(report=report, text=text, lock_version=lock_version, by=by)
        if saved.text.strip():
            keep_version(report=saved, by=by, file_name=file_name[-120:])
    return saved


@action(SUBMIT)
def submit_report(*, report: DutyReport, by: Membership, covered: Sequence[int] = ()) -> Logged[DutyReport]:
    """Hand in the present text as a version. `covered` are the orders of the content items it speaks about.

    Over the plan's limit is refused; counted as Word counts, by the lower reading.
    """
    version = freeze_version(report, by, submitted=True, covered=tuple(covered))
    limit = Rules.of(report.assessment.plan.parameters).word_limit
    if limit and version.words_low > limit:
        raise OverLimit(words=version.words_low, limit=limit, excess=version.words_low - limit)
    if version.number > 1:  # taken back while it was reviewed: the remarks so far belong to what is reviewed now
        PassageRemark.objects.filter(version__report=report, version__reviews=None).update(version=version)
    return Logged(report, {"version": version.number, "words": version.words_low})


@action(WITHDRAW)
def withdraw_report(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Take a report back that was handed in by mistake, as long as nobody has reviewed it."""
    return Logged(report)
