"""Whom an uploaded file may belong to, and the words for each doubt about it."""

from django.utils.translation import gettext_lazy

from evaluation.cycle.report.matching import Candidate, Doubt
from evaluation.cycle.report.models import DutyReport

DOUBTS = {
    Doubt.NO_NAME: gettext_lazy("No deputy's name from this sheet was found in the file."),
    Doubt.SEVERAL: gettext_lazy("The title or file name mentions more than one deputy."),
    Doubt.NAMESAKES: gettext_lazy("Several deputies have this name."),
    Doubt.CONTRADICTION: gettext_lazy("The file name and the text give different authors."),
    Doubt.ONLY_MENTIONED: gettext_lazy("The name appears only in the text, not in the title or signature."),
    Doubt.TWO_FILES: gettext_lazy("There are two files for this deputy."),
}


def candidate_of(report: DutyReport) -> Candidate:
    subject, group = report.assessment.subject, report.assessment.group
    return Candidate(report.pk, subject.plain_name, tuple(filter(None, [*subject.marks, group.name if group else ""])))
