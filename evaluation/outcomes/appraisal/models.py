from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Mandate, Membership, Term
from evaluation.cycle.archive.models import Letter
from evaluation.outcomes.appraisal.rules import Scheme
from evaluation.outcomes.appraisal.schemes import scheme_from
from evaluation.outcomes.appraisal.states import AppraisalState, Honour, Unreported


class Appraisal(models.Model):
    """The appraisal (年度考核) of the deputies of one term for one year."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="appraisals")
    year = models.PositiveSmallIntegerField(_("Year"))
    # The term is null if none ran in that year, or if the appraisal was finalised for all the year's terms together.
    term = models.ForeignKey(Term, models.PROTECT, null=True, blank=True, related_name="appraisals")
    check_until = models.DateField(null=True, blank=True)  # set once deputies are asked to check their own rows
    # set if the check ended early because everybody had answered
    check_ended_on = models.DateField(null=True, blank=True)
    # the office's note on how the deputies answered
    check_answers = models.CharField(max_length=300, blank=True, default="", db_default="")
    data = models.JSONField()  # parsed by `schemes.scheme_from`
    # The key "unreported" maps a mandate's ID to how the office counts that deputy's missed report.
    # The key "may_be_known" lists the mandates whose private results the office allows the totals to reveal.
    decisions = models.JSONField(default=dict, db_default={}, blank=True)
    state = models.CharField(max_length=10, choices=AppraisalState, default=AppraisalState.OPEN)
    worked_out_at = models.DateTimeField(null=True)  # when the rows were last calculated
    finalised_at = models.DateTimeField(null=True, blank=True)
    finalised_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-year", "-pk"]
        constraints = [
            models.UniqueConstraint(fields=["congress", "year", "term"], name="appraisal_once_a_term"),
            models.CheckConstraint(
                name="appraisal_finalised_by_somebody",
                condition=Q(finalised_at__isnull=True, finalised_by__isnull=True)
                | Q(finalised_at__isnull=False, finalised_by__isnull=False),
            ),
        ]

    def __str__(self) -> str:
        return str(self.year)

    @property
    def is_being_checked(self) -> bool:
        return bool(self.check_until and self.check_until >= timezone.localdate() and not self.check_ended_on)

    @property
    def scheme(self) -> Scheme:
        return scheme_from(self.data)


class Rating(models.Model):
    """An imported score out of 100 for one deputy from one source."""

    appraisal = models.ForeignKey(Appraisal, models.CASCADE, related_name="ratings")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="+")
    source = models.CharField(max_length=20)
    points = models.DecimalField(max_digits=5, decimal_places=2)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["appraisal", "mandate", "source"], name="rating_once")]

    def __str__(self) -> str:
        return f"{self.mandate_id} {self.source} {self.points}"


class DeputyAppraisal(models.Model):
    """One deputy's appraisal result, recalculated until the appraisal is final."""

    appraisal = models.ForeignKey(Appraisal, models.CASCADE, related_name="deputy_appraisals")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="+")
    scores = models.JSONField(default=dict)  # source → points
    total = models.DecimalField(max_digits=6, decimal_places=2, null=True)  # None if the score from a source is missing
    band = models.CharField(max_length=20, blank=True)
    is_poor = models.BooleanField(default=False)
    talk = models.BooleanField(default=False)
    # the titles of the points table's veto lines that apply
    veto = models.CharField(max_length=200, blank=True, default="", db_default="")
    exempt = models.CharField(max_length=200, blank=True, default="", db_default="")  # why the deputy is not appraised
    # the deputy was not due to report, so the others' average is used
    averaged = models.BooleanField(default=False, db_default=False)
    rank = models.PositiveIntegerField(null=True, blank=True)  # only if the scheme has ranks
    unreported = models.CharField(max_length=10, choices=Unreported, blank=True, default="", db_default="")
    # set if the scheme has a quota of honours
    honour = models.CharField(max_length=10, choices=Honour, blank=True, default="", db_default="")
    # The total and band that the deputy was last asked to check. The band is null for a row added after that.
    checked_total = models.DecimalField(max_digits=6, decimal_places=2, null=True, blank=True)
    checked_band = models.CharField(max_length=20, null=True, blank=True)  # noqa: DJ001 - empty is a band that is missing

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["appraisal", "mandate"], name="deputy_appraisal_once")]
        indexes = [models.Index(fields=["appraisal", "band", "talk"], name="deputy_appraisal_band")]

    def __str__(self) -> str:
        return f"{self.appraisal_id} {self.mandate_id} {self.total}"


