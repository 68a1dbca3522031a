from django.db import models

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan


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
