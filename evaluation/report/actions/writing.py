"""Actions for writing and submitting a report, by the deputy or the office."""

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
from evaluation.report.transitions import SAVE, SAVE_VERSION, SUBMIT, WITHDRAW
from evaluation.roster.models import Membership

LONGEST_ROW = 150  # characters


@action(SAVE_VERSION)
def save_version(*, report: DutyReport, by: Membership, file_name: str = "") -> Logged[ReportVersion]:
    """Save the current text as a numbered version for later comparison."""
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
        saved_by=by,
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
    """Save the draft. `lock_version` is an optimistic lock, incremented on each change.

    The browser gives each save an ID (`attempt`) and lists those that got no response (`unanswered`). A stale
    `lock_version` is accepted if the last save was one of those, or if the text is unchanged.
    Autosaves are frequent, so they are not logged; the report records who saved last.
    Raises EditedElsewhere on a conflict.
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
    """Resolve an edit conflict by saving `chosen`. Each original that differs from it is kept as a version.

    Raises EditedElsewhere if the report has changed again.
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
    """Replace the draft with a Word file's text, keeping the old and new texts as versions.

    The file is parsed in a subprocess before the transaction starts, so a rejected file creates no version.
    Raises the refusals of `documents.extraction` (unsafe or unreadable file) and of `save_draft`.
    """
    SAVE.check(by, report)
    extracted = extract_text(data, file_name)
    replace_text(report=report, text=text_of(extracted), lock_version=lock_version, by=by, file_name=file_name)
    return extracted


def text_of(extracted: ExtractedText) -> str:
    """The text with each short table row joined into one line. Longer rows keep their paragraphs."""
    rows = [
        (start, end) for start, end in extracted.rows if sum(map(len, extracted.paragraphs[start:end])) <= LONGEST_ROW
    ]
    return replace(extracted, rows=tuple(rows)).text_with_rows.strip()


def replace_text(
    *, report: DutyReport, text: str, lock_version: int, by: Membership, file_name: str = ""
) -> DutyReport:
    """Replace the draft with imported text, keeping the old and new texts as versions."""
    with transaction.atomic():
        last = report.versions.order_by("number").last()
        if report.text.strip() and (last is None or last.text != report.text):
            save_version(report=report, by=by)
        saved = save_draft(report=report, text=text, lock_version=lock_version, by=by)
        if saved.text.strip():
            save_version(report=saved, by=by, file_name=file_name[-120:])
    return saved


@action(SUBMIT)
def submit_report(*, report: DutyReport, by: Membership, covered: Sequence[int] = ()) -> Logged[DutyReport]:
    """Submit the current text as a version. `covered` holds the `order` of each content item it covers.

    Raises OverLimit if the lower word count exceeds the plan's limit.
    """
    version = freeze_version(report, by, submitted=True, covered=tuple(covered))
    limit = Rules.of(report.assessment.plan.parameters).word_limit
    if limit and version.words_low > limit:
        raise OverLimit(words=version.words_low, limit=limit, excess=version.words_low - limit)
    if version.number > 1:  # if it was withdrawn during review, move the pending comments to the new version
        PassageRemark.objects.filter(version__report=report, version__reviews=None).update(version=version)
    return Logged(report, {"version": version.number, "words": version.words_low})


@action(WITHDRAW)
def withdraw_report(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Withdraw a submitted report that has not been reviewed yet."""
    return Logged(report)
