from django.db import models
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.core.free_text.personal_details import masked
from evaluation.base.roster.models import Congress, Deputy, Membership
from evaluation.outcomes.public.states import ArticleKind
from evaluation.work.suggestion.models import Suggestion


class Site(models.Model):
    """A congress's public site settings. With no row, nothing is public."""

    congress = models.OneToOneField(Congress, models.PROTECT, related_name="public_site")
    parts = models.JSONField(default=dict)  # `states.Part` → the date it was made public

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.congress)

    def shows(self, part: str) -> bool:
        return part in self.parts


class Profile(models.Model):
    """Optional details that a deputy has consented to publish."""

    deputy = models.OneToOneField(Deputy, models.CASCADE, related_name="profile")
    photo = models.FileField(_("Photo"), upload_to="public/%Y", blank=True)
    words = models.CharField(_("About me"), max_length=300, blank=True)
    shows_post = models.BooleanField(_("Show my employer and job title"), default=False)
    # The deputy gives this number for publication. The number on the roster is never shown.
    phone = models.CharField(_("Phone number for voters"), max_length=30, blank=True, default="", db_default="")
    agreed_on = models.DateField()
    agreed_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")  # the deputy, or the office for them

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.deputy)


class Article(models.Model):
    """News, a notice or a report, with the metadata that government websites require."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="articles")
    kind = models.CharField(_("Kind"), max_length=8, choices=ArticleKind, default=ArticleKind.NEWS)
    title = models.CharField(_("Title"), max_length=120)
    column = models.CharField(max_length=20, blank=True, default="", db_default="")  # 栏目, named by the office
    index_number = models.CharField(_("Index number"), max_length=40, blank=True)  # 索引号
    issuer = models.CharField(_("Issued by"), max_length=80, blank=True)  # 发文单位
    document_number = models.CharField(_("Document number"), max_length=40, blank=True)  # 发文字号
    dated_on = models.DateField(_("Document date"), null=True, blank=True)  # 成文日期
    in_force = models.BooleanField(default=True)  # 效力状态
    fulfils = models.CharField(max_length=20, blank=True)  # key of an annual requirement in `obligations`
    published_at = models.DateTimeField(null=True, blank=True)  # null for drafts, which only the office sees
    text = models.TextField(_("Text"))

    class Meta:
        ordering = ["-published_at", "-pk"]
        indexes = [models.Index(fields=["congress", "published_at"], name="article_published")]

    def __str__(self) -> str:
        return self.title


class Picture(models.Model):
    """A photo in an article. The article's text places it by its number; see `articles.py`."""

    article = models.ForeignKey(Article, models.CASCADE, related_name="pictures", db_index=False)
    number = models.PositiveSmallIntegerField()
    image = models.FileField(upload_to="news/%Y")

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["article", "number"], name="picture_once")]

    def __str__(self) -> str:
        return f"[图{self.number}]"


class Approval(models.Model):
    """The office's latest decision on whether a suggestion appears in public. With no row, it does not."""

    suggestion = models.OneToOneField(Suggestion, models.CASCADE, primary_key=True, related_name="approval")
    is_public = models.BooleanField()
    version = models.PositiveIntegerField()  # the suggestion's `lock_version`; a changed text needs a new decision
    seen_turn = models.PositiveSmallIntegerField()  # replies up to this turn were in the preview
    turn = models.PositiveSmallIntegerField(default=0)  # replies up to this turn are public
    last_promise = models.PositiveBigIntegerField(default=0)  # promises up to this ID are public
    title = models.CharField(max_length=300, blank=True)  # the title that the public sees, searches and sorts by
    hidden = models.TextField(blank=True)  # the passages that are masked in public, one on each line
    # Null for suggestions that were already public before approval was required.
    by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)
    decided_at = models.DateTimeField(auto_now=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    def shown(self, text: str) -> str:
        """Return the text with the hidden passages masked, as the public sees it."""
        return masked(text, self.hidden.splitlines())
