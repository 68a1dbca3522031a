"""Duty reports, their versions, and the files in which they arrive."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Recording
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.report.states import ReportState
from voting.models.packed import StoredText


class DutyReport(models.Model):
    """The duty report (述职报告) of one assessment. Versions are its snapshots."""

    assessment = models.OneToOneField(Assessment, models.PROTECT, related_name="report")
    state = models.CharField(max_length=10, choices=ReportState, default=ReportState.DRAFTING)
    draft = models.TextField(_("text"), blank=True)  # empty once a version is accepted, which holds the text
    lock_version = models.PositiveIntegerField(default=0)  # optimistic lock, incremented when the text changes
    saved_as = models.CharField(max_length=24, blank=True)  # the browser's ID for the last save
    saved_at = models.DateTimeField(null=True, blank=True)
    saved_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)
    due_on = models.DateField(null=True, blank=True)  # the plan's date or an extension of it
    extension_reason = models.CharField(max_length=200, blank=True)
    accepted = models.OneToOneField("ReportVersion", models.PROTECT, null=True, blank=True, related_name="accepted_for")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.assessment)

    @property
    def status(self) -> str:
        """The state in words. “Being written” is said only where somebody has written here."""
        if self.assessment.participation != Participation.ACTIVE and self.state != ReportState.ACCEPTED:
            return self.assessment.get_participation_display()
        if self.state == ReportState.DRAFTING and Stage.DRAFTING in self.assessment.plan.on_paper:
            return str(_("Done on paper, not entered"))
        if self.state == ReportState.DRAFTING and self.saved_at is None:
            return str(_("Not submitted"))
        return self.get_state_display()

    @property
    def text(self) -> str:
        """The accepted text, or the one that is being written."""
        return self.accepted.text if self.accepted else self.draft

    @text.setter
    def text(self, written: str) -> None:
        self.draft = written


class ReportOriginal(models.Model):
    """The file in which a report arrived, byte for byte. It is never opened outside the sandbox."""

    report = models.ForeignKey(DutyReport, models.PROTECT, related_name="originals")
    name = models.CharField(max_length=120)
    file = models.FileField(upload_to="reports/%Y")
    is_added = models.BooleanField(default=False)  # after the submission: the text was not drawn from it

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


class ReportVersion(StoredText):
    """A snapshot of the text, with Word-compatible word counts."""

    report = models.ForeignKey(DutyReport, models.PROTECT, related_name="versions", db_index=False)
    number = models.PositiveSmallIntegerField()
    words_low = models.PositiveIntegerField()
    words_high = models.PositiveIntegerField()
    saved_at = models.DateTimeField(default=timezone.now)
    saved_by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    submitted = models.BooleanField(default=False)
    file_name = models.CharField(max_length=120, blank=True)  # when it came as a file
    # a later version with the same text has the same one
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
        """`covered`, unless the office submitted the report: then the deputy ticked nothing."""
        own = self.report.assessment.subject.is_reader(self.saved_by)
        return list(self.covered) if own else []


class PassageRemark(models.Model):
    """A reviewer's comment on a passage. The deputy sees it once the report is returned."""

    version = models.ForeignKey(ReportVersion, models.PROTECT, related_name="passage_remarks")
    quote = models.TextField()  # the exact passage, used to locate it in a revised text
    text = models.CharField(max_length=500)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    made_at = models.DateTimeField(auto_now_add=True)
    resolved_at = models.DateTimeField(null=True, blank=True)  # the deputy has dealt with it

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text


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
        """The key of the job that reads the files."""
        return f"report.batch:{self.pk}:{self.made_at:%y%m%d%H%M%S}"


class ReportFile(models.Model):
    """A file in a batch. `data` becomes the report's original."""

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
        """Read for each use, so that a batch is never in memory as a whole."""
        return bytes(ReportFile.objects.values_list("data", flat=True).get(pk=self.pk))
