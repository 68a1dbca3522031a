"""A poll: one vote in one meeting, with its questions, officers and log."""

from django.contrib.auth.hashers import is_password_usable
from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from voting.codes import new_tracker
from voting.count.counting import Printed
from voting.models.packed import PackedText
from voting.specs import Actor, VoteRules
from voting.states import SIGNED, Role, State


def new_code() -> str:
    """Return a random code that identifies a poll in URLs and file names."""
    return new_tracker()


class Poll(models.Model):
    code = models.CharField(max_length=10, unique=True, default=new_code, editable=False)
    title = models.CharField(_("title"), max_length=200)
    hall_address = models.CharField(_("hall web address"), max_length=200, blank=True)
    state = models.CharField(_("state"), max_length=10, choices=State.choices, default=State.PREPARED)
    rules = models.JSONField(_("rules"))
    round = models.PositiveSmallIntegerField(_("round"), default=1)
    previous = models.OneToOneField(
        "self", verbose_name=_("voided round"), null=True, blank=True, on_delete=models.PROTECT, related_name="next"
    )
    frozen_sha256 = models.CharField(max_length=64, blank=True)
    # The numbers of the subjects that are no longer rated. Phones skip them.
    skipped = models.CharField(max_length=300, blank=True, default="", db_default="")
    signatures = models.JSONField(default=dict, blank=True)  # voting.box.signatures
    # The public key of the trial box or the real box. It is empty while no ballots are accepted.
    public_key = models.CharField(max_length=64, blank=True)
    # The public keys of the key cards, if the box can be opened only with cards.
    key_cards = models.CharField(max_length=200, blank=True)
    # The key from which the server derives its parts of the trackers. It is empty if voters get no trackers.
    tracker_key = models.CharField(max_length=64, blank=True)
    printed_paper = models.PositiveIntegerField(_("paper ballots printed"), default=0)
    destroyed = models.PositiveIntegerField(_("spares destroyed"), default=0)
    # These are entered once, after casting has ended: a count that grew during the vote could identify voters.
    paper_issued = models.PositiveIntegerField(_("paper ballots issued"), default=0)
    paper_returned = models.PositiveIntegerField(_("paper ballots in the box"), default=0)
    paper_moved = models.PositiveIntegerField(_("paper ballots cast with unused slips"), default=0)
    # How many ballots were neither drawn nor destroyed when the reason was given. Negative: more drawn than printed.
    missing = models.IntegerField(_("missing"), default=0)
    missing_reason = models.CharField(_("why they are missing"), max_length=300, blank=True)
    # These are written when the poll is closed.
    due = models.PositiveIntegerField(pgettext_lazy("vote", "expected"), default=0)
    present = models.PositiveIntegerField(_("present"), default=0)
    box_errors = models.PositiveIntegerField(_("unreadable or missing ballots"), default=0)
    # These are written when the poll is counted: the tally sheet as JSON, and the digest of the ballot book.
    totals = PackedText(blank=True)
    book_sha256 = models.CharField(max_length=64, blank=True)
    # These totals of all channels are written at certification, because before that the figures may disagree.
    printed = models.PositiveIntegerField(_("printed"), default=0)
    issued = models.PositiveIntegerField(_("issued"), default=0)
    returned = models.PositiveIntegerField(_("returned"), default=0)
    # These are written months later, when `voting.pruning` moves the poll's rows into a file.
    pruned_rows = models.FileField(upload_to="votes/%Y", blank=True)
    pruned_slips_cast = models.PositiveIntegerField(default=0)

    class Meta:
        verbose_name = _("vote")
        verbose_name_plural = pgettext_lazy("vote", "votes")
        constraints = [
            models.CheckConstraint(condition=models.Q(round__gte=1), name="poll_round"),
            # A poll cannot be certified unless returned ≤ issued ≤ present ≤ due, and printed = issued + destroyed +
            # missing.
            models.CheckConstraint(
                condition=~models.Q(state__in=SIGNED)
                | models.Q(
                    returned__lte=models.F("issued"),
                    issued__lte=models.F("present"),
                    present__lte=models.F("due"),
                    printed=models.F("issued") + models.F("destroyed") + models.F("missing"),
                    box_errors=0,
                ),
                name="poll_signed_adds_up",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def printed_figures(self) -> Printed:
        """Return how many slips and paper ballots were printed, destroyed and missing, without trial or void slips."""
        slips = self.batches.filter(trial=False, voided=False).aggregate(total=models.Sum("count"))["total"] or 0
        return Printed(slips + self.printed_paper, self.destroyed, self.missing)

    @property
    def vote_rules(self) -> VoteRules:
        return VoteRules.from_facts(self.rules)

    def subjects(self) -> list[Question]:
        """Return the first question of each subject, in ballot order."""
        return list(self.questions.order_by("number"))[:: len(self.vote_rules.ballot.line_names)]


class Question(models.Model):
    """One line of the ballot. A subject with several lines (see `count.kinds`) has a question for each.

    All of a subject's questions have the same title and `ref`, by which the calling app identifies the subject.
    """

    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="questions", db_index=False)
    number = models.PositiveSmallIntegerField(pgettext_lazy("question", "number"))
    title = models.CharField(_("title"), max_length=200)
    subtitle = models.CharField(_("subtitle"), max_length=200, blank=True)
    ref = models.CharField(max_length=100, blank=True)
    recused = models.PositiveSmallIntegerField(_("voters who must leave the row blank"), default=0)
    recused_ref = models.CharField(max_length=100, blank=True)  # the `ref` of that voter on the roll
    recused_absent = models.PositiveSmallIntegerField(default=0)  # written at closing

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["poll", "number"], name="voting_question_number"),
        ]

    def __str__(self) -> str:
        return f"{self.number}. {self.title}"


class Officer(models.Model):
    """An officer of a poll, such as a teller or scrutineer, who confirms actions with a PIN."""

    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="officers")
    name = models.CharField(_("name"), max_length=60)
    role = models.CharField(_("role in the vote"), max_length=20, choices=Role.choices)
    ref = models.CharField(max_length=100, blank=True)
    pin_hash = models.CharField(max_length=200, blank=True)
    wrong_pins = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["poll", "name"], name="voting_officer_name"),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def awaits_pin(self) -> bool:
        """Return whether the officer has no PIN yet. One who was enrolled by name chooses it at the first action."""
        return not is_password_usable(self.pin_hash)

    @property
    def actor(self) -> Actor:
        return Actor(name=self.name, role=Role(self.role), ref=self.ref, officer_id=self.pk)


class PollEvent(models.Model):
    """An entry in the poll's log: who did what, and when. Casting a ballot is not logged."""

    poll = models.ForeignKey(Poll, on_delete=models.CASCADE, related_name="events")
    at = models.DateTimeField(auto_now_add=True)
    action = models.CharField(max_length=40)
    name = models.CharField(max_length=60)
    role = models.CharField(max_length=20, choices=Role.choices)
    ref = models.CharField(max_length=100, blank=True)
    second = models.CharField(max_length=60, blank=True)
    facts = models.JSONField(default=dict)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.action} ({self.name})"
