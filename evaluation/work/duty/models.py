from django.db import models
from django.db.models import F, Q
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, DeputyGroup, Mandate, Membership
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.states import ActivityState, Answer, Origin, Presence, Reason, RecordState


class WorkPlan(models.Model):
    """The publication of an annual deputy work plan (代表法 art. 43)."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="work_plans")
    year = models.PositiveSmallIntegerField(_("year"))
    published_at = models.DateTimeField()
    published_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["-year"]
        constraints = [models.UniqueConstraint(fields=["congress", "year"], name="work_plan_once")]

    def __str__(self) -> str:
        return str(self.year)


class Activity(models.Model):
    """An event that deputies are invited to. Empty `groups` means all deputies, unless `by_name` is set."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="activities")
    kind = models.CharField(_("Kind"), max_length=24, choices=DutyKind)
    title = models.CharField(_("Title"), max_length=120)
    place = models.CharField(_("Place"), max_length=120, blank=True)
    begins_at = models.DateTimeField(_("Starts"))
    ends_at = models.DateTimeField(_("Ends"))
    half_days = models.PositiveSmallIntegerField(_("Half days"), default=1)  # the unit in some points tables
    notes = models.TextField(_("Joining instructions"), blank=True)
    group = models.ForeignKey(  # the organising group; null means the office
        DeputyGroup,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="held_activities",
        verbose_name=_("Organised by"),
    )
    groups = models.ManyToManyField(DeputyGroup, blank=True, related_name="activities", verbose_name=_("Who it is for"))
    by_name = models.BooleanField(default=False)  # deputies were invited individually; `groups` is ignored
    in_plan = models.BooleanField(_("Included in the annual work plan"), default=True)
    state = models.CharField(max_length=10, choices=ActivityState, default=ActivityState.PLANNED)
    reason = models.CharField(_("Reason for cancelling"), max_length=200, blank=True)
    # Denormalised, so that lists need not read thousands of attendance rows per activity.
    invited = models.PositiveIntegerField(_("Invited"), default=0, editable=False)
    came = models.PositiveIntegerField(_("Attended"), default=0, editable=False)
    made_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    lock_version = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["begins_at", "pk"]
        indexes = [models.Index(fields=["congress", "begins_at"], name="activity_begins")]
        constraints = [
            models.CheckConstraint(name="activity_forward", condition=Q(ends_at__gte=F("begins_at"))),
        ]

    def __str__(self) -> str:
        return self.title


class ListedAttendances(models.Manager["Attendance"]):
    def get_queryset(self) -> models.QuerySet[Attendance]:
        return super().get_queryset().filter(unseated=False)


class Attendance(models.Model):
    """One deputy at one activity. Invitation, leave, presence and speaking are recorded separately.

    There can be millions of rows, so they have no audit events, to-dos or notifications of their own.
    """

    activity = models.ForeignKey(Activity, models.CASCADE, related_name="attendances")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="attendances")
    invited = models.BooleanField(_("Invited"), default=True)
    answer = models.CharField(_("Answer"), max_length=12, choices=Answer, default=Answer.OPEN, blank=True)
    leave_reason = models.CharField(_("Reason"), max_length=200, blank=True)
    presence = models.CharField(_("Present"), max_length=8, choices=Presence, default=Presence.UNKNOWN, blank=True)
    spoke = models.BooleanField(_("Spoke"), default=False)
    objection = models.CharField(_("Objection"), max_length=200, blank=True)  # cleared when the organiser replies
    # The person held no seat on the activity's day. The row is ignored, but counts again if the dates are corrected.
    unseated = models.BooleanField(default=False, db_default=False)

    objects = ListedAttendances()
    with_unseated = models.Manager()  # noqa: DJ012 - the default manager comes first

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["mandate", "activity"], name="attendance_once")]
        # Partial indexes for the organiser's home page, which needs a few rows out of millions.
        indexes = [
            models.Index(fields=["activity"], condition=~Q(objection=""), name="attendance_objected"),
            models.Index(fields=["activity"], condition=Q(answer=Answer.LEAVE_ASKED), name="attendance_leave"),
        ]

    def __str__(self) -> str:
        return f"{self.mandate_id} {self.activity_id}"


