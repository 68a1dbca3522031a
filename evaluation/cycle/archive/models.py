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
    """The version of a paper that the office signed and uploaded (定稿).

    Its files are rows of `Paper`. If a paper has several final versions, the latest one applies.
    """

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="final_versions")
    plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="final_versions")
    key = models.CharField(max_length=80)  # the paper's key in the catalogue
    kind = models.CharField(max_length=40)
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=300)  # the title in the archive's index
    draft_name = models.CharField(max_length=150)  # the file name of the generated paper
    draft_lines = models.JSONField()  # the generated paper's text at the time of the upload, in the standard wording
    # the edition of the standard wording that produced `draft_lines`
    edition = models.CharField(max_length=12, blank=True, default="", db_default="")
    comparison = models.JSONField(null=True, blank=True)  # see `comparing/uploads.py`; None if no text could be read
    uploaded_at = models.DateTimeField(auto_now_add=True)
    uploaded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    withdrawn_because = models.CharField(max_length=200, blank=True)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["key"], name="final_key")]

    def __str__(self) -> str:
        return self.title


class Paper(models.Model):
    """A filed document (公文), generated or uploaded. Read these rows through `filing/register.py`."""

    # The plan is null for papers outside a yearly evaluation, such as letters about suggestions.
    plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="papers")
    assessment = models.ForeignKey(Assessment, models.PROTECT, null=True, blank=True, related_name="papers")
    meeting_code = models.CharField(max_length=12, blank=True)
    kind = models.CharField(max_length=40)
    file_name = models.CharField(max_length=150)
    file = models.FileField(upload_to="papers/%Y")
    sha256 = DigestField()
    size = models.PositiveIntegerField()
    # 成文日期: the date printed on the paper, not the day of filing
    written_on = models.DateField(null=True, blank=True)
    made_at = models.DateTimeField(auto_now_add=True)
    made_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    # An uploaded file is stored unchanged, and is never opened or converted outside the sandbox.
    uploaded = models.BooleanField(default=False, db_default=False)
    final = models.ForeignKey(FinalVersion, models.PROTECT, null=True, blank=True, related_name="files", db_index=False)
    # The paper was filed after the year was sealed, and no supplement or corrected bundle contains it yet.
    pending = models.BooleanField(default=False, db_default=False)
    edition = models.CharField(max_length=12, blank=True, default="", db_default="")  # see `comparing/editions.py`
    # The paper was made for a bundle from a result that has since been withdrawn. Later bundles leave it out.
    is_obsolete = models.BooleanField(default=False, db_default=False)

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["final"], condition=models.Q(final__isnull=False), name="paper_final")]

    def __str__(self) -> str:
        return self.file_name


Holder = Plan | Congress  # the owner of a kept copy
OF_A_FINAL = models.Q(is_sent=False, paper__final__isnull=False)  # selects the copies of final versions


def congress_of(holder: Holder) -> Congress:
    """Return the holder if it is a congress, or else the plan's congress."""
    return holder.congress if isinstance(holder, Plan) else holder


def plan_of_holder(holder: Holder) -> Plan | None:
    """Return the holder if it is a plan, or else None."""
    return holder if isinstance(holder, Plan) else None


