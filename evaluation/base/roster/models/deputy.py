from typing import Any

from django.db import models
from django.db.models.fields.json import KT
from django.db.models.functions import Coalesce
from django.utils.formats import date_format
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

from documents.names import marked
from evaluation.base.roster.models.congress import Congress, Constituency, DeputyGroup, Term
from evaluation.base.roster.states import LEFT_THAT_YEAR, GroupRole, Level, Sex
from evaluation.base.roster.stroke_field import StrokesField
from evaluation.base.table_reader.rows import DETAIL_NAMES

EDITABLE = ("name", *DETAIL_NAMES, "email")  # the fields that a form can edit; imports never set the email address
# These details are counted in the statistics on composition, and may differ from term to term. Sex and month of birth
# are not among them, because a change to those corrects a mistake.
TERM_DETAILS = ("party", "ethnicity", "education", "category", "township")


def detail_in_term(name: str) -> Coalesce:
    """Return a query expression on mandates that equals `Mandate.details[name]`."""
    return Coalesce(KT(f"last_details__{name}"), f"deputy__{name}", output_field=models.CharField())


def mark_in_term(path: str = "") -> Coalesce:
    """Return a query expression that equals `Mandate.mark`. `path` is the lookup prefix, such as "mandate__"."""
    return Coalesce(f"{path}last_mark", f"{path}deputy__mark")


class Deputy(models.Model):
    """A person on a congress's roster of deputies. Their elected seats are stored as mandates."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="deputies")
    name = models.CharField(_("name"), max_length=60)
    sex = models.CharField(_("sex"), max_length=6, choices=Sex, blank=True)
    # Rosters give only a year and a month, such as 1973.01.
    birth_month = models.CharField(
        _("born"), max_length=7, blank=True, help_text=_("year and month, for example 1973-01")
    )
    party = models.CharField(_("political affiliation"), max_length=30, blank=True)
    ethnicity = models.CharField(_("ethnic group"), max_length=30, blank=True, default="", db_default="")
    education = models.CharField(_("education"), max_length=30, blank=True, default="", db_default="")
    employer_title = models.CharField(_("employer and job title"), max_length=120, blank=True)
    category = models.CharField(_("category"), max_length=40, blank=True)
    township = models.CharField(_("township"), max_length=60, blank=True)
    phone = models.CharField(_("phone"), max_length=30, blank=True)
    email = models.EmailField(_("email"), blank=True)
    # A label, such as a village, that tells apart deputies of the same name. It is always shown beside the name.
    mark = models.CharField(max_length=20, blank=True, editable=False)
    pinyin = models.CharField(max_length=120, blank=True, editable=False)
    strokes = StrokesField()
    initials = models.CharField(max_length=30, blank=True, editable=False)
    lock_version = models.PositiveIntegerField(default=0)  # optimistic lock, incremented on every change

    class Meta:
        ordering = ["pk"]
        indexes = [
            models.Index(fields=["congress", "name"], name="deputy_name"),
            models.Index(fields=["congress", "initials"], name="deputy_initials"),
        ]

    def __str__(self) -> str:
        return self.distinct_name

    @property
    def distinct_name(self) -> str:
        """Return the name, with its mark if the roster has a namesake: 张伟 or 张伟（石桥村）."""
        return marked(self.name, self.mark)

    @property
    def names(self) -> set[str]:
        """Return the names by which a list may refer to this deputy: with and without the mark."""
        return {self.name, self.distinct_name}

    @property
    def title_beside_name(self) -> str:
        """Return the employer and job title to show after `distinct_name`, or "" if the mark already shows them."""
        return "" if self.mark and self.employer_title.startswith(self.mark) else self.employer_title

    @property
    def labelled_details(self) -> list[tuple[str, str]]:
        """Return (label, value) pairs for the deputy's page, except the name and employer, which are its heading."""
        columns: list[Any] = [self._meta.get_field(name) for name in EDITABLE if name not in {"name", "employer_title"}]
        values = {column: getattr(self, column.name) for column in columns}
        return [
            (str(capfirst(column.verbose_name)), str(dict(column.flatchoices).get(value, value)))
            for column, value in values.items()
        ]


