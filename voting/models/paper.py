"""Entries of paper ballots, and the figures of each channel."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from voting.models.poll import Officer, Poll
from voting.states import Channel

FIRST, SECOND, RESOLVED = 1, 2, 3


class PaperEntry(models.Model):
    """One paper ballot as one teller typed it, sealed with the paper key. Closing deletes it.

    `number`: position in the batch from 1, or 0 for the totals. The batch was mixed in the box, so the position says
    nothing about the voter. `turn`: first entry, second entry, or resolution of a difference.
    """

    pk = models.CompositePrimaryKey("poll_id", "number", "turn")
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="+", db_index=False)
    number = models.PositiveIntegerField(_("position in batch"))
    turn = models.PositiveSmallIntegerField(_("entry"))
    officer = models.ForeignKey(Officer, on_delete=models.PROTECT, related_name="+")
    sealed = models.BinaryField()

    class Meta:
        constraints = [
            # two entries by two people
            models.UniqueConstraint(fields=["poll", "number", "officer"], name="voting_paper_two_people"),
            models.CheckConstraint(condition=models.Q(turn__in=(FIRST, SECOND, RESOLVED)), name="voting_paper_turn"),
        ]

    def __str__(self) -> str:
        return f"{self.number}/{self.turn}"


class ChannelCount(models.Model):
    """发出, 收回, 有效, 废 of one channel, written at closing."""

    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="channels")
    channel = models.CharField(_("channel"), max_length=10, choices=Channel.choices)
    issued = models.PositiveIntegerField(_("issued"))
    returned = models.PositiveIntegerField(_("returned"))
    valid = models.PositiveIntegerField(_("valid"))
    invalid = models.PositiveIntegerField(_("invalid"))

    class Meta:
        ordering = ["-channel"]
        constraints = [
            models.UniqueConstraint(fields=["poll", "channel"], name="voting_channel_once"),
            models.CheckConstraint(
                condition=models.Q(returned=models.F("valid") + models.F("invalid")), name="voting_channel_adds_up"
            ),
        ]

    def __str__(self) -> str:
        return self.channel
