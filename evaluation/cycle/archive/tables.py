"""Lists of the archive."""

from typing import TYPE_CHECKING

from django.utils.translation import gettext, ngettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, NumberColumn, Table, TemplateColumn
from evaluation.cycle.plan.presenters.subject_column import SubjectColumn
from evaluation.cycle.plan.subjects import subject_columns, subject_search

if TYPE_CHECKING:
    from datetime import date

    from evaluation.cycle.archive.models import Letter, LetterNumber

CHINESE = {"a": {"lang": "zh-Hans"}}  # papers have Chinese names in either language


class ArchivesTable(Table):
    """A line for every sealed bundle, corrections too, and for a year that has none."""

    list_key = "archive.archives"
    title = _("Archive")
    year = Column(_("Year"), linkify=("archive", [A("code")]))
    plan = Column(_("Plan"), accessor="title")
    sealed_at = Column(_("Sealed on"), accessor="bundles__sealed_at")
    sealed_by = Column(_("By"), accessor="bundles__sealed_by__user__name")
    sha256 = Column("SHA-256", accessor="bundles__sha256", visible=False)
    size = NumberColumn(_("Bytes"), accessor="bundles__size", visible=False)
    corrects = Column(_("Corrects"), accessor="bundles__corrects__sha256", visible=False)
    reason = Column(_("Reason"), accessor="bundles__reason")


class TemplatesTable(Table):
    """The papers that are made from a file of the office's own."""

    list_key = "archive.templates"
    title = _("Document templates")
    paper = Column(_("Document"), linkify=("template", [A("kind")]), attrs=CHINESE)
    file_name = Column(_("File"), accessor="own__file_name")
    uploaded_at = Column(_("In use since"), accessor="own__uploaded_at")
    uploaded_by = Column(_("By"), accessor="own__uploaded_by__user__name")


class LetterNumbersTable(Table):
    """The register of document numbers: every one that is taken, and for what."""

    list_key = "archive.letter_numbers"
    looks = "cards brief"
    title = _("Letter register")
    number = Column(_("Document number"), accessor="pk", order_by=("code", "year", "number"), attrs=CHINESE)
    letter = Column(_("Letter"), accessor="pk", attrs=CHINESE)
    signed = Column(_("Signed by"), accessor="pk")
    signed_on = Column(_("Signed on"), accessor="pk")
    remark = Column(_("Remark"), accessor="used_for")

    def render_number(self, record: LetterNumber) -> str:
        return str(record)

    def render_letter(self, record: LetterNumber) -> str:
        letter = letter_with(record)
        return letter.paper.file_name.removesuffix(".docx") if letter and letter.paper else ""

    def render_signed(self, record: LetterNumber) -> str:
        letter = letter_with(record)
        return letter.signed_by if letter else ""

    def render_signed_on(self, record: LetterNumber) -> date | None:
        letter = letter_with(record)
        return letter.signed_on if letter else None

    def render_remark(self, record: LetterNumber) -> str:
        letter = letter_with(record)
        if letter and letter.withdrawn_because:
            return gettext("Withdrawn: %(reason)s") % {"reason": letter.withdrawn_because}
        return record.used_for

    value_number, value_letter, value_signed = render_number, render_letter, render_signed
    value_signed_on, value_remark = render_signed_on, render_remark


def letter_with(number: LetterNumber) -> Letter | None:
    """The letter that has this number; None for one that was given elsewhere."""
    return getattr(number, "letter", None)


class DeputiesTable(Table):
    """Links to the papers of each deputy."""

    list_key = "archive.deputies"
    looks = "cards brief"
    search = subject_search()
    reads = "code", "plan", "group__name", *subject_columns()
    name = SubjectColumn(
        _("Deputy"),
        linkify=lambda record: f"?about={record.code}",
    )
    group = Column(_("Group"), accessor="group__name", order_by="group__order")


class RetentionTable(Table):
    """How long each class of material is kept, on what basis, and what became of it."""

    list_key = "archive.retention"
    looks = "cards brief named"
    title = _("Retention")
    material = Column(_("Material"), accessor="retention__title", linkify=("archive", [A("plan__code")]), attrs=CHINESE)
    year = NumberColumn(_("Year"), accessor="plan__year")
    years = Column(_("Retention period"), accessor="retention__years")
    basis = Column(_("Basis"))
    files = NumberColumn(_("Files stored here"))
    first = Column(_("Can be destroyed from"), visible=False)
    destroyed_at = Column(_("Destroyed on"), accessor="destroyed__at", visible=False)
    by = Column(_("By"), accessor="destroyed__by__user__name", visible=False)
    witness = Column(_("Witness"), accessor="destroyed__witnessed_by__user__name", visible=False)
    reason = Column(_("Reason"), accessor="destroyed__reason", visible=False)
    destruction = TemplateColumn(_("Destruction"), "archive/destruction.html")

    def render_years(self, value: int) -> str:
        return (
            ngettext("%(years)s year", "%(years)s years", value) % {"years": value} if value else gettext("permanent")
        )

    def value_years(self, value: int) -> int | str:
        return value or gettext("permanent")
