from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.models import Case
from evaluation.base.core.codes import CodeField
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.rule_books import RulesVersion
from evaluation.base.roster.models import Congress, Department, Mandate, Membership
from evaluation.work.duty.models import Activity
from evaluation.work.station.states import WAITING, Channel, State
from evaluation.work.suggestion.models import Suggestion


class Station(models.Model):
    """A place where voters meet deputies (代表联络站)."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="stations")
    name = models.CharField(_("Station name"), max_length=60)
    address = models.CharField(_("Address"), max_length=120)
    phone = models.CharField(_("Phone"), max_length=40, blank=True)
    hours = models.CharField(_("Opening hours"), max_length=80, blank=True)
    keeper = models.ForeignKey(
        Membership,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="kept_stations",
        verbose_name=_("Liaison officer"),
    )
    deputies = models.ManyToManyField(Mandate, related_name="stations", verbose_name=_("Deputies"))
    heard = models.PositiveIntegerField(default=0, editable=False)  # the last receipt number issued

    class Meta:
        ordering = [Natural("name"), "pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "name"], name="station_once")]

    def __str__(self) -> str:
        return self.name


class Reception(models.Model):
    """A day on which deputies meet voters at a station. It is backed by an activity, and public once announced."""

    station = models.ForeignKey(Station, models.PROTECT, related_name="receptions")
    activity = models.OneToOneField(Activity, models.CASCADE, related_name="reception")
    announced_on = models.DateField(null=True, blank=True)

    class Meta:
        ordering = ["activity__begins_at", "pk"]

    def __str__(self) -> str:
        return str(self.activity)


class Concern(Case):
    """A voter's concern (群众意见), answered, forwarded or taken up until the voter confirms it is resolved."""

    station = models.ForeignKey(
        Station, models.PROTECT, related_name="concerns", db_index=False
    )  # covered by the composite indexes
    number = models.PositiveIntegerField(_("Receipt number"))  # sequential per station; printed on the receipt
    channel = models.CharField(max_length=10, choices=Channel)
    state = models.CharField(max_length=10, choices=State, default=State.HEARD)
    # the date of `made_at`, for yearly totals
    made_on = models.DateField(default=timezone.localdate, editable=False)
    clock_from = models.DateField()  # start of the current deadline
    takes_longer = models.BooleanField(default=False)
    was_late = models.BooleanField(default=False)  # acted on after its deadline
    addressed_to = models.ForeignKey(Mandate, models.PROTECT, null=True, blank=True, related_name="+")
    department = models.ForeignKey(Department, models.PROTECT, null=True, blank=True, related_name="concerns")
    passed_to = models.CharField(max_length=60, blank=True)  # may have no account, such as a village committee
    taken_up_as = models.ForeignKey(Suggestion, models.PROTECT, null=True, blank=True, related_name="concerns")
    phone = models.CharField(_("Phone"), max_length=40, blank=True)
    # Why it is flagged for review, such as containing a URL or arriving in a flood.
    doubt = models.CharField(max_length=12, blank=True)
    # SHA-256 of the look-up code. The code itself is shown once and not stored.
    code_digest = models.CharField(max_length=64, db_index=True)
    sent_once = models.CharField(max_length=32, null=True, unique=True)  # noqa: DJ001 - digest of the first code
    sender = models.CharField(max_length=16, blank=True)  # daily hash of the IP address, to detect flooding
    text = models.TextField(_("Opinion text"))

    class Meta:
        ordering = ["-pk"]
        constraints = [models.UniqueConstraint(fields=["station", "number"], name="concern_number_once")]
        indexes = [
            models.Index(fields=["station", "state", "made_on"], name="concern_state"),
            models.Index(fields=["station", "made_on", "case_ptr"], name="concern_day"),
            models.Index(fields=["clock_from"], condition=Q(state__in=WAITING), name="concern_waiting"),
            models.Index(fields=["sender"], condition=~Q(sender=""), name="concern_sender"),
        ]

    @property
    def who_replies(self) -> str:
        """Return the current name of the department or outside body that the concern was passed to."""
        return self.department.name if self.department else self.passed_to


class StationYear(models.Model):
    """A station's yearly concern totals by outcome, defined and written by `sums`."""

    station = models.ForeignKey(Station, models.CASCADE, related_name="years", db_index=False)
    year = models.PositiveSmallIntegerField()
    heard = models.PositiveIntegerField()
    answered = models.PositiveIntegerField()
    taken_up = models.PositiveIntegerField()
    handled = models.PositiveIntegerField()
    in_time = models.PositiveIntegerField()
    late = models.PositiveIntegerField()
    solved = models.PositiveIntegerField()
    solved_indirectly = models.PositiveIntegerField(null=True, default=0)  # `sums.INDIRECT`; not part of `solved`

    class Meta:
        constraints = [models.UniqueConstraint(fields=["station", "year"], name="station_year_once")]

    def __str__(self) -> str:
        return f"{self.station_id} {self.year}"


class LocalRules(RulesVersion):
    """An office's rules for stations and concerns."""


class Equipment(models.Model):
    """A station's declared facilities for a year, such as premises, signage and funding, as `stars` line codes."""

    station = models.ForeignKey(Station, models.CASCADE, related_name="equipment")
    year = models.PositiveSmallIntegerField()
    lines = models.JSONField(default=list)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["year"]
        constraints = [models.UniqueConstraint(fields=["station", "year"], name="equipment_once")]

    def __str__(self) -> str:
        return f"{self.station_id} {self.year}"
