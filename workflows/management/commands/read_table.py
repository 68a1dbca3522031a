import json
from argparse import ArgumentParser
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.errors import Refusal
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.forms.table_answers import answer_argument
from evaluation.base.roster.presenters.preview_data import refused
from evaluation.base.roster.presenters.table_import import reading_data
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.sheets import UnreadableFile
from evaluation.cycle.opinion.read_table import read_with_topics
from evaluation.cycle.opinion.sheets.columns import OPINIONS
from evaluation.outcomes.appraisal import schemes
from evaluation.outcomes.appraisal.sheets.columns import EARLIER_RESULTS, ratings_layout
from evaluation.outcomes.figures.returns.reading.files import Batch, unpacked
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.term.columns import REPORTS
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.trial.ledger_file import ledger_layout
from evaluation.work.duty.attendance.grid import grid_layout
from evaluation.work.duty.attendance.sheet import ATTENDANCE
from evaluation.work.suggestion.intake.columns import SUGGESTIONS
from evaluation.work.suggestion.replies import replies_layout

KINDS = (
    "attendance",
    "ledger",
    "opinions",
    "replies",
    "earlier-results",
    "ratings",
    "suggestions",
    "attendance-grid",
    "reported",
)
_RETURNS = "returns"  # not in KINDS, because a return has tables of several layouts


def layout_of(kind: str, rules: str | None = None) -> Layout:
    """Return the column layout for this kind of table. No congress is known, so ratings accept all schemes' sources."""
    sources = {source.key: source for scheme in schemes.presets().values() for source in scheme.handed_in}
    layouts = (
        ATTENDANCE,
        ledger_layout(presets()[rules] if rules else None),
        OPINIONS,
        replies_layout(None),
        EARLIER_RESULTS,
        ratings_layout(sources.values()),
        SUGGESTIONS,
        grid_layout(timezone.localdate().year),
        REPORTS,
    )
    return next(layout for layout in layouts if layout.kind == kind)


class Command(BaseCommand):
    help = "Show how a table is read. Needs no database and saves nothing. Exit status 1 when there is an error."
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("kind", choices=(*KINDS, _RETURNS))
        parser.add_argument("file", type=Path)
        parser.add_argument("--json", action="store_true", help="print each row and each finding as JSON")
        parser.add_argument("--rules", choices=presets(), help="check a ledger's items against this table of points")
        parser.add_argument(
            "--answer",
            action="append",
            default=[],
            type=answer_argument,
            metavar="QUESTION=ANSWER",
            help="what the table leaves open: column:WORD=KEY, value:KEY:TEXT=WORD, cell:ROW:KEY=TEXT, sheet:0=no",
        )

    def handle(self, *_args: Any, **options: Any) -> None:
        try:
            data = _read(options["kind"], options["file"], dict(options["answer"]), options["rules"])
        except OSError:
            reason = _("The file cannot be opened: %(file)s") % {"file": options["file"]}
            data = {"rows": [], "findings": refused(reason)["findings"]}
        except UnreadableFile as unreadable:
            data = {"rows": [], "findings": refused(*UnreadableTable.of(unreadable).sentences())["findings"]}
        except Refusal as refusal:
            data = {"rows": [], "findings": refused(*refusal.sentences())["findings"]}
        if options["json"]:
            self.stdout.write(json.dumps(data, ensure_ascii=False, indent=2))
        else:
            for row in data["rows"]:
                self.stdout.write("\t".join(map(_cell, row.values())))
            for finding in data["findings"]:
                self.stdout.write(finding_in_words(finding))
        if errors := [finding for finding in data["findings"] if finding["severity"] == "error"]:
            raise CommandError("\n".join(map(finding_in_words, errors[:20])))


def _read(kind: str, file: Path, answers: dict[str, str], rules: str | None) -> dict[str, Any]:
    table = file.read_bytes()
    if kind == _RETURNS:
        files = [replace(member, answers=answers) for member in unpacked([(file.name, table)])]
        return Batch(files, Offices(), None).as_data()
    layout = layout_of(kind, rules)
    return reading_data(
        read_with_topics(table, answers) if layout is OPINIONS else read_records(table, layout, answers)
    )


def finding_in_words(finding: dict[str, Any]) -> str:
    kind = _("Error") if finding["severity"] == "error" else _("Warning")
    return _("%(kind)s, row %(row)s %(column)s: %(text)s") % {
        **finding,
        "kind": kind,
        "column": finding["column"] or "",
    }


def _cell(value: object) -> str:
    if isinstance(value, dict):
        value = [f"{grade}{count}" for grade, count in value.items()]
    return "、".join(value) if isinstance(value, list) else "" if value is None else str(value)
