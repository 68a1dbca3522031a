"""Duty reports, their versions, and the files in which they arrive."""

from django.db import models
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Recording, Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.report.states import DRAFT_TODO, REVISE_TODO, MarkKind, ReportState
from voting.models.packed import StoredText


def writing_todos(assessment: int | models.OuterRef) -> models.QuerySet[Todo]:
    """Return the to-dos that ask for this assessment's report. Its deadline applies only while there is one."""
    own = Todo.objects.filter(subject_type="plan.assessment", subject_id=assessment)
    return own.filter(kind__in=(DRAFT_TODO, REVISE_TODO)).order_by()


class DutyReport(models.Model):
    """The duty report (述职报告) of one assessment. `ReportVersion` holds snapshots of its text."""

    assessment = models.OneToOneField(Assessment, models.PROTECT, related_name="report")
    state = models.CharField(max_length=10, choices=ReportState, default=ReportState.DRAFTING)
    # emptied when a version is accepted, because that version holds the text
    draft = models.TextField(_("text"), blank=True)
    lock_version = models.PositiveIntegerField(default=0)  # optimistic lock, incremented when the text changes
    saved_as = models.CharField(max_length=24, blank=True)  # the browser's ID for the last save
    saved_at = models.DateTimeField(null=True, blank=True)
    saved_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)
    due_on = models.DateField(null=True, blank=True)  # the plan's date or an extension of it
    extension_reason = models.CharField(max_length=200, blank=True)
    # why the office no longer asks for the revision of a returned report
    waiver_reason = models.CharField(max_length=200, blank=True, default="", db_default="")
    # set by the sealing if the revision was still owed: work on the report goes on
    outlasts_sealing = models.BooleanField(default=False, db_default=False)
    accepted = models.OneToOneField("ReportVersion", models.PROTECT, null=True, blank=True, related_name="accepted_for")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.assessment)

    @property
    def status(self) -> str:
        """Return the state as text. A report is called “being written” only once somebody has saved it here."""
        if self.assessment.participation != Participation.ACTIVE and self.state != ReportState.ACCEPTED:
            return self.assessment.get_participation_display()
        if self.state == ReportState.DRAFTING and Stage.DRAFTING in self.assessment.plan.on_paper:
            return str(_("Done on paper, not entered"))
        if self.state == ReportState.DRAFTING and self.saved_at is None:
            return str(_("Not submitted"))
        if self.waiver_reason:
            return str(_("Revision waived"))
        return self.get_state_display()

    @cached_property
    def is_awaited(self) -> bool:
        """Return whether its deadline still applies. A list saves the query with an annotation of this name."""
        return writing_todos(self.assessment_id).exists()

    @property
    def text(self) -> str:
        """Return the accepted text, or else the draft."""
        return self.accepted.text if self.accepted else self.draft

    @text.setter
    def text(self, written: str) -> None:
        self.draft = written


class ReportOriginal(models.Model):
    """The uploaded file of a report, stored unchanged. It is never opened outside the sandbox."""

    report = models.ForeignKey(DutyReport, models.PROTECT, related_name="originals")
    name = models.CharField(max_length=120)
    file = models.FileField(upload_to="reports/%Y")
    # attached after the submission, so the text was not extracted from it
    is_added = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


class OriginalContent(models.Model):
    """What the sandbox read in an original for the collected reports. It is stored because reading takes seconds."""

    original = models.OneToOneField(ReportOriginal, models.CASCADE, primary_key=True, related_name="content")
    blocks = models.JSONField(default=list)  # as `documents.blocks.blocks_from` takes them
    is_joined = models.BooleanField()  # false if the file could not be read, or shows nothing
    has_gaps = models.BooleanField(default=False)  # a chart or a picture could not be taken

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.original)


class ReportVersion(StoredText):
    """A snapshot of the text, with Word-compatible word counts."""

    report = models.ForeignKey(DutyReport, models.PROTECT, related_name="versions", db_index=False)
    number = models.PositiveSmallIntegerField()
    words_low = models.PositiveIntegerField()
    words_high = models.PositiveIntegerField()
    saved_at = models.DateTimeField(default=timezone.now)
    saved_by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    submitted = models.BooleanField(default=False)
    file_name = models.CharField(max_length=120, blank=True)  # set if the text came from a file
    # Later versions with the same text share the same original.
    original = models.ForeignKey(ReportOriginal, models.SET_NULL, null=True, blank=True, related_name="versions")
    covered = models.JSONField(default=list)  # `order` of each content item that was ticked
    on_paper = models.BooleanField(default=False, db_default=False)  # submitted on paper only: there is no text
    recording = models.ForeignKey(Recording, models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["report", "number"], name="version_number")]

    def __str__(self) -> str:
        return f"{self.report} v{self.number}"

    @property
    def ticked_by_deputy(self) -> list[int]:
        """Return the content items that the deputy ticked. The list is empty if the office submitted the report."""
        own = self.report.assessment.subject.is_reader(self.saved_by)
        return list(self.covered) if own else []


class PassageRemark(models.Model):
    """A marked passage.

    The deputy sees a reviewer's comment once the report is returned. An example or a shortcoming is a *citation*: it
    has no `text`, and the office's papers quote it.
    """

    version = models.ForeignKey(ReportVersion, models.PROTECT, related_name="passage_remarks")
    kind = models.CharField(max_length=12, choices=MarkKind, default=MarkKind.COMMENT, db_default="comment")
    quote = models.TextField()  # the exact passage, used to locate it in a revised text
    text = models.CharField(max_length=500)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    made_at = models.DateTimeField(auto_now_add=True)
    resolved_at = models.DateTimeField(null=True, blank=True)  # when the deputy marked the comment as dealt with

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text or self.quote

    @property
    def is_comment(self) -> bool:
        return self.kind == MarkKind.COMMENT


class ReportReview(models.Model):
    """A reviewer's decision on a submitted version."""

    version = models.ForeignKey(ReportVersion, models.PROTECT, related_name="reviews")
    accepted = models.BooleanField()
    remarks = models.TextField(blank=True)
    missing = models.JSONField(default=list)  # `order` of each content item marked as missing
    at = models.DateTimeField(default=timezone.now)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    recording = models.ForeignKey(Recording, models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.version} {'+' if self.accepted else '-'}"


class ReportBatch(models.Model):
    """Files uploaded together, kept until they are assigned to deputies."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="report_batches")
    by = models.ForeignKey(Membership, models.CASCADE, related_name="+")
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.plan} {self.made_at:%Y-%m-%d %H:%M}"

    @property
    def job_key(self) -> str:
        """Return the key of the background job that reads the files."""
        return f"report.batch:{self.pk}:{self.made_at:%y%m%d%H%M%S}"


class ReportFile(models.Model):
    """A file in a batch. Once it is assigned to a deputy, `data` is stored as the report's `ReportOriginal`."""

    batch = models.ForeignKey(ReportBatch, models.CASCADE, related_name="files")
    name = models.CharField(max_length=120)
    data = models.BinaryField()
    text = models.TextField(blank=True)
    refusal = models.TextField(blank=True)  # why it cannot be read, in the uploader's language
    read_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    def content(self) -> bytes:
        """Return the file's bytes. They are fetched on each call, so that a whole batch is never in memory."""
        return bytes(ReportFile.objects.values_list("data", flat=True).get(pk=self.pk))
