from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Shelf(TextChoices):
    LAW = "law", _("Laws")
    RULE = "rule", _("Our rules")
    TRAINING = "training", _("Training")
    TEMPLATE = "template", _("Templates")