class DutyYear(models.Model):
    """A deputy's attendance totals for a year's held activities, updated whenever attendance is saved."""

    mandate = models.ForeignKey(Mandate, models.CASCADE, related_name="duty_years")
    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")  # denormalised for list queries
    year = models.PositiveSmallIntegerField()
    invited = models.PositiveSmallIntegerField(_("Invited"), default=0)
    came = models.PositiveSmallIntegerField(_("Attended"), default=0)
    excused = models.PositiveSmallIntegerField(_("On leave"), default=0)
    spoke = models.PositiveSmallIntegerField(_("Spoke"), default=0)
    # includes activities attended without an invitation
    half_days = models.PositiveSmallIntegerField(_("Half days"), default=0)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["mandate", "year"], name="duty_year_once")]
        indexes = [models.Index(fields=["congress", "year"], name="duty_year_list")]

    def __str__(self) -> str:
        return f"{self.mandate_id} {self.year}: {self.came}/{self.invited}"


class DutyRules(models.Model):
    """An office's settings for duty records. With no row, the default is two checks and a monthly reminder."""

    congress = models.OneToOneField(Congress, models.CASCADE, related_name="duty_rules")
    one_check = models.BooleanField(_("Check entries only once"), default=False)
    reminds = models.BooleanField(_("Remind deputies at the end of each month"), default=True)
    basis = models.CharField(_("Rule source"), max_length=200, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.congress)


class Month(models.Model):
    """A month of a congress's duty records, which are checked together at its end."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="duty_months")
    first_day = models.DateField()

    class Meta:
        ordering = ["first_day"]
        constraints = [models.UniqueConstraint(fields=["congress", "first_day"], name="duty_month_once")]

    def __str__(self) -> str:
        return date_format(self.first_day, "YEAR_MONTH_FORMAT")

    @property
    def code(self) -> str:
        """Return the month as it appears in URLs, such as 2026-11."""
        return f"{self.first_day:%Y-%m}"


class Record(models.Model):
    """A piece of deputy work that is not covered by activity attendance."""

    code = CodeField()
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="records")
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="+")  # denormalised for list queries
    month = models.ForeignKey(Month, models.PROTECT, related_name="records")
    kind = models.CharField(_("What"), max_length=24, choices=DutyKind)
    day = models.DateField(_("Date"))
    quantity = models.PositiveSmallIntegerField(_("Quantity"), default=1)
    part = models.CharField(_("Signing role"), max_length=10, choices=Part, blank=True)
    title = models.CharField(_("Short description"), max_length=120)
    origin = models.CharField(max_length=8, choices=Origin)
    source = models.CharField(max_length=60, null=True, unique=True)  # noqa: DJ001 - key set by the source app, if any
    state = models.CharField(max_length=12, choices=RecordState, default=RecordState.CLAIMED)
    made_at = models.DateTimeField(auto_now_add=True)
    # These fields hold extra data from a points ledger. `item` is the code of a line that `kind` does not imply, `role`
    # is a role or level, and `amount` is a fractional quantity or the points of an opening balance.
    item = models.CharField(max_length=40, blank=True, default="", db_default="")
    role = models.CharField(max_length=20, blank=True, default="", db_default="")
    amount = models.DecimalField(max_digits=8, decimal_places=2, null=True, blank=True)
    # The score in the office's own ledger, if the office chose that it counts instead of the points table's score.
    checked_points = models.DecimalField(max_digits=8, decimal_places=2, null=True, blank=True)
    # The deputy's own estimate of the points (自评分). The checkers see it, but it never counts.
    own_points = models.DecimalField(_("Own score"), max_digits=8, decimal_places=2, null=True, blank=True)

    class Meta:
        ordering = ["day", "pk"]
        indexes = [
            models.Index(fields=["mandate", "day"], name="record_day"),
            models.Index(fields=["month", "state"], name="record_month"),
            models.Index(fields=["congress", "day", "state"], name="record_list"),
        ]
        constraints = [models.CheckConstraint(name="record_counts", condition=Q(quantity__gte=1))]

    def __str__(self) -> str:
        return self.title


class Decision(models.Model):
    """A decision on a record, or an objection to one."""

    record = models.ForeignKey(Record, models.CASCADE, related_name="decisions")
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    state_before = models.CharField(max_length=12, blank=True, default="", db_default="")  # empty in older rows
    state_after = models.CharField(max_length=12, choices=RecordState)
    reason = models.CharField(_("Reason"), max_length=12, choices=Reason, blank=True)
    words = models.CharField(_("Further details"), max_length=300, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.record_id} {self.state_after}"


class Photo(models.Model):
    """Photo evidence for a record, re-encoded at a smaller size without metadata."""

    record = models.ForeignKey(Record, models.CASCADE, related_name="photos")
    image = models.FileField(upload_to="duty/%Y")
    taken_on = models.DateField(null=True)  # from the camera's metadata; the location is never stored

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.image)


class CalendarAddress(models.Model):
    """The secret in the URL of a member's calendar feed."""

    member = models.OneToOneField(Membership, models.CASCADE, related_name="calendar_address")
    secret = models.CharField(max_length=32, unique=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.member)
