"""Declares the stages that several flows have. A flow states what differs for it with `dataclasses.replace`."""

from django.utils.translation import gettext_lazy as _

from evaluation.cycle.plan.stages import DefinedStage, MenuLine
from evaluation.cycle.plan.states import Stage

_REPORTS = MenuLine(_("Duty reports"), "report_sheet")
_CLOSING = MenuLine(_("Report and archive"), "archive")

DEPLOYMENT = DefinedStage(Stage.DEPLOYMENT.value, Stage.DEPLOYMENT.label, MenuLine(_("Plan"), "plan"))
DRAFTING = DefinedStage(Stage.DRAFTING.value, Stage.DRAFTING.label, _REPORTS)
REVIEW = DefinedStage(Stage.REVIEW.value, Stage.REVIEW.label, _REPORTS)
OPINIONS = DefinedStage(Stage.OPINIONS.value, Stage.OPINIONS.label, MenuLine(Stage.OPINIONS.label, "opinion_sheet"))
MEETING = DefinedStage(
    Stage.MEETING.value, Stage.MEETING.label, MenuLine(_("Evaluation meetings"), "meetings", takes_code=False)
)
FEEDBACK = DefinedStage(Stage.FEEDBACK.value, Stage.FEEDBACK.label, MenuLine(Stage.FEEDBACK.label, "telling_sheet"))
RECTIFICATION = DefinedStage(
    Stage.RECTIFICATION.value, Stage.RECTIFICATION.label, MenuLine(_("Rectification"), "measures_sheet")
)
ARCHIVE = DefinedStage(Stage.ARCHIVE.value, Stage.ARCHIVE.label, _CLOSING)
REPORTING = DefinedStage(Stage.REPORTING.value, Stage.REPORTING.label, _CLOSING)
