from django.db import models

from evaluation.base.roster.models.deputy import Deputy
from evaluation.base.roster.models.people import Membership
from evaluation.base.roster.models.voters import StandingMember, VoterRep


class NameCorrection(models.Model):
    """A correction (更正) of a person's name. One row covers all the lists that the person is on."""

    deputy = models.ForeignKey(Deputy, models.CASCADE, null=True, blank=True, related_name="name_corrections")
    member = models.ForeignKey(StandingMember, models.CASCADE, null=True, blank=True, related_name="name_corrections")
    voter = models.ForeignKey(VoterRep, models.CASCADE, null=True, blank=True, related_name="name_corrections")
    was = models.CharField(max_length=60)
    now = models.CharField(max_length=60)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.was} → {self.now}"
