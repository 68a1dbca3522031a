from typing import Any

from django.db import models
from django.utils import timezone
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from evaluation.cases.deadlines import Deadline
from evaluation.cases.models import Case
from evaluation.core.models import Recording
from evaluation.meeting.models import Remark
from evaluation.opinion.models import Opinion
from evaluation.plan.models import Assessment, Closing
from evaluation.rectification.states import WITH_THE_DEPUTY, ItemSource, ItemState
from evaluation.result.models import VoterRemark
from evaluation.suggestion.models import Suggestion


class ListClosing(Closing):
    """The rectification list of one deputy was closed for the year."""

    after_sealing = models.BooleanField(default=False, db_default=False)  # so the sealed bundle does not have it
    recording = models.ForeignKey(Recording, models.PROTECT, null=True, blank=True, related_name="+")


class Item(Case):
    """A problem that is tracked until it is signed off."""

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="items")
    source = models.CharField(_("source"), max_length=10, choices=ItemSource)
    # the item's origin: an opinion, a comment at the meeting (`remark`) or on a ballot (`written`)
    opinion = models.ForeignKey(Opinion, models.PROTECT, null=True, blank=True, related_name="items")
    remark = models.ForeignKey(Remark, models.PROTECT, null=True, blank=True, related_name="items")
    written = models.ForeignKey(VoterRemark, models.SET_NULL, null=True, blank=True, related_name="items")
    # the suggestion drafted from it, if the deputy cannot fix it alone
    taken_up_as = models.ForeignKey(Suggestion, models.PROTECT, null=True, blank=True, related_name="+")
    came_from = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="went_to")
    problem = models.TextField(_("problem"))
    measure = models.TextField(_("measure"), blank=True)
    responsible = models.CharField(_("responsible person"), max_length=60, blank=True)
    due_on = models.DateField(_("due"), null=True, blank=True)
    state = models.CharField(max_length=12, choices=ItemState, default=ItemState.OPEN)
    escalated_at = models.DateTimeField(null=True, blank=True)
    # signed off, discontinued or carried over after the year was sealed: the bundle lists it as open
    after_sealing = models.BooleanField(default=False, db_default=False)
    lock_version = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["pk"]
        indexes = [
            models.Index(fields=["state", "due_on"], name="item_due"),
            models.Index(fields=["assessment"], condition=models.Q(escalated_at__isnull=False), name="item_escalated"),
        ]

    def save(self, *args: Any, **options: Any) -> None:
        if self._state.adding:
            self.congress_id, self.title = self.assessment.plan.congress_id, Truncator(self.problem).chars(60)
        super().save(*args, **options)

    @property
    def deadline(self) -> Deadline:
        """The measure names the day; each change of it is a step."""
        return Deadline(timezone.localdate(self.made_at), self.due_on)

    @property
    def is_escalated(self) -> bool:
        """Whether it was escalated and still waits for the deputy."""
        return self.escalated_at is not None and self.state in WITH_THE_DEPUTY


class Evidence(models.Model):
    """An uploaded file showing the action taken on an item, stored unchanged."""

    item = models.ForeignKey(Item, models.PROTECT, related_name="evidence")
    name = models.CharField(max_length=120)
    file = models.FileField(upload_to="evidence/%Y")
    sent_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name
