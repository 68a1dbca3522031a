"""Printed slips: batches, and the credential of each slip."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from voting.models.poll import Poll
from voting.states import SlipStatus


class SlipBatch(models.Model):
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="batches")
    count = models.PositiveIntegerField(_("slips"))
    trial = models.BooleanField(default=False)
    confirmed = models.BooleanField(_("printed in full"), default=False)
    voided = models.BooleanField(_("void"), default=False)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(condition=~models.Q(confirmed=True, voided=True), name="voting_batch_one_end"),
        ]

    def __str__(self) -> str:
        return f"{self.poll_id}: {self.count}"


class Credential(models.Model):
    """The public half of one slip's key (voting.codes.slip_key), and its status. Who holds the slip is unknown.

    Rows are written in the order of keys, at printing and again at closing: neither their order nor their transaction
    ids reveal anything.
    """

    public_key = models.CharField(max_length=64, primary_key=True)
    # no constraint in the database: it would lock the row of the poll for every ballot
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="credentials", db_constraint=False)
    batch = models.ForeignKey(SlipBatch, on_delete=models.CASCADE, related_name="credentials", db_constraint=False)
    status = models.PositiveSmallIntegerField(choices=SlipStatus.choices, default=SlipStatus.WAITING)

    class Meta:
        ordering = ["public_key"]

    def __str__(self) -> str:
        return self.public_key[:8]
