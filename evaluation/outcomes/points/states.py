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


class Source(TextChoices):
    """What counts of an item that a ledger has."""

    NOT_ASKED = "not_asked", _("Not asked, as there were no records")
    LEDGER = "ledger", _("Only the ledger")
    RECORDS = "records", _("Only the records")
    BOTH = "both", _("Both added")
    AS_BEFORE = "as_before", _("Both, as they were counted before the upgrade")


ANSWERS = (Source.LEDGER, Source.RECORDS, Source.BOTH)


class SetAside(TextChoices):
    """Why something verified does not count."""

    LEDGER_COUNTS = "ledger", _("Not counted: the office's ledger counts for this item")
    RECORDS_COUNT = "records", _("Not counted: the records count for this item, in place of the ledger")
    WAITS = "waits", _("Not counted yet: the office has to say whether its ledger has this already")
    REPEATS = "repeats", _("Not counted: it repeats another record")