class Mandate(models.Model):
    """A deputy's seat for one term. The level of the seat decides which procedure applies to the deputy."""

    deputy = models.ForeignKey(Deputy, models.PROTECT, related_name="mandates")
    term = models.ForeignKey(Term, models.PROTECT, related_name="mandates")
    level = models.CharField(_("level"), max_length=10, choices=Level)
    group = models.ForeignKey(
        DeputyGroup, models.PROTECT, null=True, blank=True, related_name="mandates", verbose_name=_("group")
    )
    group_role = models.CharField(_("role in group"), max_length=14, choices=GroupRole, default=GroupRole.MEMBER)
    constituency = models.ForeignKey(
        Constituency,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="mandates",
        verbose_name=_("constituency"),
    )
    re_elected = models.BooleanField(_("re-elected"), null=True, blank=True)
    started_on = models.DateField(_("start date"), null=True, blank=True)
    ended_on = models.DateField(_("end date"), null=True, blank=True)
    end_reason = models.CharField(_("reason for ending"), max_length=200, blank=True)
    # A deputy on leave is deferred when the year's list of reporting deputies is proposed. Leave without a last day
    # lasts until the office takes it back.
    leave_reason = models.CharField(_("reason for leave"), max_length=200, blank=True)
    leave_until = models.DateField(_("on leave until"), null=True, blank=True)
    # The deputy's `employer_title` at the end of the term. It is null during the term, or if it was not recorded.
    last_post = models.CharField(max_length=120, null=True, blank=True, editable=False)  # noqa: DJ001 - blank is a value
    # the deputy's `TERM_DETAILS` at the end of the term
    last_details = models.JSONField(null=True, blank=True, editable=False)
    # The deputy's mark in a term that has ended. Blank: there was no namesake yet. Null: use `Deputy.mark`.
    last_mark = models.CharField(max_length=20, null=True, blank=True, editable=False)  # noqa: DJ001 - blank is a value

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["deputy", "term", "level"], name="mandate_once"),
        ]

    def __str__(self) -> str:
        return f"{self.deputy} ({self.get_level_display()})"

    @property
    def post(self) -> str:
        """Return the deputy's employer and job title in this term, whatever a later roster says."""
        return self.deputy.employer_title if self.last_post is None else self.last_post

    @property
    def details(self) -> dict[str, str]:
        """Return the deputy's `TERM_DETAILS` in this term, whatever a later roster says."""
        return self.last_details or {name: getattr(self.deputy, name) for name in TERM_DETAILS}

    @property
    def mark(self) -> str:
        """Return the label that told the deputy apart from namesakes in this term, whatever a later roster says."""
        return self.last_mark if self.deputy.mark and self.last_mark is not None else self.deputy.mark

    @property
    def distinct_name(self) -> str:
        return marked(self.deputy.name, self.mark)

    @property
    def names(self) -> set[str]:
        """Return the names by which a list may refer to this deputy: plain, or with this term's or today's mark."""
        return {*self.deputy.names, self.distinct_name}

    @property
    def title_beside_name(self) -> str:
        """Return this term's post to show after `distinct_name`, or "" if the mark already shows it."""
        return "" if self.mark and self.post.startswith(self.mark) else self.post

    @property
    def has_last_day(self) -> bool:
        return self.ended_on is not None and self.end_reason != LEFT_THAT_YEAR

    @property
    def end_in_words(self) -> str:
        """Return the mandate's last day as text, or only the year if the day is unknown."""
        if self.ended_on is None:
            return ""
        return (
            date_format(self.ended_on) if self.has_last_day else _("the year %(year)s") % {"year": self.ended_on.year}
        )


class PriorReport(models.Model):
    """A duty report that a deputy made before the office used this product (已述职年度).

    An imported roster gives only the year. The office's list of earlier reports may fill in the other fields.
    """

    mandate = models.ForeignKey(Mandate, models.CASCADE, related_name="prior_reports")
    year = models.PositiveSmallIntegerField(_("year"))
    is_listed = models.BooleanField(default=False, db_default=False)  # it came from the list of earlier reports
    day = models.DateField(null=True, blank=True)
    voters = models.PositiveIntegerField(null=True, blank=True)
    votes = models.JSONField(default=list, db_default=[])  # pairs of grade and count
    grade = models.CharField(max_length=20, blank=True, default="", db_default="")
    problem = models.TextField(blank=True, default="", db_default="")
    # the imported list says that the problem was rectified
    is_rectified = models.BooleanField(default=False, db_default=False)
    is_settled = models.BooleanField(default=False, db_default=False)  # the office closed the problem after the import
    # the office closed the problem without it being solved
    is_dropped = models.BooleanField(default=False, db_default=False)

    class Meta:
        ordering = ["year", "day"]

    def __str__(self) -> str:
        return str(self.year)

    @property
    def has_open_problem(self) -> bool:
        return bool(self.problem) and not (self.is_rectified or self.is_settled)

    @property
    def has_dropped_problem(self) -> bool:
        return self.is_settled and self.is_dropped
