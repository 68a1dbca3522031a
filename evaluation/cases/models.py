"""A case: somebody raised it, somebody answers for it, by a day. It is over when the raiser says that it is solved.

A kind of case is a model of its own that inherits from `Case` (`Suggestion`, `Concern`, the rectification's `Item`):
one row there, one here.
"""

from django.db import models
from django.utils.translation import gettext_lazy as _

from evaluation.cases.states import Outcome
from evaluation.core.codes import CodeField
from evaluation.core.search import SearchText
from evaluation.roster.models import Congress, Membership


class Case(models.Model):
    """What all kinds of cases have: a name, what happened, and what was promised."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="cases")
    title = models.CharField(_("Title"), max_length=100)
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title


class Step(models.Model):
    """One thing that was done with a case: everybody who sees the case reads it."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="steps")
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    action = models.CharField(max_length=60)  # as in the log of events: "suggestion.hand_over"
    words = models.TextField(blank=True)  # a reason, or what was done
    due_on = models.DateField(null=True, blank=True)  # the day that was set with it

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.case_id} {self.action}"


class Promise(models.Model):
    """What will be done by a day. A day that is moved makes the promise a missed one, and the next row follows it."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="promises", db_index=False)
    text = models.CharField(_("Promised action"), max_length=200)
    due_on = models.DateField(_("Complete by"))
    outcome = models.CharField(max_length=10, choices=Outcome, default=Outcome.OPEN)
    note = models.CharField(_("Delivery details"), max_length=300, blank=True)  # what was done, or why it was not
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


class Photo(models.Model):
    """A photograph of the matter, or of what was promised and done: made anew, small and without metadata."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="photos")
    promise = models.ForeignKey(Promise, models.CASCADE, null=True, blank=True, related_name="photos")
    image = models.FileField(upload_to="cases/%Y/%m")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.image)


class CaseText(SearchText):
    """By what a case is found."""

    case = models.OneToOneField(Case, models.CASCADE, primary_key=True, related_name="search_text")

    def __str__(self) -> str:
        return str(self.case_id)
