"""The roll: who may vote, who is present, who has drawn a ballot. No transaction writes both the roll and the box.

Whether a person drew a slip or a paper ballot is not stored: it would identify the few who took the rarer one.
"""

from django.db import models
from django.utils.translation import gettext_lazy as _

from voting.models.poll import Poll
from voting.states import Attendance


class RollEntry(models.Model):
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="roll", db_index=False)
    order = models.PositiveIntegerField(_("order"))
    name = models.CharField(_("name"), max_length=60)
    kind = models.CharField(_("kind"), max_length=50, blank=True)
    group = models.CharField(_("group"), max_length=50, blank=True)
    ref = models.CharField(max_length=100, blank=True)
    may_vote = models.BooleanField(_("eligible to vote"), default=True)
    attendance = models.CharField(_("attendance"), max_length=10, choices=Attendance.choices, default=Attendance.ABSENT)
    drawn = models.BooleanField(_("collection status"), default=False)

    class Meta:
        ordering = ["order"]
        constraints = [
            models.UniqueConstraint(fields=["poll", "order"], name="voting_roll_order"),
            models.CheckConstraint(
                condition=models.Q(may_vote=True) | models.Q(drawn=False),
                name="voting_roll_guest_no_slip",
            ),
            models.CheckConstraint(
                condition=~models.Q(attendance=Attendance.ABSENT) | models.Q(drawn=False),
                name="voting_roll_drawn_present",
            ),
        ]

    def __str__(self) -> str:
        return self.name
