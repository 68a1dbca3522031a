"""The files that were dropped on the sheet, and the report for which each is proposed."""

from collections import Counter, defaultdict
from collections.abc import Sequence

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.models import Job
from evaluation.base.roster.models import Membership
from evaluation.base.table_reader.cells import squeezed
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions import RETENTION
from evaluation.cycle.report.matching import match_files
from evaluation.cycle.report.models import ReportBatch, ReportFile
from evaluation.cycle.report.owners import DOUBTS, candidate_of
from evaluation.cycle.report.sheet.entries import ReportEntry

_SCANS = (".pdf", ".ofd", ".jpg", ".jpeg", ".png", ".heic", ".webp")  # their content is checked when they are saved
_WORD_FILES = (".doc", ".docx", ".wps")


class DroppedFiles:
    """One person's batch, matched once all of it has been read.

    usable    by their keys: those with a text, scans, and Word files in which no text could be read
    proposed  by the key of a report: the file that is surely its own
    perhaps   by the key of a report: the files that may be
    unplaced  the files that are proposed for nobody, each with the reason
    """

    def __init__(self, plan: Plan, by: Membership, entries: Sequence[ReportEntry]) -> None:
        self.batch = ReportBatch.objects.filter(plan=plan, by=by, made_at__gte=timezone.now() - RETENTION).last()
        files = list(self.batch.files.defer("data")) if self.batch else []
        self.is_read = all(file.read_at for file in files)
        self.files = files if self.is_read else []
        self.usable = {file.pk: file for file in self.files if _is_usable(file)}
        self.proposed: dict[int, ReportFile] = {}
        self.perhaps: dict[int, list[ReportFile]] = defaultdict(list)
        self.unplaced = [(file, file.refusal) for file in self.files if file.pk not in self.usable]
        if self.usable:
            self._match({entry.report.pk: entry for entry in entries})

    @property
    def job(self) -> Job | None:
        return Job.objects.filter(key=self.batch.job_key).first() if self.batch else None

    def choices(self) -> list[tuple[int, str]]:
        """Files of one name are numbered, so that each can be chosen."""
        seen, choices = Counter[str](), []
        for key, file in self.usable.items():
            seen[name := squeezed(file.name)] += 1
            choices.append((key, file.name if seen[name] == 1 else f"{file.name} ({seen[name]})"))
        return choices

    def _match(self, entries: dict[int, ReportEntry]) -> None:
        candidates = [candidate_of(entry.report) for entry in entries.values()]
        matches = match_files([(file.name, file.text) for file in self.usable.values()], candidates)
        for file, match in zip(self.usable.values(), matches, strict=True):
            if match.doubt:
                self.unplaced.append((file, str(DOUBTS[match.doubt])))
                for key in match.candidates:
                    self.perhaps[key].append(file)
            elif _takes(entry := entries[match.candidates[0]], file):
                self.proposed[entry.report.pk] = file
            else:
                facts = {"name": entry.report.assessment.subject.name, "state": entry.report.status}
                closed = _("%(name)s's report cannot be edited: %(state)s.") % facts
                self.unplaced.append((file, closed if entry.version else _("You cannot record this report.")))


def _is_usable(file: ReportFile) -> bool:
    return bool(file.text) or file.name.lower().endswith(_SCANS if file.refusal else _SCANS + _WORD_FILES)


def _takes(entry: ReportEntry, file: ReportFile) -> bool:
    """An outstanding report takes any file; a submitted one only the original that it lacks."""
    version = entry.version
    if version is None:
        return entry.may_record
    return entry.may_add_original and (version.on_paper or version.text == file.text)
