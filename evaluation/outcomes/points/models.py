from datetime import date, timedelta

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.outcomes.points.rules import Table
from evaluation.outcomes.points.schemes import table_from
from evaluation.outcomes.points.states import QuarterState, Source, TableState
from evaluation.work.duty.models import Record


class PointsTable(models.Model):
    """One version of the office's points table. Once adopted it is immutable and can only be superseded."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="points_tables")
    year = models.PositiveSmallIntegerField(_("First year in force"))
    data = models.JSONField()  # parsed by `schemes.table_from`
    state = models.CharField(max_length=10, choices=TableState, default=TableState.DRAFT)
    basis = models.CharField(_("Adopted by"), max_length=200, blank=True)
    adopted_at = models.DateTimeField(null=True, blank=True)
    adopted_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")
    lock_version = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["-year", "-pk"]
        constraints = [
            models.UniqueConstraint(fields=["congress"], condition=Q(state=TableState.DRAFT), name="points_one_draft"),
            models.CheckConstraint(
                name="points_adopted_by_somebody",
                condition=Q(adopted_at__isnull=True, adopted_by__isnull=True)
                | Q(adopted_at__isnull=False, adopted_by__isnull=False),
            ),
        ]

    def __str__(self) -> str:
        return str(self.data["name"])

    @property
    def rules(self) -> Table:
        return table_from(self.data)


class Entry(models.Model):
    """Points awarded or deducted. Entries are immutable: a correction is a new entry."""

    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="points_entries")
    table = models.ForeignKey(PointsTable, models.PROTECT, related_name="entries")
    year = models.PositiveSmallIntegerField()
    key = models.CharField(max_length=60)  # `duty.queries.Fact.key`
    line = models.CharField(max_length=40)  # `rules.Line.code`
    turn = models.PositiveSmallIntegerField(default=0)  # 0 for the original, then 1, 2, ... for corrections
    day = models.DateField()
    title = models.CharField(max_length=120)
    claimed = models.DecimalField(max_digits=8, decimal_places=2)
    points = models.DecimalField(max_digits=8, decimal_places=2)
    limited_by = models.CharField(max_length=12, blank=True)
    posted_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["mandate", "year", "key", "line", "turn"], name="entry_once")]

    def __str__(self) -> str:
        return f"{self.title} {self.points}"


class YearScore(models.Model):
    """A deputy's total for a year, derived during counting."""

    mandate = models.ForeignKey(Mandate, models.CASCADE, related_name="year_scores")
    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")  # denormalised for list queries
    year = models.PositiveSmallIntegerField()
    claimed = models.DecimalField(max_digits=8, decimal_places=2)
    points = models.DecimalField(max_digits=8, decimal_places=2)
    band = models.CharField(max_length=20, blank=True)
    talk = models.CharField(max_length=200, blank=True)  # titles of the lines that call for a reminder talk
    # titles of those lines that are also vetoes
    veto = models.CharField(max_length=200, blank=True, default="", db_default="")
    # the number of verified records that no line of the table scores
    uncounted = models.PositiveIntegerField(default=0, db_default=0)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["mandate", "year"], name="year_score_once")]
        indexes = [models.Index(fields=["congress", "year", "talk"], name="year_score_list")]

    def __str__(self) -> str:
        return f"{self.mandate_id} {self.year}: {self.points}"


class YearCount(models.Model):
    """When a congress's points for a year were last counted, and a fingerprint of the data (`freshness.sources_of`)."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    counted_at = models.DateTimeField()
    sources = models.CharField(max_length=100)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "year"], name="year_count_once")]

    def __str__(self) -> str:
        return f"{self.congress_id} {self.year}"


class MeetingsOnlyYear(models.Model):
    """A year in which only reports made at a meeting recorded in this product earn points.

    The year was counted before imported reports and those in lower offices' returns earned points. This row keeps an
    upgrade from changing its totals.
    """

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+", db_index=False)
    year = models.PositiveSmallIntegerField()

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "year"], name="meetings_only_year_once")]

    def __str__(self) -> str:
        return f"{self.congress_id} {self.year}"


class LedgerImport(models.Model):
    """An import of a ledger or of opening balances into the duty records. The row is kept so that it can be undone."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="ledger_imports")
    rows = models.JSONField(default=list)  # a list of `entering.LedgerRow`; emptied once the rows have been entered
    years = models.JSONField(default=list)
    by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")  # null in older rows
    replaces = models.JSONField(null=True, blank=True)  # for a corrected ledger: an `entering.Replaced`
    counts_since = models.DateTimeField(null=True, blank=True)
    undone_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.source

    @property
    def source(self) -> str:
        """Return the prefix of `Record.source` in the duty records that this import created."""
        return f"ledger:{self.pk}:"


