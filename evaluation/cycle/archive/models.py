from typing import cast

from django.db import models
from django.utils.translation import gettext_lazy as _

from documents.facts.forms import NAMES, WITH_A_CODE, Form
from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.digest import DigestField
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan


class FinalVersion(models.Model):
    """The version of a paper that the office signed (定稿). Its files are rows of `Paper`; the last version counts."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="final_versions")
    plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="final_versions")
    key = models.CharField(max_length=80)  # of the paper in the catalogue
    kind = models.CharField(max_length=40)
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=300)  # as the index lists it
    draft_name = models.CharField(max_length=150)  # the file name of the generated paper
    draft_lines = models.JSONField()  # what the facts said at the upload, in the standard wording
    edition = models.CharField(max_length=12, blank=True, default="", db_default="")  # that worded `draft_lines`
    comparison = models.JSONField(null=True, blank=True)  # see `comparing.py`; None where no text was read
    uploaded_at = models.DateTimeField(auto_now_add=True)
    uploaded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    withdrawn_because = models.CharField(max_length=200, blank=True)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["key"], name="final_key")]

    def __str__(self) -> str:
        return self.title


class Paper(models.Model):
    """A paper that was made (公文): its kind, whom it is about, and its file. Read them through `register.py`."""

    # None: a letter about suggestions, which belong to no yearly evaluation
    plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="papers")
    assessment = models.ForeignKey(Assessment, models.PROTECT, null=True, blank=True, related_name="papers")
    meeting_code = models.CharField(max_length=12, blank=True)
    kind = models.CharField(max_length=40)
    file_name = models.CharField(max_length=150)
    file = models.FileField(upload_to="papers/%Y")
    sha256 = DigestField()
    size = models.PositiveIntegerField()
    written_on = models.DateField(null=True, blank=True)  # 成文日期: what stands under the paper, not when it was kept
    made_at = models.DateTimeField(auto_now_add=True)
    made_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    # came from outside: kept byte for byte, and never opened or converted outside the sandbox
    uploaded = models.BooleanField(default=False, db_default=False)
    final = models.ForeignKey(FinalVersion, models.PROTECT, null=True, blank=True, related_name="files", db_index=False)
    # filed after the year was sealed, and in no supplement or correction yet
    pending = models.BooleanField(default=False, db_default=False)
    edition = models.CharField(max_length=12, blank=True, default="", db_default="")  # see `editions.py`
    # made for a bundle from a result that was withdrawn since: it is in no later one
    is_obsolete = models.BooleanField(default=False, db_default=False)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["final"], condition=models.Q(final__isnull=False), name="paper_final")]

    def __str__(self) -> str:
        return self.file_name


Holder = Plan | Congress  # of a kept copy
OF_A_FINAL = models.Q(is_sent=False, paper__final__isnull=False)  # copies that stand for a final version


def congress_of(holder: Holder) -> Congress:
    """Return the congress whose copies these are."""
    return holder.congress if isinstance(holder, Plan) else holder


def plan_of_holder(holder: Holder) -> Plan | None:
    """Return the plan, or None for the papers that belong to no plan."""
    return holder if isinstance(holder, Plan) else None


class KeptCopy(models.Model):
    """A paper as it was printed, signed as a final version, sent, or made final (留存件). Never slips or key cards.

    It has either a plan or a congress. A congress's copy is one of `OFFICE_PAPERS`, and its key names its subject.
    """

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, null=True, blank=True, related_name="copies_kept")
    plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="copies_kept", db_index=False)
    key = models.CharField(max_length=80)  # of the paper in the catalogue
    kind = models.CharField(max_length=40)
    title = models.CharField(max_length=200)
    assessment = models.ForeignKey(Assessment, models.CASCADE, null=True, blank=True, related_name="+")
    meeting_code = models.CharField(max_length=12, blank=True)
    paper = models.ForeignKey(Paper, models.CASCADE, null=True, blank=True, related_name="copies")
    is_form = models.BooleanField(default=False)  # it has no file, and is only compared
    is_sent = models.BooleanField(default=False)  # issued with a number, reported upward, or kept for a final step
    # the `FinalStep` for which it was kept automatically; such a copy does not show that anything left the office
    final_step = models.CharField(max_length=80, blank=True, default="", db_default="")
    downloaded_at = models.DateTimeField(null=True, blank=True)  # when the office last did; None if it never has
    is_replaced = models.BooleanField(default=False)  # by a later copy, or withdrawn
    lines = models.JSONField()  # what the facts said, in the standard wording of `edition`
    names = models.JSONField(default=dict, db_default={})  # see `comparing/names.py`
    edition = models.CharField(max_length=12)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    outdated_digest = models.CharField(max_length=16, blank=True)  # of the text at the last comparison, if it differed
    # the office sends no correction: for which text it has said so, and why
    accepted_digest = models.CharField(max_length=16, blank=True)
    accepted_because = models.CharField(max_length=200, blank=True)
    accepted_at = models.DateTimeField(null=True, blank=True)
    accepted_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["plan", "key"], name="copy_key")]
        constraints = [
            models.UniqueConstraint(
                fields=["plan", "key"], condition=models.Q(is_sent=True, is_replaced=False), name="copy_sent_once"
            ),
            models.CheckConstraint(
                condition=models.Q(is_form=True, paper=None) | models.Q(is_form=False, paper__isnull=False),
                name="copy_has_file_unless_form",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def holder(self) -> Holder:
        """Return the plan or the congress that has this copy."""
        return cast("Holder", self.plan or self.congress)

    @property
    def is_final(self) -> bool:
        return not self.is_sent and self.paper is not None and self.paper.final_id is not None

    @property
    def is_accepted(self) -> bool:
        return bool(self.outdated_digest) and self.accepted_digest == self.outdated_digest


class TypedSection(models.Model):
    """What the office typed in one section of a paper. Without a row the section has its draft."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="typed_sections", db_index=False)
    key = models.CharField(max_length=80)  # of the paper in the catalogue
    kind = models.CharField(max_length=40)
    section = models.CharField(max_length=20)
    text = models.TextField(blank=True)
    draft = models.TextField(blank=True)  # as it was when the text was saved

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["plan", "key", "section"], name="section_once")]

    def __str__(self) -> str:
        return f"{self.key} {self.section}"


