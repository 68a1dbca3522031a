from django.db import models
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.core.free_text.search import SearchText
from evaluation.base.roster.models import Congress, Mandate
from evaluation.work.library.states import Shelf


class Text(models.Model):
    """A law, regulation, training text or template uploaded by an office."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="texts")
    shelf = models.CharField(_("Category"), max_length=10, choices=Shelf)
    title = models.CharField(_("Title"), max_length=150)
    history = models.TextField(_("History"), blank=True)  # when and by whom it was passed and amended
    dated_on = models.DateField(_("Version date"), null=True, blank=True)
    is_shared = models.BooleanField(_("Share with lower-level congresses"), default=False)
    read_by = models.DateField(_("Reading deadline for all deputies"), null=True, blank=True)
    file = models.FileField(upload_to="library/%Y", blank=True)  # a template to fill in
    file_name = models.CharField(max_length=120, blank=True)
    is_current = models.BooleanField(default=True)  # an earlier version stays readable
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["shelf", "title", "-dated_on", "pk"]

    def __str__(self) -> str:
        return self.title


class TextWords(SearchText):
    """The search index entry for a text's title and articles."""

    text = models.OneToOneField(Text, models.CASCADE, primary_key=True, related_name="search_text")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.text)


class Article(models.Model):
    """An article of a law (第十五条), or a passage of a text that has no articles."""

    text = models.ForeignKey(Text, models.CASCADE, related_name="articles")
    order = models.PositiveSmallIntegerField()
    number = models.CharField(max_length=20, blank=True)
    chapter = models.CharField(max_length=80, blank=True)
    words = models.TextField()

    class Meta:
        ordering = ["order"]
        constraints = [models.UniqueConstraint(fields=["text", "order"], name="article_order_once")]

    def __str__(self) -> str:
        return self.number or self.words[:20]


class Reading(models.Model):
    """A record that a deputy has read a text."""

    text = models.ForeignKey(Text, models.CASCADE, related_name="readings")
    mandate = models.ForeignKey(Mandate, models.PROTECT, related_name="readings")
    read_on = models.DateField()

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["text", "mandate"], name="reading_once")]

    def __str__(self) -> str:
        return f"{self.text_id} {self.mandate_id}"
