import json
from argparse import ArgumentParser, ArgumentTypeError
from dataclasses import asdict
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from evaluation.plan.known_rules import KNOWN
from evaluation.result.totals_file import read_totals
from evaluation.result.totals_grading import GradedRow, grade_list
from evaluation.roster.errors import UnreadableTable
from evaluation.roster.parsing.findings import Findings, Severity
from evaluation.roster.parsing.rows import SHEET, in_order
from evaluation.roster.parsing.sheets import Sheet, UnreadableFile, open_file
from evaluation.roster.wording import reason_on_sheet
from workflows.management.commands.read_table import finding_in_words


def positive(text: str) -> int:
    if not text.isdecimal() or not int(text):
        message = "must be a whole number above 0"
        raise ArgumentTypeError(message)
    return int(text)


class Command(BaseCommand):
    help = "Grade a table of totals. Needs no database and saves nothing. Exit status 1 when there is an error."
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path)
        parser.add_argument("--rule", choices=KNOWN, help="how a grade follows; without it, none is given")
        parser.add_argument("--members", type=positive, metavar="N", help="how many may vote, present or not")
        parser.add_argument("--json", action="store_true", help="print the rows as JSON")

    def handle(self, *_args: Any, **options: Any) -> None:
        findings = Findings()
        rows = _graded(_sheets(options["file"]), options, findings)
        for warning in _in_words(findings, Severity.WARNING):
            self.stderr.write(warning)
        if errors := _in_words(findings, Severity.ERROR):
            raise CommandError("\n".join(errors))
        if options["json"]:
            self.stdout.write(json.dumps(list(map(asdict, rows)), ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(map(_as_line, rows)))


def _graded(sheets: list[Sheet], options: dict[str, Any], findings: Findings) -> list[GradedRow]:
    rule, members = KNOWN.get(options["rule"]), options["members"] or 0
    if rule and rule.base == "members" and not members:
        raise CommandError(_("This rule counts all members, present or not. Say how many there are with --members."))
    return [row for listed in read_totals(sheets, findings) for row in grade_list(listed, rule, members, findings)]


def _sheets(file: Path) -> list[Sheet]:
    try:
        return open_file(file.read_bytes())
    except OSError as error:
        raise CommandError(_("The file cannot be opened: %(file)s") % {"file": file}) from error
    except UnreadableFile as unreadable:
        raise CommandError(str(UnreadableTable.of(unreadable))) from unreadable


def _in_words(findings: Findings, severity: Severity) -> list[str]:
    return [
        finding_in_words(
            {
                "severity": severity.value,
                "row": finding.row % SHEET or 1,
                "column": finding.column,
                "text": reason_on_sheet(finding, findings),
            }
        )
        for finding in sorted(findings.all, key=lambda finding: in_order(finding.row))
        if finding.severity is severity
    ]


def _as_line(row: GradedRow) -> str:
    """In Chinese, like the sheet."""
    counts = {**row.counts, "弃权": row.abstained, "无效": row.invalid}
    cells = [row.name, *(f"{word} {count}" for word, count in counts.items())]
    return "\t".join([*cells, f"等次 {row.grade}"] if row.grade else cells)