class PrunedPapers(models.Model):
    """Rows of `Paper` that have moved into a file. A migration that renames or drops a field must rewrite these."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="+")
    file = models.FileField(upload_to="registers/%Y")
    counts = models.JSONField()  # by kind; empty once the rows are back in their table

    def __str__(self) -> str:
        return str(self.file)


class OwnTemplate(models.Model):
    """A congress's own wording of one kind of paper: a Word file with placeholders; the last one counts."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="templates")
    kind = models.CharField(max_length=40)
    file = models.BinaryField()
    file_name = models.CharField(max_length=120)
    uploaded_at = models.DateTimeField(auto_now_add=True)
    uploaded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    given_up_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["congress", "kind"], name="template_kind")]

    def __str__(self) -> str:
        return f"{self.congress} {self.kind}"


class Bundle(models.Model):
    """The sealed archive of a cycle: one zip that refuses change; a correction is a second one naming the first."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="bundles")
    corrects = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="corrected_by")
    reason = models.CharField(max_length=200, blank=True)
    file = models.FileField(upload_to="bundles/%Y")
    sha256 = models.CharField(max_length=64)
    size = models.PositiveBigIntegerField()
    sealed_at = models.DateTimeField(auto_now_add=True)
    sealed_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    changed_by = models.JSONField(default=list, db_default=[])  # names of the actions on its results since sealing

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.plan} {self.sha256[:8]}"


class Supplement(models.Model):
    """What came after sealing (补充卷): a sealed zip of its own that names its bundle by the digest."""

    bundle = models.ForeignKey(Bundle, models.PROTECT, related_name="supplements")
    number = models.PositiveSmallIntegerField()  # counted through the year
    reason = models.CharField(max_length=200)
    retention_classes = models.JSONField()  # of what is in it
    withdrawn_because = models.CharField(max_length=200, blank=True, default="", db_default="")
    file = models.FileField(upload_to="bundles/%Y", blank=True)  # empty once all those classes are destroyed
    sha256 = models.CharField(max_length=64)
    size = models.PositiveBigIntegerField()
    sealed_at = models.DateTimeField(auto_now_add=True)
    sealed_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["bundle", "number"], name="supplement_once")]

    def __str__(self) -> str:
        return f"{self.bundle} +{self.number}"


class DeletedPlan(models.Model):
    """A single meeting or a review that was deleted keeps its place in the count, so that no 档号 is given twice."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    process = models.CharField(max_length=30)
    number = models.PositiveBigIntegerField()  # the key that it had

    def __str__(self) -> str:
        return f"{self.year} {self.process} {self.number}"


class Destruction(models.Model):
    """Archived material of one class that was destroyed after its retention period, and on whose word."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="destructions")
    retention_class = models.CharField(max_length=40)
    what = models.TextField()
    reason = models.CharField(max_length=200)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    witnessed_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.retention_class} {self.at:%Y-%m-%d}"


class Kit(models.Model):
    """The papers of one meeting in one zip, as they were when somebody asked for them."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="kits")
    file = models.FileField(upload_to="kits/%Y")
    size = models.PositiveIntegerField()
    made_at = models.DateTimeField(auto_now_add=True)
    made_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.meeting} {self.made_at:%Y-%m-%d}"


