"""Models for paper ballots as tellers type them in, and for the totals of each channel (phone or paper)."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from voting.models.poll import Officer, Poll
from voting.states import Channel

FIRST, SECOND, RESOLVED = 1, 2, 3


class PaperEntry(models.Model):
    """One paper ballot as one teller typed it, encrypted with the paper key. Closing the poll deletes it.

    `number` is the position in the batch, from 1, or 0 for the totals. The ballots were mixed in the box, so the
    position says nothing about the voter. `turn` is the first entry, the second, or the resolution of a difference.
    """

    pk = models.CompositePrimaryKey("poll_id", "number", "turn")
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="+", db_index=False)
    number = models.PositiveIntegerField(_("position in batch"))
    turn = models.PositiveSmallIntegerField(_("entry"))
    officer = models.ForeignKey(Officer, on_delete=models.PROTECT, related_name="+")
    sealed = models.BinaryField()

    class Meta:
        constraints = [
            # The entries of one ballot must come from different people.
            models.UniqueConstraint(fields=["poll", "number", "officer"], name="voting_paper_two_people"),
            models.CheckConstraint(condition=models.Q(turn__in=(FIRST, SECOND, RESOLVED)), name="voting_paper_turn"),
        ]

    def __str__(self) -> str:
        return f"{self.number}/{self.turn}"


class ChannelCount(models.Model):
    """The numbers of issued, returned, valid and invalid ballots in one channel, written when the poll closes."""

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
