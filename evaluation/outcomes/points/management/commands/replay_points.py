import json
from argparse import ArgumentParser
from decimal import Decimal
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.forms.table_answers import answer_argument
from evaluation.base.roster.wording import reason_with_cell
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.sheets import UnreadableFile
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.trial.ledger_file import ledger_layout, ledger_of
from evaluation.outcomes.points.trial.replay import Outcome, replay
from evaluation.outcomes.points.wording import limits_of


class Command(BaseCommand):
    help = "Count a ledger kept in Excel or CSV (姓名, 日期, 项目, 数量, 角色) by a table of points. Saves nothing."
    requires_system_checks = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path)
        parser.add_argument("--rules", choices=presets(), required=True, help="the table of points")
        parser.add_argument("--json", action="store_true", help="print one object a person")
        parser.add_argument("--answer", action="append", default=[], type=answer_argument, help="as for read_table")

    def handle(self, *_args: Any, **options: Any) -> None:
        table = presets()[options["rules"]]
        try:
            reading = read_records(options["file"].read_bytes(), ledger_layout(table), dict(options["answer"]))
        except OSError as wrong:
            raise CommandError(_("The file cannot be opened: %(file)s") % {"file": options["file"]}) from wrong
        except UnreadableFile as wrong:
            raise CommandError(str(UnreadableTable.of(wrong))) from wrong
        for warning in reading.warnings:
            self.stderr.write(reason_with_cell(warning, reading.findings))
        if reading.errors:
            raise CommandError("\n".join(reason_with_cell(error, reading.findings) for error in reading.errors))
        outcomes = replay(table, ledger_of(reading, table).people)
        if options["json"]:
            self.stdout.write(json.dumps([_as_data(outcome) for outcome in outcomes], ensure_ascii=False, indent=2))
        else:
            self.stdout.write("\n".join(map(_in_words, outcomes)))


def _as_data(outcome: Outcome) -> dict[str, Any]:
    lines = [
        {
            "line": total.line.title,
            "quantity": _number(total.quantity),
            "points": _number(total.points),
            "limited_by": total.limited_by,
        }
        for total in outcome.lines
    ]
    claimed, points = _number(outcome.claimed), _number(outcome.points)
    return {"name": outcome.name, "claimed": claimed, "points": points, "lines": lines}


def _number(value: Decimal) -> int | float:
    return int(value) if value == value.to_integral_value() else float(value)


def _in_words(outcome: Outcome) -> str:
    """Format one person's result, including any limits applied."""
    facts = {"name": outcome.name, "points": _number(outcome.points), "claimed": _number(outcome.claimed)}
    message = _("%(name)s: %(points)s of %(claimed)s points claimed") % facts
    return f"{message} ({limits})" if (limits := limits_of(outcome)) else message