class KeptCopy(models.Model):
    """A copy (留存件) of a paper as it was when it was given out, uploaded or downloaded.

    Only a copy with `is_sent` was given out. It is the paper, and only it can have a correction.

    A copy belongs to either a plan or a congress. A congress's copy is of a kind in `OFFICE_PAPERS`, and its key names
    its subject. Voting slips and key cards are never kept.
    """

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, null=True, blank=True, related_name="copies_kept")
    plan = models.ForeignKey(Plan, models.PROTECT, null=True, blank=True, related_name="copies_kept", db_index=False)
    key = models.CharField(max_length=80)  # the paper's key in the catalogue
    kind = models.CharField(max_length=40)
    title = models.CharField(max_length=200)
    assessment = models.ForeignKey(Assessment, models.CASCADE, null=True, blank=True, related_name="+")
    meeting_code = models.CharField(max_length=12, blank=True)
    paper = models.ForeignKey(Paper, models.CASCADE, null=True, blank=True, related_name="copies")
    is_form = models.BooleanField(default=False)  # a form has no file; only its text is kept, for comparison
    is_sent = models.BooleanField(default=False)  # issued with a number, reported upward, or kept for a final step
    # The `FinalStep` for which the copy was kept; empty for one that was issued or reported.
    final_step = models.CharField(max_length=80, blank=True, default="", db_default="")
    downloaded_at = models.DateTimeField(null=True, blank=True)  # the office's last download; None if there was none
    is_replaced = models.BooleanField(default=False)  # a later copy replaced it, or it was withdrawn
    lines = models.JSONField()  # the paper's text, in the standard wording of `edition`
    names = models.JSONField(default=dict, db_default={})  # the names in use at the time; see `comparing/names.py`
    edition = models.CharField(max_length=12)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    # the digest of the current text, if it differed at the last comparison
    outdated_digest = models.CharField(max_length=16, blank=True)
    # The office decided not to correct an outdated copy. The digest is of the text for which it decided so.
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
    """Text that the office typed for one section of a paper. A section without a row uses the generated draft."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="typed_sections", db_index=False)
    key = models.CharField(max_length=80)  # the paper's key in the catalogue
    kind = models.CharField(max_length=40)
    section = models.CharField(max_length=20)
    text = models.TextField(blank=True)
    draft = models.TextField(blank=True)  # the generated draft at the time when `text` was saved

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["plan", "key", "section"], name="section_once")]

    def __str__(self) -> str:
        return f"{self.key} {self.section}"


class PrunedPapers(models.Model):
    """A file that holds old rows of `Paper`, which were moved out of the database.

    A migration that renames or drops a field of `Paper` must also rewrite these files.
    """

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="+")
    file = models.FileField(upload_to="registers/%Y")
    counts = models.JSONField()  # the number of papers of each kind; empty once the rows are back in the database

    def __str__(self) -> str:
        return str(self.file)


class OwnTemplate(models.Model):
    """A congress's own Word template for one kind of paper. If there are several, the latest one applies."""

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
    """The sealed archive of a plan, as one zip file. It never changes: a correction is a new bundle that names it."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="bundles")
    corrects = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="corrected_by")
    reason = models.CharField(max_length=200, blank=True)
    file = models.FileField(upload_to="bundles/%Y")
    sha256 = models.CharField(max_length=64)
    size = models.PositiveBigIntegerField()
    sealed_at = models.DateTimeField(auto_now_add=True)
    sealed_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    # the names of the actions that changed results after sealing
    changed_by = models.JSONField(default=list, db_default=[])

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.plan} {self.sha256[:8]}"


class Supplement(models.Model):
    """A sealed zip file of the papers filed after a bundle was sealed (补充卷). It names the bundle by its digest."""

    bundle = models.ForeignKey(Bundle, models.PROTECT, related_name="supplements")
    number = models.PositiveSmallIntegerField()  # supplements are numbered consecutively within their year
    reason = models.CharField(max_length=200)
    retention_classes = models.JSONField()  # the retention classes of its papers
    withdrawn_because = models.CharField(max_length=200, blank=True, default="", db_default="")
    # empty once the papers of all its classes have been destroyed
    file = models.FileField(upload_to="bundles/%Y", blank=True)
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
    """A placeholder for a deleted single meeting or review, so that its archive number (档号) is not used again."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    process = models.CharField(max_length=30)
    number = models.PositiveBigIntegerField()  # the primary key of the deleted plan

    def __str__(self) -> str:
        return f"{self.year} {self.process} {self.number}"


class Destruction(models.Model):
    """A record that archived papers of one retention class were destroyed, by whom and before which witness."""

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
    """A zip file of one meeting's papers, as they were when somebody requested it."""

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
    """A record that a year's report was sent to the higher body (上报)."""

    plan = models.OneToOneField(Plan, models.PROTECT, related_name="upward_report")
    addressee = models.CharField(_("Reported to"), max_length=120)
    reported_on = models.DateField(_("Reported on"))
    document_number = models.CharField(_("Document number"), max_length=60, blank=True)
    # the report as it was sent
    paper = models.ForeignKey(Paper, models.SET_NULL, null=True, blank=True, related_name="+")
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"{self.plan} {self.reported_on}"


class LetterNumber(models.Model):
    """A document number (发文字号) that is in use, either by a `Letter` or by the outside paper named in `used_for`."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="letter_numbers")
    code = models.CharField(_("Document number prefix"), max_length=20)  # 机关代字
    year = models.PositiveSmallIntegerField(_("Year"))
    number = models.PositiveSmallIntegerField(_("Number"))
    used_for = models.CharField(_("Used for"), max_length=200, blank=True)
    series = models.CharField(max_length=20, blank=True, default="", db_default="")  # see `series_of`
    # see `letters.issuing.other_issuer`
    issuer = models.CharField(max_length=120, blank=True, default="", db_default="")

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
        """Return the printed number. One without a prefix gets its issuer and series in front: 纪要2026年第3期."""
        return f"{self.issuer}{NAMES[Form(self.series)]}{self.printed}" if self.series else self.printed

    def of_its_series(self) -> models.QuerySet[LetterNumber]:
        """Return the numbers of the same year and sequence. Without a prefix, each issuer has its own sequence."""
        same = LetterNumber.objects.filter(congress=self.congress, series=self.series, code=self.code, year=self.year)
        return same.filter(issuer=self.issuer) if self.series else same

    @staticmethod
    def series_of(form: Form, code: str) -> str:
        """Return the value for `series`: the form if the number has no prefix, or else "".

        All papers with the same prefix share one sequence. Without a prefix, each form of paper has its own.
        """
        return "" if code or form in WITH_A_CODE else form.value

    @property
    def printed(self) -> str:
        if not self.series:
            return f"{self.code}〔{self.year}〕{self.number}号"
        return f"{self.year}年第{self.number}{'号' if self.series == Form.ANNOUNCEMENT else '期'}"


class Letter(models.Model):
    """An official letter's routing record (发文稿纸): who drafted, checked and signed it, and the issued paper."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="letters")
    plan = models.ForeignKey(
        Plan, models.PROTECT, null=True, blank=True, related_name="letters"
    )  # the same plan as its paper's
    key = models.CharField(max_length=60)  # the paper's key in the catalogue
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
    listed = models.JSONField(null=True, blank=True)  # the keys of `FinalPapers.rows` at the time of issue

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
