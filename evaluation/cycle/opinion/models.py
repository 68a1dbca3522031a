from typing import cast

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Constituency, Membership
from evaluation.cycle.opinion.states import NOBODY_IN_PARTICULAR, TO_BE_READ, Channel, Nature, OpinionState, nature_of
from evaluation.cycle.plan.models import Assessment, Closing, Plan


class CollectionClosing(Closing):
    """A record that the collection of opinions about one deputy was closed. None are accepted until it is reopened."""

    recording = models.ForeignKey("core.Recording", models.PROTECT, null=True, blank=True, related_name="+")


class OpinionTopic(models.Model):
    """A group of similar opinions about one deputy, with the title under which they were passed on.

    It is one row of the summary table (征求意见汇总表). `result/raised/grouping.py` says when a group is formed.
    """

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="topics")
    title = models.CharField(_("title"), max_length=200)
    order = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["order", "pk"]

    def __str__(self) -> str:
        return self.title


class Opinion(models.Model):
    """One opinion. The voter is not stored: only who wrote it down, and perhaps a private code.

    An opinion about several deputies has a row for each, with the same `joint_code`. One about no deputy has `in_plan`
    in place of `assessment`.
    Only the office sees an opinion until it releases it. Everybody else reads opinions through `queries.released`.
    """

    assessment = models.ForeignKey(
        Assessment, models.PROTECT, null=True, blank=True, related_name="opinions", db_index=False
    )
    in_plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="opinions_about_nobody")
    joint_code = models.CharField(max_length=32, blank=True, default="", db_default="")
    channel = models.CharField(_("channel"), max_length=10, choices=Channel)
    heard_on = models.DateField(_("date"))
    place = models.CharField(_("place"), max_length=80, blank=True)
    text = models.TextField(_("opinion"))  # the wording that is passed on
    original = models.TextField(
        blank=True, default="", db_default=""
    )  # the wording that came in, if the office has changed `text`
    # The person who released the opinion was told that the deputy reads `text`, even when it is grouped under a topic.
    shows_wording = models.BooleanField(default=False, db_default=False)
    tags = models.JSONField(_("tags"), default=list)
    is_problem = models.BooleanField(_("raises a problem"), default=False)
    is_public = models.BooleanField(default=False, db_default=False)
    is_praise = models.BooleanField(null=True, blank=True)  # None if nobody has decided whether it is praise
    # its topic across the plan, by which it is ranked; `topic` is its group among one deputy's opinions
    label = models.CharField(max_length=200, blank=True, default="", db_default="")
    stands_alone = models.BooleanField(default=False, db_default=False)  # the office took it out of a topic
    state = models.CharField(max_length=12, choices=OpinionState, default=OpinionState.KEPT)
    # why it is held or set aside, or to whom it was referred
    state_reason = models.CharField(max_length=200, blank=True)
    # Sealed papers count the released opinions, so `state` must not change after sealing. If an opinion is referred or
    # set aside later, the new state is stored here.
    later_state = models.CharField(max_length=12, choices=OpinionState, blank=True, default="", db_default="")
    topic = models.ForeignKey(OpinionTopic, models.SET_NULL, null=True, blank=True, related_name="opinions")
    collector = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")
    # it came from a list, which `collector` only imported
    is_imported = models.BooleanField(default=False, db_default=False)
    # SHA-256 of the private code with which the voter can look the opinion up. The code is shown once and not stored.
    code_digest = models.CharField(max_length=64, blank=True, db_index=True)
    resolved = models.BooleanField(null=True, blank=True)  # the voter's later answer to whether the matter was resolved
    resolved_note = models.CharField(max_length=300, blank=True)
    # no time is stored, because a time could be matched with server logs
    made_on = models.DateField(default=timezone.localdate, editable=False)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["assessment", "state"], name="opinion_state")]

    def __str__(self) -> str:
        return self.text[:30]

    @property
    def plan(self) -> Plan:
        return self.assessment.plan if self.assessment else cast("Plan", self.in_plan)

    @property
    def plan_id(self) -> int:
        return self.assessment.plan_id if self.assessment else cast("int", self.in_plan_id)

    @property
    def subject_name(self) -> str:
        return self.assessment.subject.name if self.assessment else str(NOBODY_IN_PARTICULAR)

    @property
    def own_words(self) -> str:
        """Return the voter's original wording. Only the office and the holder of the private code may see it."""
        return self.original or self.text

    @property
    def is_carried(self) -> bool:
        """Return whether it was copied from a year in which the deputy did not report. See `queries.CARRIED`."""
        return self.is_imported and self.collector_id is None

    @property
    def is_waiting(self) -> bool:
        return self.state in TO_BE_READ

    @property
    def is_released(self) -> bool:
        return self.state == OpinionState.KEPT

    @property
    def nature(self) -> Nature:
        """Return its kind. One that was released without a decision is a general opinion."""
        return nature_of(self, is_undecided=self.is_waiting and self.is_praise is None)

    @property
    def outcome(self) -> OpinionState:
        """Return the opinion's latest state, including a change after its year was sealed."""
        return OpinionState(self.later_state or self.state)

    @property
    def referred_to(self) -> str:
        """Return the body to which the opinion was referred, or "" if it was not referred."""
        return self.state_reason if self.outcome == OpinionState.REFERRED else ""


class OwnTopic(models.Model):
    """An office's addition to the list of topics: a new topic, or more keywords for the built-in one of that title."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="+", db_index=False)
    title = models.CharField(max_length=200)
    words = models.TextField()  # keywords, separated by spaces
    is_public = models.BooleanField(null=True, blank=True)  # None: as the built-in topic says; a new topic is public

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "title"], name="own_topic_once")]

    def __str__(self) -> str:
        return self.title


class OpinionPoster(models.Model):
    """A poster whose QR code opens an anonymous opinion form, for one deputy, one constituency or the whole plan."""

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
