from django.db import models
from django.utils.translation import gettext_lazy as _

from evaluation.core.codes import CodeField
from evaluation.public.states import Kind
from evaluation.roster.models import Congress, Deputy, Membership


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
    kind = models.CharField(_("Kind"), max_length=8, choices=Kind, default=Kind.NEWS)
    title = models.CharField(_("Title"), max_length=120)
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
