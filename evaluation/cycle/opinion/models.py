from django.db import models
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Constituency, Membership
from evaluation.cycle.opinion.states import TO_BE_READ, Channel, Nature, OpinionState
from evaluation.cycle.plan.models import Assessment, Closing, Plan


class CollectionClosing(Closing):
    """The collection of opinions about one deputy was closed; while the last row stands nothing more comes in."""

    recording = models.ForeignKey("core.Recording", models.PROTECT, null=True, blank=True, related_name="+")


class OpinionTopic(models.Model):
    """A line of the summary table (征求意见汇总表): similar opinions about one deputy, said once."""

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="topics")
    title = models.CharField(_("title"), max_length=200)
    order = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.title


class Opinion(models.Model):
    """One opinion about one deputy. It has no raiser: only whoever wrote it down, and perhaps a private code.

    It waits until the office releases it. Whoever is not the office reads it through `queries.released`.
    """

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="opinions", db_index=False)
    channel = models.CharField(_("channel"), max_length=10, choices=Channel)
    heard_on = models.DateField(_("date"))
    place = models.CharField(_("place"), max_length=80, blank=True)
    text = models.TextField(_("opinion"))  # as it is passed on
    original = models.TextField(
        blank=True, default="", db_default=""
    )  # as it came in, if the office has changed `text`
    # released by somebody who was shown that the deputy reads `text` under a group's title too
    shows_wording = models.BooleanField(default=False, db_default=False)
    tags = models.JSONField(_("tags"), default=list)
    is_problem = models.BooleanField(_("raises a problem"), default=False)
    is_praise = models.BooleanField(null=True, blank=True)  # None: nobody has said that it is praise, or none
    stands_alone = models.BooleanField(default=False, db_default=False)  # the office took it out of a group
    state = models.CharField(max_length=12, choices=OpinionState, default=OpinionState.KEPT)
    state_reason = models.CharField(max_length=200, blank=True)  # why it is held or set aside; to whom it is referred
    # Sealed papers count what was released. So criticism that is referred or set aside after sealing keeps `state`.
    later_state = models.CharField(max_length=12, choices=OpinionState, blank=True, default="", db_default="")
    topic = models.ForeignKey(OpinionTopic, models.SET_NULL, null=True, blank=True, related_name="opinions")
    collector = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")
    is_imported = models.BooleanField(default=False, db_default=False)  # `collector` only brought in the list
    # SHA-256 of the private code with which the raiser looks later; the code itself is shown once and not kept
    code_digest = models.CharField(max_length=64, blank=True, db_index=True)
    resolved = models.BooleanField(null=True, blank=True)  # what the raiser said afterwards
    resolved_note = models.CharField(max_length=300, blank=True)
    made_on = models.DateField(auto_now_add=True)  # a day, not a time: times can be matched with logs

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["assessment", "state"], name="opinion_state")]

    def __str__(self) -> str:
        return self.text[:30]

    @property
    def own_words(self) -> str:
        """For the office and for whoever holds the private code."""
        return self.original or self.text

    @property
    def is_carried(self) -> bool:
        """As `queries.CARRIED`."""
        return self.is_imported and self.collector_id is None

    @property
    def is_waiting(self) -> bool:
        return self.state in TO_BE_READ

    @property
    def nature(self) -> Nature:
        """Return what the voter or the office has said. One that was released without a word is a general opinion."""
        if self.is_problem:
            return Nature.PROBLEM
        if self.is_waiting and self.is_praise is None:
            return Nature.UNDECIDED
        return Nature.PRAISE if self.is_praise else Nature.OTHER

    @property
    def outcome(self) -> OpinionState:
        """Return what became of the opinion in the end, also after its year was sealed."""
        return OpinionState(self.later_state or self.state)

    @property
    def referred_to(self) -> str:
        """Return the body that got it; empty if there is none."""
        return self.state_reason if self.outcome == OpinionState.REFERRED else ""


class OwnTopic(models.Model):
    """An office's addition to the list of topics: a new topic, or more words for a usual one of the same title."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="+", db_index=False)
    title = models.CharField(max_length=200)
    words = models.TextField()  # parted by spaces

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "title"], name="own_topic_once")]

    def __str__(self) -> str:
        return self.title


class OpinionPoster(models.Model):
    """The address of an anonymous web form, printed as a QR poster: for a deputy, a constituency or the plan."""

    code = CodeField()
    plan = models.ForeignKey(Plan, models.PROTECT, related_name="posters")
    assessment = models.ForeignKey(Assessment, models.PROTECT, null=True, blank=True, related_name="posters")
    constituency = models.ForeignKey(Constituency, models.PROTECT, null=True, blank=True, related_name="posters")
    closed_at = models.DateTimeField(null=True, blank=True)
    shows_reports = models.BooleanField(default=False, db_default=False)  # its form links to the accepted reports

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.code