class Exemption(models.Model):
    """The office's decision that a deputy is not appraised (不参加考核), or is appraised despite short service."""

    appraisal = models.ForeignKey(Appraisal, models.CASCADE, related_name="exemptions")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="+")
    is_exempt = models.BooleanField()
    reason = models.CharField(max_length=200, blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["appraisal", "mandate"], name="exemption_once")]

    def __str__(self) -> str:
        return f"{self.appraisal_id} {self.mandate_id}"


class AppraisalObjection(models.Model):
    """A deputy's objection to their appraisal, and the office's reply."""

    appraisal = models.ForeignKey(Appraisal, models.PROTECT, related_name="objections")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="+")
    words = models.CharField(max_length=500)
    made_at = models.DateTimeField(auto_now_add=True)
    reply = models.CharField(max_length=500, blank=True)
    replied_at = models.DateTimeField(null=True, blank=True)
    replied_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.mandate.deputy)


class Reopening(models.Model):
    """A record that a final appraisal was reopened. It keeps the results that had been final."""

    appraisal = models.ForeignKey(Appraisal, models.PROTECT, related_name="reopenings")
    reason = models.CharField(max_length=300)
    made_at = models.DateTimeField(auto_now_add=True)
    made_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    finalised_at = models.DateTimeField(null=True)
    results = models.JSONField()  # mandate ID → [total, band], with the honour as a third item if there is one

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.reason


class YearOutcome(models.Model):
    """A deputy's final result for a year, from an appraisal or a historical import."""

    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="outcomes")
    year = models.PositiveSmallIntegerField(_("Year"))
    appraisal = models.ForeignKey(Appraisal, models.PROTECT, null=True, blank=True, related_name="outcomes")
    points = models.DecimalField(max_digits=6, decimal_places=2, null=True, blank=True)
    band = models.CharField(max_length=20, blank=True)
    is_poor = models.BooleanField(default=False)

    class Meta:
        ordering = ["year"]
        constraints = [models.UniqueConstraint(fields=["mandate", "year"], name="outcome_once")]

    def __str__(self) -> str:
        return f"{self.mandate_id} {self.year} {self.band}"


class Commendation(models.Model):
    """The deputies chosen as outstanding (优秀代表) in a year. The plan and the appraisal share this one list."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="commendations")
    year = models.PositiveSmallIntegerField(_("Year"))
    term = models.ForeignKey(
        Term, models.PROTECT, null=True, blank=True, related_name="commendations"
    )  # null in the same cases as `Appraisal.term`
    mandates = models.ManyToManyField(Mandate, related_name="commendations")
    # The deciding body, such as 县人大常委会主任会议. It is empty if release 0.6.0 or earlier made the list by a rule.
    decided_by = models.CharField(max_length=80, blank=True)
    decided_on = models.DateField()
    corrected_letters = models.ManyToManyField(Letter, related_name="+")  # letters issued before the list was changed

    class Meta:
        ordering = ["year", "pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "year", "term"], name="commendation_once_a_term")]

    def __str__(self) -> str:
        return _("Outstanding deputies of %(year)s") % {"year": self.year}


class FileKit(models.Model):
    """A zipped snapshot of all deputies' duty files, generated on request for a change of term."""

    congress = models.OneToOneField(Congress, models.PROTECT, related_name="file_kit")
    file = models.FileField(upload_to="kits/%Y")
    # null means the term that was current when the kit was made
    term_number = models.PositiveSmallIntegerField(null=True, blank=True)
    made_at = models.DateTimeField(auto_now=True)
    made_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.congress} {self.made_at:%Y-%m-%d}"
