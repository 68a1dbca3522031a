"""Choice enums for plans."""

from enum import StrEnum

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class PlanState(TextChoices):
    DRAFT = "draft", _("Being drafted")
    RUNNING = "running", pgettext_lazy("a plan", "Under way")
    SENT_DOWN = "sent_down", _("Under way in the towns")  # they choose the deputies: it has no list and no process
    SEALED = "sealed", pgettext_lazy("a plan", "Sealed, to be reported to higher level")  # changes no more
    FINISHED = "finished", _("Archived and reported")
    CANCELLED = "cancelled", pgettext_lazy("a plan", "Cancelled")


IN_FORCE = (PlanState.RUNNING, PlanState.SEALED, PlanState.FINISHED)  # published, and not cancelled
SEALED = (PlanState.SEALED, PlanState.FINISHED)


class Process(StrEnum):
    """The process definitions that this layer names. A preset may name any other that `workflows/flows` has."""

    CYCLE = "cycle"
    MEETING = "meeting"
    REVIEW = "review"


NO_YEAR = (Process.MEETING, Process.REVIEW)  # several of these run beside the year of the deputies


class Stage(StrEnum):
    """The keys of the stages whose work the product does, for the modules that do it.

    A stage is declared in its flow (see `stages.py`). One that is done outside the product needs no entry here.
    """

    ARCHIVE = "archive"
    CIRCULATION = "circulation"
    COMMENDATION = "commendation"
    DEPLOYMENT = "deployment"
    DRAFTING = "drafting"
    FEEDBACK = "feedback"
    INVESTIGATION = "investigation"
    MEETING = "meeting"
    OPINIONS = "opinions"
    RATING_AGAIN = "rating_again"
    RECTIFICATION = "rectification"
    REPORTING = "reporting"
    REVIEW = "review"


class Concerns(TextChoices):
    """Whom a stage concerns."""

    OFFICE = "office", _("The office, once")
    GROUPS = "groups", _("Each group")
    DEPUTIES = "deputies", _("Each reporting deputy")
    POOR = "poor", _("Those with a poor result")


class SubjectKind(TextChoices):
    """What an assessment is about; `subjects.py` has a class for each."""

    DEPUTY = "deputy"
    NAME = "name"
    DEPARTMENT = "department"
    OFFICIAL = "official"
    MATTER = "matter"


# what a plan or a single meeting can be about; bare names stand among deputies
SUBJECTS = {
    SubjectKind.DEPUTY.value: pgettext_lazy("subjects", "Deputies"),
    SubjectKind.DEPARTMENT.value: pgettext_lazy("subjects", "Departments or other units"),
    SubjectKind.OFFICIAL.value: pgettext_lazy("subjects", "Appointed officials or judges"),
    SubjectKind.MATTER.value: pgettext_lazy("subjects", "Reports or projects"),
}


class Participation(TextChoices):
    """Whether a deputy still takes part in this year's round."""

    ACTIVE = "active", _("Taking part")
    DEFERRED = "deferred", _("Deferred to a later year")
    REPLACED = "replaced", pgettext_lazy("a deputy", "Replaced")
    WITHDRAWN = "withdrawn", _("Mandate ended")
    ELSEWHERE = "elsewhere", _("Reported at another meeting")


MAY_RETURN = (Participation.DEFERRED, Participation.WITHDRAWN, Participation.REPLACED)


class Delivery(TextChoices):
    """How a deputy reports: 口头述职 at the meeting, or 书面述职."""

    ORAL = "oral", _("Oral report")
    WRITTEN = "written", _("Written report only")


class Source(TextChoices):
    """Where a parameter comes from; a default is never shown as the scheme's own rule."""

    SCHEME = "scheme", _("Set by the scheme")
    DEFAULT = "default", _("Default (not set by the scheme)")
    LOCAL = "local", _("Set by this office")
