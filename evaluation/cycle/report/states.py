"""A report's states; `transitions.py` says how one leads to another."""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _

DRAFT_TODO, REVISE_TODO = "report.draft", "report.revise"  # the kinds of the to-dos of whoever writes a report


class MarkKind(TextChoices):
    """Why a passage of a report is marked."""

    COMMENT = "comment", _("Comment on a passage")
    EXAMPLE = "example", _("Example of their work")
    SHORTCOMING = "shortcoming", _("Shortcoming")


class ReportState(TextChoices):
    DRAFTING = "drafting", _("Being written")
    SUBMITTED = "submitted", _("Submitted for review")
    RETURNED = "returned", _("Returned for revision")
    ACCEPTED = "accepted", _("Accepted")
