"""Data for the page on which the user confirms which deputy each uploaded file belongs to."""

from dataclasses import dataclass

from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.wordcount import count
from evaluation.base.core.models import Job
from evaluation.cycle.report.matching import Candidate, Doubt, Match, match_files
from evaluation.cycle.report.models import DutyReport, ReportBatch, ReportFile
from evaluation.cycle.report.queries import reports
from evaluation.cycle.report.transitions import SAVE

DOUBTS = {
    Doubt.NO_NAME: gettext_lazy("No deputy's name was found in the file."),
    Doubt.SEVERAL: gettext_lazy("The title or file name mentions more than one deputy."),
    Doubt.NAMESAKES: gettext_lazy("Several deputies have this name."),
    Doubt.CONTRADICTION: gettext_lazy("The file name and the text give different authors."),
    Doubt.ONLY_MENTIONED: gettext_lazy("The name appears only in the text, not in the title or signature."),
    Doubt.TWO_FILES: gettext_lazy("There are two files for this deputy."),
}


@dataclass(frozen=True, slots=True)
class FileLine:
    """A parsed file, its likely reports and any doubt about the match."""

    file: ReportFile
    likely: list[DutyReport]
    doubt: Doubt | None
    closed: bool  # the matching report cannot be edited, so no file can replace it

    @property
    def is_sure(self) -> bool:
        return self.doubt is None and not self.closed

    @property
    def words(self) -> int:
        return count(self.file.text).words_low

    @property
    def reason(self) -> str:
        """What the person should know before choosing."""
        if self.closed:
            closed = _("%(name)s's report cannot be edited: %(state)s.") % {
                "name": self.likely[0].assessment.subject.name,
                "state": self.likely[0].get_state_display(),
            }
            return closed if self.doubt is None else f"{DOUBTS[self.doubt]} {closed}".replace("。 ", "。")
        if self.doubt is not None:
            return str(DOUBTS[self.doubt])
        if self.likely[0].text.strip():
            return _("The existing text will be kept as an earlier version.")
        return ""


class BatchPage:
    """A batch as its page shows it: still being read, or a table with the doubtful files first."""

    def __init__(self, batch: ReportBatch) -> None:
        self.batch = batch
        self.job = Job.objects.filter(key=batch.job_key).first()
        mine = SAVE.open_to(batch.by).filter(assessment__plan=batch.plan)
        self.writable = {report.pk: report for report in mine.order_by("assessment__order", "pk")}

    @cached_property
    def files(self) -> list[ReportFile]:
        return list(self.batch.files.defer("data"))

    @property
    def is_read(self) -> bool:
        return all(file.read_at for file in self.files)

    @property
    def refused(self) -> list[ReportFile]:
        return [file for file in self.files if file.refusal or not file.text]

    @cached_property
    def reports(self) -> list[DutyReport]:
        """All of the plan's reports, including submitted ones, since a file may match those too."""
        return list(reports().filter(assessment__plan=self.batch.plan).order_by("assessment__order", "pk"))

    @cached_property
    def lines(self) -> list[FileLine]:
        """Readable files, uncertain matches first."""
        readable = [file for file in self.files if file.text and not file.refusal]
        matches = match_files(
            [(file.name, file.text) for file in readable], [candidate_of(one) for one in self.reports]
        )
        lines = [self._line(file, match) for file, match in zip(readable, matches, strict=True)]
        return sorted(lines, key=lambda line: line.is_sure)

    def _line(self, file: ReportFile, match: Match) -> FileLine:
        likely = [report for pk in match.candidates for report in self.reports if report.pk == pk]
        open_ones = [report for report in likely if report.pk in self.writable]
        return FileLine(file, open_ones or likely, match.doubt, closed=bool(likely) and not open_ones)

    @property
    def asked(self) -> int:
        return sum(line.doubt is not None and not line.closed for line in self.lines)

    @property
    def all_sure(self) -> bool:
        return bool(self.lines) and all(line.is_sure for line in self.lines)


def candidate_of(report: DutyReport) -> Candidate:
    subject, group = report.assessment.subject, report.assessment.group
    return Candidate(report.pk, subject.plain_name, tuple(filter(None, [*subject.marks, group.name if group else ""])))
