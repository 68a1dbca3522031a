"""Actions on duty reports: opening, writing, reviewing and taking back."""

from collections.abc import Callable, Collection, Sequence
from datetime import date, timedelta
from functools import partial
from pathlib import PurePath

from django.core.files.base import ContentFile
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import get_language, gettext_noop
from django.utils.translation import gettext as _

from documents.conversion.libreoffice import ConversionFailed, LibreOfficeMissing
from documents.errors import Refusal
from documents.extraction import ExtractedText, extract_text, unpack
from documents.extraction.reader import LONGEST_ROW
from documents.forms.limits import MAX_REQUEST, UploadsTooLarge
from documents.wordcount import count
from evaluation.base.core import jobs
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_events
from evaluation.base.core.errors import NotRecordable
from evaluation.base.core.forms.scans import is_document, is_picture_or_pdf
from evaluation.base.core.models import Notice
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import (
    check_not_before,
    happened_at,
    recording_of,
    recordings_of,
    withdraw_recordings,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import due_on
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import is_demanded
from evaluation.cycle.plan.transitions import check_under_way
from evaluation.cycle.report.errors import (
    EditedElsewhere,
    NoSuchPassage,
    NotAnExtension,
    NoTextInScan,
    NothingToQuote,
    NothingWritten,
    OverLimit,
    QuestionsLeft,
    RemarksNeeded,
    RevisedSince,
    TooManyFiles,
    UnderMinimum,
)
from evaluation.cycle.report.models import (
    DutyReport,
    PassageRemark,
    ReportBatch,
    ReportFile,
    ReportOriginal,
    ReportReview,
    ReportVersion,
)
from evaluation.cycle.report.outline import without_headings
from evaluation.cycle.report.queries import REVISION_OWED, citations
from evaluation.cycle.report.questions import questions_in, without_questions
from evaluation.cycle.report.quotes import find_quote
from evaluation.cycle.report.states import MarkKind, ReportState
from evaluation.cycle.report.transitions import (
    ACCEPT,
    ADD_ORIGINAL,
    CITE,
    EXTEND,
    REMARK,
    REMOVE_CITATION,
    REMOVE_ORIGINAL,
    REMOVE_REMARK,
    RESOLVE,
    RETURN,
    SAVE,
    SAVE_VERSION,
    SUBMIT,
    TAKE_BACK,
    TAKE_BACK_EXTENSION,
    TAKE_BACK_REVIEW,
    TAKE_BACK_WAIVER,
    TAKE_FILES,
    WAIVE,
    WITHDRAW,
)

# -- Create reports and extend their deadlines.


@atomic_action
def open_reports(*, assessments: Sequence[Assessment], by: Membership) -> None:
    """Open the reports of one plan's assessments for drafting. Opening one twice changes nothing."""
    known = set(DutyReport.objects.filter(assessment__in=assessments).values_list("assessment_id", flat=True))
    fresh = [assessment for assessment in assessments if assessment.pk not in known]
    if fresh:
        check_under_way(fresh[0].plan)
        due = due_on(fresh[0].plan, Stage.DRAFTING)
        opened = DutyReport.objects.bulk_create(DutyReport(assessment=unopened, due_on=due) for unopened in fresh)
        log_events(by, "report.open_report", opened)


@action(EXTEND)
def extend_report(*, report: DutyReport, due_on: date, reason: str, by: Membership) -> Logged[DutyReport]:
    """Extend one deputy's deadline (延期). Raises NotAnExtension without a later date and a reason."""
    if (report.due_on and due_on <= report.due_on) or not reason.strip():
        raise NotAnExtension(due_on=date_format(report.due_on, "DATE_FORMAT") if report.due_on else "—")
    report.due_on, report.extension_reason = due_on, reason.strip()
    report.save(update_fields=["due_on", "extension_reason"])
    return Logged(report, {"due_on": due_on.isoformat(), "reason": report.extension_reason})


# -- Review actions: comment on passages, then accept or return the report.


WAS_ACCEPTED = gettext_noop("Your report has been accepted.")
WAS_RETURNED = gettext_noop("Your report has been returned. Read the comments and submit it again.")


@action(ACCEPT)
def accept_report(*, report: DutyReport, by: Membership, remarks: str = "") -> Logged[DutyReport]:
    """Accept the latest submitted version as the final text for the meeting."""
    version = handed_in(report)
    _review(version, by, accepted=True, remarks=remarks)
    report.accepted, report.draft = version, ""
    report.save(update_fields=["accepted", "draft"])
    return Logged(report, {"version": version.number})


@action(RETURN)
def return_report(
    *, report: DutyReport, remarks: str, by: Membership, missing: Sequence[int] = ()
) -> Logged[DutyReport]:
    """Return a submitted or accepted report for revision.

    Raises RemarksNeeded unless there is a general comment, a passage comment or a missing content item.
    """
    version = handed_in(report)
    if not remarks.strip() and not missing and not version.passage_remarks.filter(kind=MarkKind.COMMENT).exists():
        raise RemarksNeeded
    _review(version, by, accepted=False, remarks=remarks.strip(), missing=sorted(missing))
    report.accepted, report.draft = None, version.text
    report.save(update_fields=["accepted", "draft"])
    return Logged(report, {"version": version.number})


@action(WAIVE)
def waive_revision(*, report: DutyReport, reason: str, by: Membership) -> Logged[DutyReport]:
    """Stop asking for the revision of a returned report. It can still be submitted. Raises ReasonMissing."""
    report.waiver_reason = given_reason(reason)
    report.save(update_fields=["waiver_reason"])
    return Logged(report, {"reason": report.waiver_reason})


@action(TAKE_BACK_WAIVER)
def take_back_waiver(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Ask for the revision again."""
    report.waiver_reason = ""
    report.save(update_fields=["waiver_reason"])
    return Logged(report)


def keep_revisions_open(plan: Plan) -> None:
    """Let the reports whose revision is owed outlast the plan's sealing. The caller must hold the plan's lock."""
    DutyReport.objects.filter(REVISION_OWED, assessment__plan=plan).update(outlasts_sealing=True)


@action(TAKE_BACK)
def take_back_submission(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Undo a submission and its reviews, as if they had never been recorded. Any text becomes the draft again."""
    version = handed_in(report)
    mistaken = [version.recording_id, *version.reviews.values_list("recording", flat=True)]
    withdraw_recordings(recordings_of(report).filter(pk__in=[pk for pk in mistaken if pk]))
    earlier = ReportReview.objects.filter(version__report=report).exclude(version=version)
    report.state = ReportState.RETURNED if earlier.exists() else ReportState.DRAFTING
    before = report.versions.filter(on_paper=False).last()
    report.accepted, report.draft = None, before.text if before else ""
    report.save(update_fields=["state", "accepted", "draft"])
    version.reviews.all().delete()
    version.passage_remarks.all().delete()
    if version.on_paper:
        version.delete()
        if original := version.original:
            original.delete()
            transaction.on_commit(partial(original.file.delete, save=False))
    else:
        version.submitted, version.recording = False, None
        version.save(update_fields=["submitted", "recording"])
    return Logged(report, {"version": version.number})


def notice_key(review: ReportReview) -> str:
    return f"report_reviewed:{review.pk}"


def _review(version: ReportVersion, by: Membership, **decision: object) -> None:
    check_not_before(by, version.saved_at, _("That is when the report was submitted."))
    review = version.reviews.create(at=happened_at(by), by=by, recording=recording_of(by), **decision)
    if version.recording_id is None:  # a deputy who submitted on paper gets no notice here
        assessment = version.report.assessment
        announce(
            congress_id=assessment.plan.congress_id,
            to=set(assessment.subject.accounts.filter(ended_at=None).values_list("user_id", flat=True)),
            key=notice_key(review),
            text=WAS_ACCEPTED if review.accepted else WAS_RETURNED,
            link=reverse("report", args=[assessment.code]),
            outward=not review.accepted,  # only a returned report is worth a message outside the site
        )


def handed_in(report: DutyReport) -> ReportVersion:
    """Return the latest submitted version."""
    return report.versions.filter(submitted=True).latest("number")


@atomic_action
def mark_passage(*, report: DutyReport, kind: str, quote: str, by: Membership, text: str = "") -> PassageRemark:
    """Mark a passage for a comment, as an example or as a shortcoming. Only a comment has a `text`."""
    if kind == MarkKind.COMMENT:
        return remark_on_passage(report=report, quote=quote, text=text, by=by)
    return cite_passage(report=report, quote=quote, kind=kind, by=by)


@atomic_action
def unmark_passage(*, report: DutyReport, remark: int, by: Membership) -> None:
    """Remove a comment, an example or a shortcoming."""
    is_citation = citations().filter(version__report=report, pk=remark).exists()
    remove = remove_citation if is_citation else remove_remark
    remove(report=report, remark=remark, by=by)


@action(CITE)
def cite_passage(
    *, report: DutyReport, quote: str, by: Membership, kind: str = MarkKind.EXAMPLE
) -> Logged[PassageRemark]:
    """Mark a passage as an example or a shortcoming, for the office's papers to quote. Raises NothingToQuote."""
    version = handed_in(report)
    passage = find_quote(quote, version.text)
    if not passage or kind not in {MarkKind.EXAMPLE, MarkKind.SHORTCOMING}:
        raise NothingToQuote
    earlier = citations().filter(version__report=report, kind=kind, quote=passage).first()
    citation = earlier or version.passage_remarks.create(kind=kind, quote=passage, by=by)
    return Logged(citation, {"version": version.number})


@action(REMOVE_CITATION)
def remove_citation(*, report: DutyReport, remark: int, by: Membership) -> Logged[None]:
    """Stop quoting a passage."""
    citations().filter(version__report=report, pk=remark).delete()
    return Logged(None)


@action(REMARK)
def remark_on_passage(*, report: DutyReport, quote: str, text: str, by: Membership) -> Logged[PassageRemark]:
    """Comment on a passage of the submitted version. The deputy sees it when the report is returned.

    Raises NoSuchPassage if the quote is not found or the comment is empty.
    """
    version = handed_in(report)
    quote = find_quote(quote, version.text)
    text = clean_text(text, 500)
    if not quote or not text:
        raise NoSuchPassage
    remark, _created = PassageRemark.objects.get_or_create(version=version, quote=quote, text=text, defaults={"by": by})
    return Logged(remark, {"version": version.number})


@action(REMOVE_REMARK)
def remove_remark(*, report: DutyReport, remark: int, by: Membership) -> Logged[None]:
    """Delete a comment before the report is returned."""
    handed_in(report).passage_remarks.filter(pk=remark, kind=MarkKind.COMMENT).delete()
    return Logged(None)


@action(RESOLVE)
def resolve_remark(*, report: DutyReport, remark: int, resolved: bool, by: Membership) -> Logged[None]:
    """Mark a comment as resolved or unresolved."""
    matching = PassageRemark.objects.filter(version__report=report, pk=remark)
    matching.update(resolved_at=timezone.now() if resolved else None)
    return Logged(None, {"remark": remark, "resolved": resolved})


# -- The original files of reports, stored at submission or added afterwards.


READ_ORIGINAL = "report.read_original"


def keep_original(version: ReportVersion, *, name: str, data: bytes, is_added: bool = False) -> ReportOriginal:
    """Store a version's original file, unchanged, and queue its reading. The caller has checked permissions."""
    path = PurePath(name.replace("\\", "/"))  # a name from a zip includes its folder
    ending = path.suffix.lower() if path.suffix[1:].isalnum() and path.suffix.isascii() else ""
    original = ReportOriginal(report=version.report, name=path.name[-120:], is_added=is_added)
    original.file.save(f"{version.report.assessment.code}-{version.number}{ending[:6]}", ContentFile(data))
    version.original = original
    version.save(update_fields=["original"])
    congress = version.report.assessment.plan.congress_id
    key = f"{READ_ORIGINAL}:{original.pk}"
    jobs.enqueue(kind=READ_ORIGINAL, key=key, congress_id=congress, facts={"original": original.pk})
    return original


@action(ADD_ORIGINAL)
def add_original(*, report: DutyReport, data: bytes, file_name: str, by: Membership) -> Logged[ReportOriginal]:
    """Add the file of a submitted report that has none. Its text and review stay as they are."""
    original = keep_original(handed_in(report), name=file_name, data=data, is_added=True)
    return Logged(original, {"file": original.name})


@action(REMOVE_ORIGINAL)
def remove_original(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Delete a file that was added by mistake. A sealed bundle keeps its copy."""
    original = report.originals.get(versions=handed_in(report))
    original.delete()
    transaction.on_commit(partial(original.file.delete, save=False))
    return Logged(report, {"file": original.name})


# -- Actions for writing and submitting a report, by the deputy or the office.


@action(SAVE_VERSION)
def save_version(*, report: DutyReport, by: Membership, file_name: str = "") -> Logged[ReportVersion]:
    """Save the current text as a numbered version for later comparison."""
    version = freeze_version(report, by, file_name=file_name)
    return Logged(version, {"version": version.number})


def freeze_version(
    report: DutyReport, by: Membership, *, file_name: str = "", submitted: bool = False
) -> ReportVersion:
    """Save the current text as the next version. The caller must hold the report's lock. Raises NothingWritten."""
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
    """Extract the text of an uploaded report. Raises NoTextInScan, and the refusals of `documents.extraction`."""
    if is_picture_or_pdf(data):
        raise NoTextInScan
    return extract_text(data, file_name)


def text_of(extracted: ExtractedText) -> str:
    """Return the text with each short table row joined into one line. Longer rows keep their paragraphs."""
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

    Two options are only for somebody who records the submission on the deputy's behalf: `on_paper` submits no text at
    all, and `as_received` accepts a text of any length.

    `unread_file` is the name and bytes of a Word file whose text could not be extracted. It is treated like a report on
    paper, with the file attached for the reviewer.

    If the plan requires no review, the version is accepted at once. Raises QuestionsLeft, OverLimit, UnderMinimum,
    NotRecordable, DayTooEarly.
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
    if report.waiver_reason:
        report.waiver_reason = ""
        report.save(update_fields=["waiver_reason"])
    if not is_demanded(report.assessment.plan, Stage.REVIEW):
        report.state, report.accepted, report.draft = ReportState.ACCEPTED, version, ""
        report.save(update_fields=["state", "accepted", "draft"])
    return Logged(report, {"version": version.number, "words": None if on_paper else version.words_low})


def _submitted_version(report: DutyReport, by: Membership) -> ReportVersion:
    """Return the version to submit: the last one if it is an unedited upload, or else a new one."""
    last = report.versions.last()
    unedited = last is not None and last.file_name and not last.submitted and last.text == report.text
    return last if last and unedited else freeze_version(report, by)


def _paper_version(report: DutyReport, by: Membership) -> ReportVersion:
    """Create a version without text for a report on paper. Any draft is first saved as an unsubmitted version."""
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
    """Return the refusal for a report that is too long or too short, or None.

    Prompting questions never count. The plan's headings count towards the minimum only if the report was uploaded.
    """
    rules, text = Rules.of(report.assessment.plan.parameters), without_questions(report.text)
    written = text
    if rules.word_minimum and not report.versions.exclude(file_name="").exists():
        written = without_headings(text, [item.text for item in report.assessment.plan.content_items.all()])
    return wrong_length(rules, count(text).words_low, count(written).words_high)


def wrong_length(rules: Rules, low: int, high: int) -> OverLimit | UnderMinimum | None:
    """Return the refusal for a word count outside the plan's limits, or None.

    Word's count depends on the font, so it is given as a range. The end that favours the deputy applies.
    """
    if rules.word_limit and low > rules.word_limit:
        return OverLimit(words=low, limit=rules.word_limit, excess=low - rules.word_limit)
    if high < rules.word_minimum:
        return UnderMinimum(words=high, minimum=rules.word_minimum, missing=rules.word_minimum - high)
    return None


@action(WITHDRAW)
def withdraw_report(*, report: DutyReport, by: Membership) -> Logged[DutyReport]:
    """Withdraw a submitted report that has not been reviewed yet."""
    if report.accepted:
        report.draft, report.accepted = report.accepted.text, None
        report.save(update_fields=["accepted", "draft"])
    return Logged(report)


# -- Bulk upload: store the files, and extract their text in the background for the entry sheet of reports.


READ_FILES = "report.read_files"
RETENTION = timedelta(days=2)
MOST_FILES = 300


def store_files(*, plan: Plan, files: Sequence[tuple[str, bytes]], by: Membership) -> ReportBatch:
    """Store the files, unpacking zips, and queue text extraction. Raises TooManyFiles, UploadsTooLarge.

    Zips are unpacked before the transaction begins, so that no lock is held meanwhile. The user's earlier files are
    kept, unless a new file has the same name.
    """
    TAKE_FILES.check(by, plan)
    rows: list[ReportFile] = []
    for name, data in files:
        rows += _unpack_upload(name, data)
        if sum(len(row.data) for row in rows) > MAX_REQUEST:  # zips may unpack to much more than was sent
            raise UploadsTooLarge(limit=MAX_REQUEST >> 20)
    if len(rows) > MOST_FILES:
        raise TooManyFiles(count=len(rows), limit=MOST_FILES)
    return store_unpacked(plan=plan, unpacked=rows, by=by)


@action(TAKE_FILES)
def store_unpacked(*, plan: Plan, unpacked: Sequence[ReportFile], by: Membership) -> Logged[ReportBatch]:
    """Store the files as a new batch, which takes over from the user's previous one. Raises TooManyFiles.

    All expired batches are deleted as well.
    """
    ReportBatch.objects.filter(made_at__lt=timezone.now() - RETENTION).delete()
    batch = ReportBatch.objects.create(plan=plan, by=by)
    earlier = ReportBatch.objects.filter(plan=plan, by=by).exclude(pk=batch.pk)
    staying = ReportFile.objects.filter(batch__in=earlier).exclude(name__in=[row.name for row in unpacked])
    if (total := staying.update(batch=batch) + len(unpacked)) > MOST_FILES:
        raise TooManyFiles(count=total, limit=MOST_FILES)
    earlier.delete()
    for row in unpacked:
        row.batch = batch
    ReportFile.objects.bulk_create(unpacked)
    facts: dict[str, str | int | bool | None] = {"batch": batch.pk, "language": get_language()}
    jobs.enqueue(kind=READ_FILES, key=batch.job_key, congress_id=plan.congress_id, facts=facts, of=len(unpacked))
    return Logged(batch, {"files": len(unpacked)})


def _unpack_upload(name: str, data: bytes) -> list[ReportFile]:
    try:
        inside = unpack(data, name)
    except Refusal as refusal:
        return [ReportFile(name=name[-120:], data=b"", refusal=str(refusal), read_at=timezone.now())]
    return [
        ReportFile(name=file_name[-120:], data=content)
        for file_name, content in (inside if inside is not None else [(name, data)])
    ]


def read_files(*, batch: ReportBatch, progress: Callable[[int, int], None]) -> None:
    """Extract text from unread files, saving each in turn so that a retry can resume."""
    files = batch.files.defer("data", "text")
    for done, file in enumerate(files, 1):
        if file.read_at is None:
            try:
                file.text = text_of(read_report(file.content(), file.name))
            except (LibreOfficeMissing, ConversionFailed) as refusal:  # the file can be kept without text
                file.refusal = "" if is_document(file.name, file.content()) else str(refusal)
            except Refusal as refusal:
                file.text, file.refusal = "", str(refusal)
            file.read_at = timezone.now()
            file.save(update_fields=["text", "refusal", "read_at"])
        progress(done, len(files))


# -- Taking back a review or an extension.


@action(TAKE_BACK_REVIEW)
def take_back_review(*, report: DutyReport, by: Membership, reason: str) -> Logged[DutyReport]:
    """Undo the last acceptance or return of the report. Raises ReasonMissing, RevisedSince."""
    stated_reason, version = given_reason(reason), handed_in(report)
    if report.state == ReportState.RETURNED and report.draft != version.text:
        raise RevisedSince
    *earlier, review = version.reviews.all()
    withdraw_recordings(recordings_of(report).filter(pk=review.recording_id or 0))
    Notice.objects.filter(congress=by.congress_id, about=notice_key(review)).delete()
    review.delete()
    if earlier and earlier[-1].accepted:
        report.state, report.accepted, report.draft = ReportState.ACCEPTED, version, ""
    else:
        report.state, report.accepted, report.draft = ReportState.SUBMITTED, None, version.text
    report.save(update_fields=["state", "accepted", "draft"])
    return Logged(report, {"version": version.number, "reason": stated_reason, "accepted": review.accepted})


@action(TAKE_BACK_EXTENSION)
def take_back_extension(*, report: DutyReport, by: Membership, reason: str) -> Logged[DutyReport]:
    """Undo an extension, so that the plan's deadline applies again."""
    facts = {"reason": given_reason(reason)}
    report.due_on, report.extension_reason = due_on(report.assessment.plan, Stage.DRAFTING), ""
    report.save(update_fields=["due_on", "extension_reason"])
    return Logged(report, facts)
