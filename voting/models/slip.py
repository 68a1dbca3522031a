"""Models for printed slips: the batches, and the credential of each slip."""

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
    """The public key of one slip (see `voting.codes.slip_key`), and its status. Who holds the slip is not stored.

    Rows are written in the order of their keys, at printing and again at closing, so that neither their order nor their
    transaction IDs reveal anything.
    """

    public_key = models.CharField(max_length=64, primary_key=True)
    # There is no foreign key constraint, because it would lock the poll's row for every ballot.
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="credentials", db_constraint=False)
    batch = models.ForeignKey(SlipBatch, on_delete=models.CASCADE, related_name="credentials", db_constraint=False)
    status = models.PositiveSmallIntegerField(choices=SlipStatus.choices, default=SlipStatus.WAITING)

    class Meta:
        ordering = ["public_key"]

    def __str__(self) -> str:
        return self.public_key[:8]
