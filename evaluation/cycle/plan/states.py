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


class Stage(TextChoices):
    """The stages of a year that have dates of their own (domain: 部署 … 上报)."""

    DEPLOYMENT = "deployment", _("Launch")
    INVESTIGATION = "investigation", _("Investigation")
    DRAFTING = "drafting", _("Report writing")
    REVIEW = "review", _("Report review")
    OPINIONS = "opinions", _("Opinion collection")
    CIRCULATION = "circulation", _("Reports sent to members")
    MEETING = "meeting", _("Report and evaluation meeting")
    FEEDBACK = "feedback", _("Feedback")
    RECTIFICATION = "rectification", _("Rectification")
    RATING_AGAIN = "rating_again", _("Second rating")
    COMMENDATION = "commendation", _("Choice of outstanding deputies")
    ARCHIVE = "archive", _("Archiving")
    REPORTING = "reporting", _("Report to higher level")


AFTER_THE_MEETING = tuple(Stage)[Stage.values.index(Stage.MEETING) + 1 :]
OPTIONAL = (Stage.OPINIONS, Stage.FEEDBACK, Stage.RECTIFICATION)  # the rule `stages` switches them
ON_OFFER = (Stage.REVIEW, Stage.ARCHIVE, Stage.REPORTING)  # every year may have them; see the rule `demanded`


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
