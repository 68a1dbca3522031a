from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class TableState(TextChoices):
    DRAFT = "draft", _("Draft")
    ADOPTED = "adopted", _("In force")
    DISCARDED = "discarded", _("Discarded")


class QuarterState(TextChoices):
    SHOWN = "shown", _("Deputies checking their points")
    PUBLISHED = "published", pgettext_lazy("points", "Published")
