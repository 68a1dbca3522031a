"""Where the office does the steps of a year for all deputies at once."""

from django.utils.translation import gettext_lazy as _

from evaluation.rectification import todos as rectification
from evaluation.report import todos as report
from evaluation.result import todos as result
from workflows.nodes import DeskPage

REPORTS = DeskPage(_("Record and review the reports"), "report_sheet", (report.DRAFT, report.REVISE, report.REVIEW))
OPINIONS = DeskPage(_("Record the opinions"), "opinion_sheet")
PACK = DeskPage(_("Prepare for the meeting"), "hold_meeting", parameter="plan")
COUNT = DeskPage(_("Record tally"), "record_held_meeting", parameter="plan")
COMMENTS = DeskPage(_("Read the comments on ballots"), "opinion_sheet", (result.READ_REMARKS,))
TELLING = DeskPage(
    _("Record the feedback"),
    "telling_sheet",
    (result.GIVE_RESULT, result.HAND_OVER, result.HAND_OVER_FURTHER, result.ACKNOWLEDGE),
)
MEASURES = DeskPage(
    _("Record problems and measures"),
    "measures_sheet",
    (rectification.PLAN, rectification.DECIDE, rectification.APPROVE),
)
# the archive holds the report upward, and neither waits until the measures are carried out
UPWARD = DeskPage(_("Report to higher level"), "report_upward")
SEALING = DeskPage(_("Seal year"), "seal_bundle", delay=1)
PROGRESS = DeskPage(
    _("Record progress of measures"),
    "progress_sheet",
    (rectification.CARRY_OUT, rectification.SIGN_OFF),
    delay=2,
)
DISPUTES = DeskPage(rectification.RULE.title, "progress_sheet", (rectification.RULE,))
