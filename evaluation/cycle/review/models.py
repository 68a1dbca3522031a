from django.db import models

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.review.states import ReviewStep


class RecordedStep(models.Model):
    """A completed step of a review (工作评议) for one subject. Read these rows through `queries.visible_to`."""

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="review_steps", db_index=False)
    step = models.CharField(max_length=14, choices=ReviewStep)
    day = models.DateField()
    people = models.CharField(max_length=200, blank=True)  # who investigated
    text = models.TextField(blank=True)  # the investigation's report, or why there is no further rating
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    entered_at = models.DateTimeField(auto_now=True)

    class Meta:
        ordering = ["day", "pk"]
        constraints = [models.UniqueConstraint(fields=["assessment", "step"], name="review_step_once")]

    def __str__(self) -> str:
        return f"{self.assessment} {self.step}"
