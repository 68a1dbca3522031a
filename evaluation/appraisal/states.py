from django.db.models import TextChoices
from django.utils.translation import pgettext_lazy


class AppraisalState(TextChoices):
    OPEN = "open", pgettext_lazy("appraisal", "In progress")
    FINAL = "final", pgettext_lazy("appraisal", "Finalised")
