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

from evaluation.base.core.rounding import half_up
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.forms.table_answers import answer_argument
from evaluation.base.roster.wording import reason_on_sheet
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Finding, Findings, Severity
from evaluation.base.table_reader.headers import plain_word
from evaluation.base.table_reader.rows import SHEET, in_order
from evaluation.base.table_reader.sheets import Sheet, UnreadableFile, open_file
from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.result.sheets.questions import Expected
from evaluation.cycle.result.sheets.reader import read_count_file
from evaluation.cycle.result.sheets.score_file import ScoreSheets, agrees
from evaluation.cycle.result.sheets.totals_file import TotalsList
from evaluation.cycle.result.tally.file_grading import grade_list, list_votes
from evaluation.cycle.result.tally.file_ranking import Result, rank_scores, rank_votes
from workflows.management.commands.read_table import finding_in_words

_CHOSEN = {True: "入选", False: "未入选", None: "并列待定"}
_BESIDE_NAME = {"criterion": "line", "hall": "hall"}
_READ_AS = {"弃权": "abstained", "无效": "invalid", "收回": "returned", "扣分": "deduction"}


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
    """Parse weights such as 群众=15,代表=70,常委=15. Chinese punctuation and per cent signs are accepted."""
    parts = re.split(r"[,;、]", "".join(unicodedata.normalize("NFKC", text).split()))
    pairs = [re.fullmatch(r"([^=]+)=(\d{1,9}(?:\.\d{1,9})?)%?", part) for part in parts]
    weights = {pair[1]: Fraction(pair[2]) for pair in pairs if pair}
    if len(weights) != len(parts) or not all(weights.values()):
        message = "must name each group once with a weight above 0, such as 群众=15,代表=70,常委=15"
        raise ArgumentTypeError(message)
    return weights


def confirmed_columns(text: str) -> tuple[str, ...]:
    """Parse headings such as 满意,基本满意,不满意,不了解=弃权. Chinese punctuation is accepted."""
    columns = tuple(filter(None, re.split(r"[,;、]", squeezed(text))))
    if not columns or any("=" in column and column.partition("=")[2] not in _READ_AS for column in columns):
        message = f"must list headings, such as 满意,不满意,不了解=弃权; after = may stand {', '.join(_READ_AS)}"
        raise ArgumentTypeError(message)
    return columns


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
        parser.add_argument(
            "--columns", type=confirmed_columns, metavar="HEADING,…", help="the columns that count, grades best first"
        )
        parser.add_argument(
            "--answer", action="append", type=answer_argument, metavar="QUESTION=ANSWER", help="as an error offers it"
        )
        parser.add_argument("--json", action="store_true", help="print the rows as JSON")

    def handle(self, *_args: Any, **options: Any) -> None:
        columns = options.get("columns") or ()
        # `call_command` passes the option unparsed
        columns = confirmed_columns(columns) if isinstance(columns, str) else columns
        others = dict(column.split("=", 1) for column in columns if "=" in column)
        answers = {f"column:{plain_word(word)}": _READ_AS[meaning] for word, meaning in others.items()}
        expected = Expected(tuple(word for word in columns if "=" not in word), ranked=bool(options["seats"]))
        count = read_count_file(
            _sheets(options["file"]),
            expected,
            answers | dict(options.get("answer") or ()),
            fewest_grades=1 if options["seats"] and not options["rule"] else 2,
        )
        findings = count.findings
        rows = _scored(count.scores, options, findings) if count.scores else _graded(count.totals, options, findings)
        for warning in _in_words(findings, Severity.WARNING):
            self.stderr.write(warning)
        if errors := _in_words(findings, Severity.ERROR):
            raise CommandError("\n".join(errors))
        if options["json"]:
            self.stdout.write(json.dumps(rows, ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(map(_as_line, rows)))


def _scored(sheets: ScoreSheets, options: dict[str, Any], findings: Findings) -> list[Result]:
    if options["rule"] or options["members"]:
        raise CommandError(_("This is a score sheet. --rule and --members apply to tables of totals only."))
    rows, weights = sheets.rows, options["weights"] or {}
    if _in_words(findings, Severity.ERROR):
        return []
    # `call_command` passes the option unparsed
    weights = group_weights(weights) if isinstance(weights, str) else weights
    trim, seats = options["trim"] or 0, options["seats"] or 0
    results = rank_scores(rows, trim=trim, weights=weights, seats=seats, findings=findings)
    for result in results:
        row, theirs = sheets.means.get(squeezed(result["name"]), (0, ""))
        if theirs and result["score"] is not None and not agrees(theirs, Fraction(str(result["score"]))):
            _warn_of_difference(result["name"], row, theirs, str(half_up(result["score"], 2)), findings)
    return results


def _warn_of_difference(name: str, row: int, theirs: str, ours: str, findings: Findings) -> None:
    reason = _("For %(name)s the file has %(theirs)s, but this count gives %(ours)s. Check the rows and options.")
    findings.warn("refused", row, reason=reason % {"name": name, "theirs": theirs, "ours": ours})


def _graded(lists: list[TotalsList], options: dict[str, Any], findings: Findings) -> list[Result]:
    if options["trim"] or options["weights"]:
        raise CommandError(_("--trim and --weights need a score sheet, with the columns 票号 and 对象."))
    rule, members = KNOWN.get(options["rule"]), options["members"] or 0
    if rule and rule.base == "members" and not members:
        raise CommandError(_("This rule counts all members, present or not. Say how many there are with --members."))
    seats, results = options["seats"], list[Result]()
    for listed in lists:
        has_grades = len(listed.grades) > 1
        rows = grade_list(listed, rule, members, findings) if has_grades else list_votes(listed, members, findings)
        counted = rank_votes(listed, rows, seats, findings) if seats else list(map(asdict, rows))
        for record, result in zip(listed.records, counted if len(counted) == len(listed.records) else (), strict=False):
            if (theirs := record.values["verdict"]) in listed.grades and result["grade"] not in {None, theirs}:
                _warn_of_difference(result["name"], record.row, str(theirs), result["grade"], findings)
            result |= {key: record.values[field] for key, field in _BESIDE_NAME.items() if record.values[field]}
        results += counted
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
                "text": _with_remedy(finding, findings),
            }
        )
        if finding.row
        else _with_remedy(finding, findings)
        for finding in sorted(findings.all, key=lambda finding: in_order(finding.row))
        if finding.severity is severity
    ]


def _with_remedy(finding: Finding, findings: Findings) -> str:
    """Return the finding's message, followed by the command-line options that would resolve it."""
    reason = reason_on_sheet(finding, findings)
    if finding.code == "column_unclear":
        remedy = _("List the columns that count with --columns, such as 满意,不满意,不了解=弃权.")
        return f"{reason} {remedy}"
    choices = str(finding.facts.get("choices", "")).splitlines() if "question" in finding.facts else ()
    return " ".join([reason, *(f'[--answer "{finding.facts["question"]}={choice}"]' for choice in choices)])


def _as_line(row: Result) -> str:
    """Format one result as a tab-separated line. The labels are Chinese, like those of the tally sheet."""
    figures = {**row["counts"], "弃权": row["abstained"], "无效": row["invalid"], "等次": row["grade"]}
    if row.get("score") is not None:
        figures["得分"] = str(half_up(row["score"], 2))
    figures["名次"] = row.get("rank")
    name = " ".join(row[key] for key in ("name", *_BESIDE_NAME) if key in row)
    cells = [name, *(f"{word} {figure}" for word, figure in figures.items() if figure is not None)]
    return "\t".join([*cells, _CHOSEN[row["chosen"]]] if "chosen" in row else cells)
