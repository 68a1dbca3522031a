import json
import re
import unicodedata
from argparse import ArgumentParser, ArgumentTypeError
from dataclasses import asdict
from fractions import Fraction
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from evaluation.plan.known_rules import KNOWN
from evaluation.result.score_file import has_score_sheet, read_scores
from evaluation.result.score_ranking import Result, rank_scores, rank_votes
from evaluation.result.totals_file import read_totals
from evaluation.result.totals_grading import grade_list, list_votes
from evaluation.roster.errors import UnreadableTable
from evaluation.roster.parsing.findings import Findings, Severity
from evaluation.roster.parsing.rows import SHEET, in_order
from evaluation.roster.parsing.sheets import Sheet, UnreadableFile, open_file
from evaluation.roster.wording import reason_on_sheet
from workflows.management.commands.read_table import finding_in_words

_CHOSEN = {True: "入选", False: "未入选", None: "并列待定"}


def positive(text: str) -> int:
    if not text.isdecimal() or not int(text):
        message = "must be a whole number above 0"
        raise ArgumentTypeError(message)
    return int(text)


def not_negative(text: str) -> int:
    if not text.isdecimal():
        message = "must be a whole number, 0 or above"
        raise ArgumentTypeError(message)
    return int(text)


def group_weights(text: str) -> dict[str, Fraction]:
    """群众=15,代表=70,常委=15, also with Chinese punctuation and per cent signs."""
    parts = re.split(r"[,;、]", "".join(unicodedata.normalize("NFKC", text).split()))
    pairs = [re.fullmatch(r"([^=]+)=(\d{1,9}(?:\.\d{1,9})?)%?", part) for part in parts]
    weights = {pair[1]: Fraction(pair[2]) for pair in pairs if pair}
    if len(weights) != len(parts) or not all(weights.values()):
        message = "must name each group once with a weight above 0, such as 群众=15,代表=70,常委=15"
        raise ArgumentTypeError(message)
    return weights


class Command(BaseCommand):
    help = (
        "Grade a table of totals, or rank the subjects of a score sheet. Needs no database and saves nothing. "
        "Exit status 1 when there is an error."
    )
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path)
        parser.add_argument("--rule", choices=KNOWN, help="how a grade follows; without it, none is given")
        parser.add_argument("--members", type=positive, metavar="N", help="how many may vote, present or not")
        parser.add_argument("--trim", type=not_negative, metavar="N", help="drop the N highest and N lowest totals")
        parser.add_argument("--weights", type=group_weights, metavar="GROUP=N,…", help="weigh the means of the groups")
        parser.add_argument("--seats", type=positive, metavar="K", help="choose the K best; a tie is left open")
        parser.add_argument("--json", action="store_true", help="print the rows as JSON")

    def handle(self, *_args: Any, **options: Any) -> None:
        findings = Findings()
        sheets = _sheets(options["file"])
        rows = (_scored if has_score_sheet(sheets) else _graded)(sheets, options, findings)
        for warning in _in_words(findings, Severity.WARNING):
            self.stderr.write(warning)
        if errors := _in_words(findings, Severity.ERROR):
            raise CommandError("\n".join(errors))
        if options["json"]:
            self.stdout.write(json.dumps(rows, ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(map(_as_line, rows)))


def _scored(sheets: list[Sheet], options: dict[str, Any], findings: Findings) -> list[Result]:
    if options["rule"] or options["members"]:
        raise CommandError(_("This is a score sheet. --rule and --members apply to tables of totals only."))
    rows, weights = read_scores(sheets, findings), options["weights"] or {}
    if _in_words(findings, Severity.ERROR):
        return []
    weights = group_weights(weights) if isinstance(weights, str) else weights  # as `call_command` passes it
    return rank_scores(rows, trim=options["trim"] or 0, weights=weights, seats=options["seats"] or 0, findings=findings)


def _graded(sheets: list[Sheet], options: dict[str, Any], findings: Findings) -> list[Result]:
    if options["trim"] or options["weights"]:
        raise CommandError(_("--trim and --weights need a score sheet, with the columns 票号 and 对象."))
    rule, members = KNOWN.get(options["rule"]), options["members"] or 0
    if rule and rule.base == "members" and not members:
        raise CommandError(_("This rule counts all members, present or not. Say how many there are with --members."))
    seats, results = options["seats"], list[Result]()
    for listed in read_totals(sheets, findings, fewest_grades=1 if seats and not rule else 2):
        has_grades = len(listed.grades) > 1
        rows = grade_list(listed, rule, members, findings) if has_grades else list_votes(listed, members, findings)
        results += rank_votes(listed, rows, seats, findings) if seats else map(asdict, rows)
    return results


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
        if finding.row
        else reason_on_sheet(finding, findings)
        for finding in sorted(findings.all, key=lambda finding: in_order(finding.row))
        if finding.severity is severity
    ]


def _as_line(row: Result) -> str:
    """In Chinese, like the sheet."""
    figures = {**row["counts"], "弃权": row["abstained"], "无效": row["invalid"], "等次": row["grade"]}
    if row.get("score") is not None:
        figures["得分"] = f"{row['score']:.2f}"
    figures["名次"] = row.get("rank")
    cells = [row["name"], *(f"{word} {figure}" for word, figure in figures.items() if figure is not None)]
    return "\t".join([*cells, _CHOSEN[row["chosen"]]] if "chosen" in row else cells)