class UpwardReport(models.Model):
    """The report upward (上报) of a year, as it was sent."""

    plan = models.OneToOneField(Plan, models.PROTECT, related_name="upward_report")
    addressee = models.CharField(_("Reported to"), max_length=120)
    reported_on = models.DateField(_("Reported on"))
    document_number = models.CharField(_("Document number"), max_length=60, blank=True)
    paper = models.ForeignKey(Paper, models.SET_NULL, null=True, blank=True, related_name="+")  # as it stood that day
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"{self.plan} {self.reported_on}"


class LetterNumber(models.Model):
    """A document number (发文字号) that is taken: by a letter of this site, or by what `used_for` names."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="letter_numbers")
    code = models.CharField(_("Document number prefix"), max_length=20)  # 机关代字
    year = models.PositiveSmallIntegerField(_("Year"))
    number = models.PositiveSmallIntegerField(_("Number"))
    used_for = models.CharField(_("Used for"), max_length=200, blank=True)
    series = models.CharField(max_length=20, blank=True, default="", db_default="")  # see `series_of`
    issuer = models.CharField(max_length=120, blank=True, default="", db_default="")  # see `letters.other_issuer`

    class Meta:
        ordering = ["code", "-year", "-number"]
        constraints = [
            models.UniqueConstraint(
                fields=["congress", "series", "issuer", "code", "year", "number"], name="number_once_of_issuer"
            ),
            models.UniqueConstraint(
                fields=["congress", "code", "year", "number"], condition=models.Q(series=""), name="number_once_of_code"
            ),
        ]

    def __str__(self) -> str:
        """With the name of its series, where it has no code: 纪要2026年第3期."""
        return f"{self.issuer}{NAMES[Form(self.series)]}{self.printed}" if self.series else self.printed

    def of_its_series(self) -> "models.QuerySet[LetterNumber]":
        """Those of its year that are counted with it. Without a code, each issuer counts for itself."""
        same = LetterNumber.objects.filter(congress=self.congress, series=self.series, code=self.code, year=self.year)
        return same.filter(issuer=self.issuer) if self.series else same

    @staticmethod
    def series_of(form: Form, code: str) -> str:
        """A code is one series, whatever bears it. Without one, each form is counted by itself."""
        return "" if code or form in WITH_A_CODE else form.value

    @property
    def printed(self) -> str:
        if not self.series:
            return f"{self.code}〔{self.year}〕{self.number}号"
        return f"{self.year}年第{self.number}{'号' if self.series == Form.ANNOUNCEMENT else '期'}"


class Letter(models.Model):
    """An official letter on its way out (发文稿纸): who did which step on which day, and the paper that was issued."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="letters")
    plan = models.ForeignKey(
        Plan, models.PROTECT, null=True, blank=True, related_name="letters"
    )  # as that of its paper
    key = models.CharField(max_length=60)  # of the paper in the catalogue
    drafted_by = models.CharField(_("Drafted by"), max_length=60, blank=True)
    drafted_on = models.DateField(_("Drafted on"), null=True, blank=True)
    checked_by = models.CharField(_("Checked by"), max_length=60, blank=True)
    checked_on = models.DateField(_("Checked on"), null=True, blank=True)
    countersigned_by = models.CharField(_("Countersigned by"), max_length=60, blank=True)
    countersigned_on = models.DateField(_("Countersigned on"), null=True, blank=True)
    signed_by = models.CharField(_("Signed by"), max_length=60, blank=True)
    signed_on = models.DateField(_("Signed on"), null=True, blank=True)
    copied_to = models.CharField(_("Copies to"), max_length=200, blank=True)
    printed_on = models.DateField(_("Sent out on"), null=True, blank=True)
    number = models.OneToOneField(LetterNumber, models.PROTECT, null=True, blank=True, related_name="letter")
    paper = models.OneToOneField(Paper, models.SET_NULL, null=True, blank=True, related_name="letter")
    withdrawn_because = models.CharField(_("Reason"), max_length=200, blank=True)
    listed = models.JSONField(null=True, blank=True)  # the keys of `FinalPapers.rows`, noted when it is issued

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["plan", "key"], condition=models.Q(withdrawn_because=""), name="letter_once"
            ),
            models.UniqueConstraint(
                fields=["congress", "key"],
                condition=models.Q(withdrawn_because="", plan=None),
                name="letter_without_plan_once",
            ),
        ]

    def __str__(self) -> str:
        return str(self.number or self.key)
