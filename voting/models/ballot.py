"""The ballot box. It holds envelopes while it is sealed, and ballots and remarks once it has been opened.

These tables contain no person, serial number, time, address or credential. The key of a row is random or chosen by the
voter's device. Few modules may import this one (see pyproject.toml).
"""

import uuid

from django.db import models

from voting.models.packed import StoredText
from voting.models.poll import Poll, Question

INVALID = -2


class Envelope(models.Model):
    """One voter's sealed ballot. All envelopes of a poll have the same length; closing deletes them."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    # There is no foreign key constraint, because it would lock the poll's row for every ballot.
    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="+", db_constraint=False)
    sealed = models.BinaryField()

    def __str__(self) -> str:
        return "envelope"


class Ballot(models.Model):
    """One grade for one question. One voter's ballots for different questions have no identifier in common.

    `grade` is an index into the scale, or ABSTAIN or INVALID. Rows are written in the order of their keys.
    """

    pk = models.CompositePrimaryKey("question_id", "tracker")
    question = models.ForeignKey(Question, on_delete=models.CASCADE, related_name="+", db_index=False)
    tracker = models.CharField(max_length=16)
    grade = models.SmallIntegerField()

    class Meta:
        constraints = [
            models.CheckConstraint(condition=models.Q(grade__gte=INVALID), name="voting_ballot_grade"),
        ]

    def __str__(self) -> str:
        return "ballot"


class Remark(models.Model):
    """A voter's comment on one question. Its key is random, not the tracker, so it cannot be linked to a grade."""

    key = models.CharField(max_length=32, primary_key=True)
    question = models.ForeignKey(Question, on_delete=models.CASCADE, related_name="+", db_index=False)
    text = models.CharField(max_length=300)

    def __str__(self) -> str:
        return "remark"


class SignedBook(StoredText):
    """The text of the signed ballot book, which is stored in place of the poll's ballots.

    The text itself is kept because a later release might format the same ballots differently.
    """

    poll = models.OneToOneField(Poll, on_delete=models.CASCADE, primary_key=True, related_name="+")

    def __str__(self) -> str:
        return "signed book"
