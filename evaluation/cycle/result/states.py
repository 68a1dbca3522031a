from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class ResultState(TextChoices):
    """How far a result has come to its deputy (当场宣布 or 会后反馈, acknowledged, disputed, answered)."""

    GRADED = "graded", _("Counted and graded")
    ANNOUNCED = "announced", pgettext_lazy("result", "Announced")
    FED_BACK = "fed_back", _("Result told")
    ACKNOWLEDGED = "acknowledged", _("Acknowledged by the deputy")
    DISPUTED = "disputed", _("Objection raised")
    ANSWERED = "answered", _("Objection answered")
