"""A case is an issue with a responsible party and a deadline. It ends when the person who raised it confirms a fix.

Each kind of case (`Suggestion`, `Concern`, `Item`, `PublicMatter`) extends `Case` through multi-table inheritance.
"""

from datetime import date

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.deadlines import Deadline
from evaluation.base.cases.states import Outcome
from evaluation.base.core.codes import CodeField
from evaluation.base.core.free_text.search import SearchText
from evaluation.base.roster.models import Congress, Department, Membership


class Case(models.Model):
    """The base for all kinds of case: a title, a history of steps, and promises."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="cases")
    title = models.CharField(_("Title"), max_length=100)
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title


class Step(models.Model):
    """An entry in a case's history, visible to anyone who can see the case."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="steps")
    at = models.DateTimeField(default=timezone.now)  # when the step happened
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    action = models.CharField(max_length=60)  # the audit event name, such as "suggestion.hand_over"
    words = models.TextField(blank=True)  # the reason for the step, or a description of what was done
    due_on = models.DateField(null=True, blank=True)  # the deadline set by this step
    due_words = models.CharField(max_length=20, blank=True, default="", db_default="")  # or the words in its place
    recording = models.ForeignKey("core.Recording", models.PROTECT, null=True, blank=True, related_name="+")
    # a list of `changes.Change`, used to undo the step; null if none were stored
    changes = models.JSONField(null=True, blank=True)
    # the step's original `action`, once the step has been taken back
    undone_action = models.CharField(max_length=60, blank=True, default="", db_default="")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.case_id} {self.action}"


class Promise(models.Model):
    """A commitment with a due date. Postponing it marks this row as missed and creates a new one."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="promises", db_index=False)
    text = models.CharField(_("Promised action"), max_length=200)
    due_on = models.DateField(_("Complete by"))
    outcome = models.CharField(max_length=10, choices=Outcome, default=Outcome.OPEN)
    # what was done, or why the promise was not kept
    note = models.CharField(_("Delivery details"), max_length=300, blank=True)
    # the department that made the promise
    department = models.ForeignKey(Department, models.PROTECT, null=True, blank=True, related_name="+")
    # the due date in the original reply, if the promise was postponed since
    postponed_from = models.DateField(null=True, blank=True)
    # a later due date that was requested, and on which the office has yet to decide
    asked_until = models.DateField(null=True, blank=True)
    settled_on = models.DateField(null=True, blank=True)  # the day on which `outcome` was set
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        indexes = [
            models.Index(fields=["outcome", "due_on"], name="promise_due"),
            models.Index(fields=["case", "outcome", "due_on"], name="promise_found"),
        ]
        constraints = [
            models.UniqueConstraint(fields=["case"], condition=models.Q(outcome=Outcome.OPEN), name="promise_one_open"),
        ]

    def __str__(self) -> str:
        return self.text

    @property
    def first_due_on(self) -> date:
        """Return the due date in the original reply, before any postponement."""
        return self.postponed_from or self.due_on

    @property
    def deadline(self) -> Deadline:
        return Deadline(timezone.localdate(self.made_at), self.first_due_on, self.postponed_from and self.due_on)


class Photo(models.Model):
    """A photo of the issue or of a fulfilled promise, re-encoded at a smaller size without metadata."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="photos")
    promise = models.ForeignKey(Promise, models.CASCADE, null=True, blank=True, related_name="photos")
    image = models.FileField(upload_to="cases/%Y/%m")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.image)


class CaseText(SearchText):
    """The search index entry for a case."""

    case = models.OneToOneField(Case, models.CASCADE, primary_key=True, related_name="search_text")

    def __str__(self) -> str:
        return str(self.case_id)
