"""Declares the pages on which the office does a step for all deputies at once, and when each page is linked."""

from operator import itemgetter

from django.utils.translation import gettext_lazy as _

from documents.facts import KINDS
from evaluation.cycle.rectification import todos as rectification
from evaluation.cycle.report import todos as report
from evaluation.cycle.result import todos as result
from workflows.nodes import AFTER_SEALING, DeskPage


def paper(kind: str, figure: str, key: str = "") -> DeskPage:
    """Return a link to a paper, which is shown once the year's count `figure` is not 0.

    With `key` it leads to that one paper; without, to the list of all papers of this kind.
    """
    return DeskPage(KINDS[kind].name, "paper" if key else "papers_of_kind", opens=itemgetter(figure), key=key or kind)


PLAN = DeskPage(_("Rules, dates and deputies"), "plan", opens=itemgetter("always"))
BLANK_REPORTS = DeskPage(
    _("Blank report forms"), "blank_reports", opens=lambda year: year["runs"] and year["accepted"] < year["deputies"]
)
REPORTS = DeskPage(_("Record and review the reports"), "report_sheet", (report.DRAFT, report.REVISE, report.REVIEW))
OPINIONS = DeskPage(_("Record the opinions"), "opinion_sheet")
PACK = DeskPage(_("Prepare for the meeting"), "hold_meeting", parameter="plan", opens=itemgetter("to_count"))
COUNT = DeskPage(_("Record tally"), "record_held_meeting", parameter="plan", opens=itemgetter("to_count"))
COMMENTS = DeskPage(_("Read the comments on ballots"), "opinion_sheet", (result.READ_REMARKS,))
TELLING = DeskPage(
    _("Record the feedback"),
    "telling_sheet",
    (result.GIVE_RESULT, result.HAND_OVER, result.HAND_OVER_FURTHER, result.ACKNOWLEDGE),
    opens=lambda year: year["runs"] and year["graded"],
)
PUBLICATION = DeskPage(
    _("Publish the results"), "publish_results", opens=lambda year: year["in_force"] and year["graded"]
)
MEASURES = DeskPage(
    _("Record problems and measures"),
    "measures_sheet",
    (rectification.PLAN, rectification.DECIDE, rectification.APPROVE),
    opens=lambda year: year["in_force"] and (year["graded"] or year["listed"]),
)
COMMEND = DeskPage(
    _("Choose outstanding deputies"), "commend_in_plan", opens=lambda year: year["in_force"] and year["graded"]
)
# The report to the higher level comes before sealing, because the archive contains it. Neither waits for the measures.
UPWARD = DeskPage(_("Report to higher level"), "report_upward", opens=itemgetter("to_report"))
SEALING = DeskPage(_("Seal year"), "seal_bundle", delay=1, opens=itemgetter("to_seal"))
ARCHIVE = DeskPage(_("Archive"), "archive", opens=lambda year: not year["to_seal"])
PROGRESS = DeskPage(
    _("Record progress of measures"),
    "progress_sheet",
    (rectification.CARRY_OUT,),
    delay=AFTER_SEALING,
    opens=lambda year: year["in_force"] and year["planned"],
)
SIGNING_OFF = DeskPage(
    rectification.SIGN_OFF.title,
    "progress_sheet",
    (rectification.SIGN_OFF,),
    delay=AFTER_SEALING,
    opens=lambda _year: False,
)
DISPUTES = DeskPage(rectification.RULE.title, "progress_sheet", (rectification.RULE,), opens=lambda _year: False)
