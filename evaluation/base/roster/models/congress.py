from django.db import models
from django.utils.translation import gettext_lazy as _

from documents.numerals import chinese_number
from documents.speaking import term_in_words
from evaluation.base.core.lists.name_order import NameOrder
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.roster.states import Level, SigningBody


class Congress(models.Model):
    """A people's congress (人大), which is the boundary for data visibility."""

    code = models.SlugField(_("code"), max_length=30, unique=True)
    name = models.CharField(_("name"), max_length=80)
    level = models.CharField(_("level"), max_length=10, choices=Level)
    parent = models.ForeignKey(
        "self",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="subordinates",
        verbose_name=_("higher-level congress"),
    )
    # These fields name the office on its papers. `roster/office.py` supplies defaults for the blank ones.
    signed_by = models.CharField(_("Signing body"), max_length=10, choices=SigningBody, blank=True)
    seal_name = models.CharField(_("Full name, as on the seal"), max_length=80, blank=True)
    short_name = models.CharField(_("Short name in body text"), max_length=80, blank=True)
    # The office that does the daily work (代表法 art. 12). Its name varies: 联工委, 代工委, 人大街道工委.
    staff_office = models.CharField(_("Responsible office"), max_length=80, blank=True)
    higher_body = models.CharField(_("Body that you report to"), max_length=80, blank=True, default="", db_default="")
    contact = models.CharField(_("Contact person"), max_length=40, blank=True)
    phone = models.CharField(_("Office phone number"), max_length=40, blank=True)
    letter_code = models.CharField(_("Document number prefix"), max_length=20, blank=True)  # 机关代字
    copied_to = models.CharField(_("Default copy recipients"), max_length=200, blank=True)
    fonds_number = models.CharField(_("Fonds number"), max_length=20, blank=True)  # 全宗号
    # The office's departures from the standard layout (GB/T 9704-2012). Read them through `archive.style.house_style`.
    house_style = models.JSONField(default=dict, db_default={}, blank=True)
    name_order = models.CharField(
        _("Order of names"), max_length=10, choices=NameOrder, default=NameOrder.PINYIN, db_default=NameOrder.PINYIN
    )
    # The names of the optional areas that are switched on. Null means all, for offices older than this setting.
    areas = models.JSONField(null=True, blank=True)
    # set when a congress that was created by mistake is withdrawn
    withdrawn_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["code"]

    def __str__(self) -> str:
        return self.name


class Term(models.Model):
    """One term of a congress (届). Its mandates are the office's roster, which may include deputies of other levels."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="terms")
    number = models.PositiveSmallIntegerField(_("number"))
    started_on = models.DateField(_("start date"))
    ended_on = models.DateField(_("end date"), null=True, blank=True)

    class Meta:
        ordering = ["congress", "-number"]
        constraints = [models.UniqueConstraint(fields=["congress", "number"], name="term_once")]

    def __str__(self) -> str:
        return f"{self.congress} {self.number}"

    @property
    def in_words(self) -> str:
        return term_in_words(self.number)


class OtherTerm(models.Model):
    """A term of a higher congress whose deputies are on this office's rosters, such as 江州市第九届.

    It lasts until the next term of its level begins. `seats/own_terms.py` finds the term of a seat.
    """

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="other_terms")
    level = models.CharField(_("level"), max_length=10, choices=Level)
    place = models.CharField(max_length=40, blank=True)  # 江州市
    number = models.PositiveSmallIntegerField(_("number"))
    started_on = models.DateField(_("start date"), null=True, blank=True)
    rosters = models.ManyToManyField(Term, related_name="other_terms")  # the office's own terms that it overlaps

    class Meta:
        ordering = ["level", "number"]
        constraints = [models.UniqueConstraint(fields=["congress", "level", "number"], name="other_term_once")]

    def __str__(self) -> str:
        return f"{self.place}第{chinese_number(self.number)}届"


class DeputyGroup(models.Model):
    """A group of deputies (代表小组). Where voters evaluate, each group goes through the evaluation separately."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="groups")
    name = models.CharField(_("name"), max_length=60)
    order = models.PositiveSmallIntegerField(_("order"), default=0)

    class Meta:
        ordering = ["order", "pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "name"], name="group_once")]

    def __str__(self) -> str:
        return self.name


class Department(models.Model):
    """A department or other body that answers deputies' suggestions (承办单位). Its staff have memberships."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="departments")
    name = models.CharField(_("name"), max_length=60)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "name"], name="department_once")]

    def __str__(self) -> str:
        return self.name


class Constituency(models.Model):
    """The constituency (选区) of a directly elected deputy."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="constituencies")
    name = models.CharField(_("name"), max_length=60)

    class Meta:
        ordering = [Natural("name"), "pk"]
        constraints = [models.UniqueConstraint(fields=["congress", "name"], name="constituency_once")]

    def __str__(self) -> str:
        return self.name
