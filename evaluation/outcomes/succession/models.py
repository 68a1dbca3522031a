from django.db import models

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.outcomes.succession.states import UNDER_WAY, ExitState


class GroundList(models.Model):
    """An office's changes to the built-in list of grounds for leaving office (退出清单)."""

    congress = models.OneToOneField(Congress, models.PROTECT, related_name="+")
    unused = models.JSONField(default=list)  # the keys of the built-in grounds that the office does not use
    own = models.JSONField(default=list)  # the office's own grounds, each with the fields of `grounds.Ground`
    # None: use the number in the appraisal's rules
    poor_years = models.PositiveSmallIntegerField(null=True, blank=True)

    def __str__(self) -> str:
        return str(self.congress)


class ExitCase(models.Model):
    """A case about whether a deputy should leave office. Read these rows through `queries.visible_to`.

    It begins with a ground, leads to a talk (约谈), and may end the mandate.
    """

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="+")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="exit_cases")
    grounds = models.JSONField()  # each ground's text, source and evidence at the time when the case was opened
    marks = models.JSONField(default=list)  # the `mark` of each flag (`flags.py`) that this case deals with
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
        return self.code  # not the deputy's name: more people can read the audit log than the case


class ExitStep(models.Model):
    """One event in an exit case. Scans are attached to the step's recordings."""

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
    """A by-election (补选), which fills a seat that fell vacant during a term."""

    code = CodeField()
    vacancy = models.OneToOneField(Mandate, models.PROTECT, related_name="filled_by")
    successor = models.OneToOneField(Mandate, models.PROTECT, related_name="by_election")
    elected_on = models.DateField()
    made_mandate = models.BooleanField()  # False if the successor was already on the roster
    # that mandate's start date before the by-election was entered
    former_start = models.DateField(null=True, blank=True)

    class Meta:
        ordering = ["-elected_on", "-pk"]

    def __str__(self) -> str:
        return f"{self.vacancy.deputy} → {self.successor.deputy}"
