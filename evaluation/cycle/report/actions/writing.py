"""Actions for writing and submitting a report, by the deputy or the office."""

from collections.abc import Collection, Sequence

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.extraction import ExtractedText, extract_text
from documents.extraction.reader import LONGEST_ROW
from documents.wordcount import count
from evaluation.base.core.errors import NotRecordable
from evaluation.base.core.forms.scans import is_picture_or_pdf
from evaluation.base.core.recording import check_not_before, happened_at, recording_of
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.report.actions.originals import keep_original
from evaluation.cycle.report.errors import (
    EditedElsewhere,
    NoTextInScan,
    NothingWritten,
    OverLimit,
    QuestionsLeft,
    UnderMinimum,
)
from evaluation.cycle.report.models import DutyReport, PassageRemark, ReportReview, ReportVersion
from evaluation.cycle.report.outline import without_headings
from evaluation.cycle.report.questions import questions_in, without_questions
from evaluation.cycle.report.transitions import SAVE, SAVE_VERSION, SUBMIT, WITHDRAW


@action(SAVE_VERSION)
def save_version(*, report: DutyReport, by: Membership, file_name: str = "") -> Logged[ReportVersion]:
    """Save the current text as a numbered version for later comparison."""
    version = freeze_version(report, by, file_name=file_name)
    return Logged(version, {"version": version.number})


def freeze_version(
    report: DutyReport, by: Membership, *, file_name: str = "", submitted: bool = False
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
        original_id=last.original_id if last and last.original_id and last.text == report.text else None,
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
    """Replace the draft with a Word file's text, keeping the file, and the old and new texts as versions.

    The file is parsed in a subprocess before the transaction starts, so a rejected file creates no version.
    Raises the refusals of `documents.extraction` (unsafe or unreadable file) and of `save_draft`.
    """
    SAVE.check(by, report)
    extracted = read_report(data, file_name)
    text = text_of(extracted)
    replace_text(report=report, text=text, lock_version=lock_version, by=by, file_name=file_name, data=data)
    return extracted


def read_report(data: bytes, file_name: str) -> ExtractedText:
    """Raises NoTextInScan, and the refusals of `documents.extraction`."""
    if is_picture_or_pdf(data):
        raise NoTextInScan
    return extract_text(data, file_name)


def text_of(extracted: ExtractedText) -> str:
    """The text with each short table row joined into one line. Longer rows keep their paragraphs."""
    return extracted.with_short_rows(LONGEST_ROW)


def replace_text(
    *, report: DutyReport, text: str, lock_version: int, by: Membership, file_name: str = "", data: bytes = b""
) -> DutyReport:
    """Replace the draft with imported text, keeping the old and new texts as versions, and the file's `data`."""
    with transaction.atomic():
        last = report.versions.order_by("number").last()
        if report.text.strip() and (last is None or last.text != report.text):
            save_version(report=report, by=by)
        saved = save_draft(report=report, text=text, lock_version=lock_version, by=by)
        if saved.text.strip():
            version = save_version(report=saved, by=by, file_name=file_name[-120:])
            if data:
                keep_original(version, name=file_name, data=data)
    return saved


@action(SUBMIT)
def submit_report(
    *,
    report: DutyReport,
    by: Membership,
    covered: Sequence[int] = (),
    on_paper: bool = False,
    as_received: bool = False,
    unread_file: tuple[str, bytes] | None = None,
) -> Logged[DutyReport]:
    """Submit the current text as a version. `covered` holds the `order` of each content item it covers.

    Only for whoever records it: `on_paper` submits no text at all, and `as_received` takes a text of any length.
    `unread_file`, the name and bytes of a Word file in which no text could be read, goes to the reviewer as on paper.
    Raises QuestionsLeft, OverLimit, UnderMinimum, NotRecordable, DayTooEarly.
    """
    if (on_paper or as_received) and recording_of(by) is None:
        raise NotRecordable
    on_paper = on_paper or unread_file is not None
    if not on_paper and (unanswered := questions_left(report.text)):
        raise unanswered
    returned = ReportReview.objects.filter(version__report=report).last() if recording_of(by) else None
    check_not_before(by, returned.at if returned else None, _("That is when the report was returned."))
    version = _paper_version(report, by) if on_paper else _submitted_version(report, by)
    version.submitted, version.covered = True, sorted(covered)
    version.saved_at, version.saved_by, version.recording = happened_at(by), by, recording_of(by)
    version.save(update_fields=["submitted", "covered", "saved_at", "saved_by", "recording"])
    if unread_file:
        keep_original(version, name=unread_file[0], data=unread_file[1])
    if not (on_paper or as_received) and (refusal := length_refusal(report)):
        raise refusal
    if version.number > 1:  # if it was withdrawn during review, move the pending comments to the new version
        PassageRemark.objects.filter(version__report=report, version__reviews=None).update(version=version)
    return Logged(report, {"version": version.number, "words": None if on_paper else version.words_low})


def _submitted_version(report: DutyReport, by: Membership) -> ReportVersion:
    """A file that was imported and not edited is submitted as the version that it is, not as a second one."""
    last = report.versions.last()
    unedited = last is not None and last.file_name and not last.submitted and last.text == report.text
    return last if last and unedited else freeze_version(report, by)


def _paper_version(report: DutyReport, by: Membership) -> ReportVersion:
    """A version without text. A draft that was begun here stays in the history, and is not what was submitted."""
    last = report.versions.last()
    if report.text.strip() and (last is None or last.text != report.text):
        last = freeze_version(report, by)
    report.text, report.lock_version = "", report.lock_version + 1
    report.save(update_fields=["draft", "lock_version"])
    number = last.number + 1 if last else 1
    return report.versions.create(number=number, text_in_row="", words_low=0, words_high=0, saved_by=by, on_paper=True)


def questions_left(text: str) -> QuestionsLeft | None:
    questions = questions_in(text)
    return QuestionsLeft(count=len(questions), first=questions[0]) if questions else None


def length_refusal(report: DutyReport) -> OverLimit | UnderMinimum | None:
    """Questions never count. The plan's headings count towards the minimum only in a report that came as a file."""
    rules, text = Rules.of(report.assessment.plan.parameters), without_questions(report.text)
    written = text
    if rules.word_minimum and not report.versions.exclude(file_name="").exists():
        written = without_headings(text, [item.text for item in report.assessment.plan.content_items.all()])
    return wrong_length(rules, count(text).words_low, count(written).words_high)


def wrong_length(rules: Rules, low: int, high: int) -> OverLimit | UnderMinimum | None:
    """Word's count depends on the font; the figure that is kinder to the deputy applies."""
    if rules.word_limit and low > rules.word_limit:
        return OverLimit(words=low, limit=rules.word_limit, excess=low - rules.word_limit)
    if high < rules.word_minimum:
        return UnderMinimum(words=high, minimum=rules.word_minimum, missing=rules.word_minimum - high)
    return None


@action(WITHDRAW)
def withdraw_report(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Withdraw a submitted report that has not been reviewed yet."""
    return Logged(report)