class SourceChoice(models.Model):
    """The office's choice of whether a ledger or the duty records count for one line of the points table.

    It applies to the deputies and the period that the ledger covers. Where choices overlap, the latest one applies.
    """

    ledger = models.ForeignKey(LedgerImport, models.CASCADE, related_name="choices")
    # the table that defines which work belongs to the line
    table = models.ForeignKey(PointsTable, models.PROTECT, related_name="+")
    line = models.CharField(max_length=40)  # `rules.Line.code`
    first_day = models.DateField()
    last_day = models.DateField()  # in the same year as `first_day`
    mandates = models.JSONField(default=list)  # the IDs of all mandates of the ledger's deputies
    source = models.CharField(max_length=10, choices=Source, default=Source.NOT_ASKED)
    # `Fact.key` → whether that fact counts in addition to the ledger. The facts are approved claims, or records that
    # existed at the upgrade.
    claims = models.JSONField(default=dict)
    is_replaced = models.BooleanField(default=False)  # a corrected ledger has replaced this one
    is_asking = models.BooleanField(default=False)  # at the last count, a record was waiting for the office's answer

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.line} {self.first_day} {self.source}"

    def covers(self, day: date) -> bool:
        return self.first_day <= day <= self.last_day


class CarriedCount(models.Model):
    """How much of a fact counted in release 0.6.0 or earlier, which matched ledger rows with records automatically.

    It applies as long as `row` still counts and the office has made no `SourceChoice`. Only the upgrade writes these.
    """

    row = models.ForeignKey(Record, models.CASCADE, related_name="+")
    key = models.CharField(max_length=60)  # the `Fact.key` of the row, or of the fact that took over its score
    # null: use the recorded quantity
    quantity = models.DecimalField(max_digits=8, decimal_places=2, null=True, blank=True)
    points = models.DecimalField(max_digits=8, decimal_places=2, null=True, blank=True)  # null: use the points table

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.key


class Seal(models.Model):
    """A digest of the previous seal and all entries since. A printed copy makes later changes detectable."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="points_seals")
    made_at = models.DateTimeField(auto_now_add=True)
    last_entry = models.BigIntegerField()  # ID of the last entry covered
    entries = models.PositiveIntegerField()
    digest = models.CharField(max_length=64)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.digest[:16]


class Quarter(models.Model):
    """A quarterly publication of points. Deputies check their own points before it is published."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="points_quarters")
    year = models.PositiveSmallIntegerField(_("year"))
    number = models.PositiveSmallIntegerField(_("Quarter"))
    check_until = models.DateField(_("Deadline for deputies to check"))
    state = models.CharField(max_length=10, choices=QuarterState, default=QuarterState.SHOWN)
    published_at = models.DateTimeField(null=True, blank=True)
    published_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")
    seal = models.ForeignKey(Seal, models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-year", "-number"]
        constraints = [
            models.UniqueConstraint(fields=["congress", "year", "number"], name="points_quarter_once"),
            models.CheckConstraint(name="points_quarter_number", condition=Q(number__range=(1, 4))),
            models.CheckConstraint(
                name="points_published_by_somebody",
                condition=Q(published_at__isnull=True, published_by__isnull=True)
                | Q(published_at__isnull=False, published_by__isnull=False),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.year} {self.number}"

    @property
    def last_day(self) -> date:
        return date(self.year + self.number // 4, self.number % 4 * 3 + 1, 1) - timedelta(days=1)

    @property
    def publish_from(self) -> date:
        return self.check_until + timedelta(days=1)


class QuarterLine(models.Model):
    """A snapshot of one deputy's published totals, from the start of the year to the end of the quarter."""

    quarter = models.ForeignKey(Quarter, models.CASCADE, related_name="lines")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="+")
    points = models.DecimalField(max_digits=8, decimal_places=2)
    band = models.CharField(max_length=20, blank=True)
    rank = models.PositiveIntegerField(null=True)  # only if the points table enables ranks
    invited = models.PositiveSmallIntegerField(default=0)
    came = models.PositiveSmallIntegerField(default=0)
    excused = models.PositiveSmallIntegerField(default=0)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["quarter", "mandate"], name="quarter_line_once")]

    def __str__(self) -> str:
        return f"{self.mandate_id} {self.points}"
