from django.db import models

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.outcomes.succession.states import UNDER_WAY, ExitState


class GroundList(models.Model):
    """How an office's list of grounds (退出清单) differs from the one that comes with the product."""

    congress = models.OneToOneField(Congress, models.PROTECT, related_name="+")
    unused = models.JSONField(default=list)  # keys
    own = models.JSONField(default=list)  # the fields of `grounds.Ground`
    poor_years = models.PositiveSmallIntegerField(null=True, blank=True)  # None: as in the appraisal's rules

    def __str__(self) -> str:
        return str(self.congress)


class ExitCase(models.Model):
    """From a ground to a talk (约谈), and perhaps to the end of the mandate. Read through `queries.visible_to`."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="+")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="exit_cases")
    grounds = models.JSONField()  # text, source and evidence of each, as they stood when the case was opened
    marks = models.JSONField(default=list)  # of the flags that this case answers
    details = models.CharField(max_length=500, blank=True)
    ends_by_law = models.BooleanField(default=False, db_default=False)  # a ground is one of `grounds.BY_LAW`
    state = models.CharField(max_length=10, choices=ExitState, default=ExitState.OPEN)
    opened_at = models.DateTimeField(auto_now_add=True)
    opened_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["-pk"]
        constraints = [
            models.UniqueConstraint(fields=["mandate"], condition=models.Q(state__in=UNDER_WAY), name="exit_case_once")
        ]

    def __str__(self) -> str:
        return self.code  # no name: the audit log has more readers than the case


class ExitStep(models.Model):
    """One thing that happened in an exit case. Its scans are those of its recordings."""

    case = models.ForeignKey(ExitCase, models.CASCADE, related_name="steps")
    kind = models.CharField(max_length=10, choices=ExitState)
    day = models.DateField()
    people = models.CharField(max_length=120, blank=True)  # who talked, decided or accepted
    place = models.CharField(max_length=120, blank=True)
    text = models.TextField(blank=True)
    ended_mandate = models.BooleanField(default=False)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    entered_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.case)


class ByElection(models.Model):
    """补选: who took a seat that fell vacant during a term."""

    code = CodeField()
    vacancy = models.OneToOneField(Mandate, models.PROTECT, related_name="filled_by")
    successor = models.OneToOneField(Mandate, models.PROTECT, related_name="by_election")
    elected_on = models.DateField()
    made_mandate = models.BooleanField()  # False: the successor was on the roster already
    former_start = models.DateField(null=True, blank=True)  # what the roster said then

    class Meta:
        ordering = ["-elected_on", "-pk"]

    def __str__(self) -> str:
        return f"{self.vacancy.deputy} → {self.successor.deputy}"
