"""Of a file that holds the figures of several halls or groups, a meeting reads its own."""

from collections.abc import Sequence
from dataclasses import replace

from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.lists import OTHER_HALL
from evaluation.base.table_reader.sheets import Sheet
from evaluation.cycle.result.sheets.questions import COUNTED, Expected, ask
from evaluation.cycle.result.sheets.totals_file import TotalsList


def _group_named(text: object, expected: Expected) -> str:
    """The one group that these words name, or "". 基层代表 does not name 代表 as well."""
    named = [group for group in expected.groups if squeezed(group) in squeezed(text)]
    longest = [group for group in named if not any(group in other for other in named if other != group)]
    return longest[0] if len(longest) == 1 else ""


def _is_of_another(text: object, expected: Expected) -> bool:
    return _group_named(text, expected) not in {"", expected.group}


def pass_over_other_sheets(sheets: Sequence[Sheet], expected: Expected, findings: Findings) -> None:
    """Only where one is named after this meeting's group. The preview can still choose any."""
    if expected.group and any(_group_named(each.name, expected) == expected.group for each in sheets if each.visible):
        for number, sheet in enumerate(sheets):
            if _is_of_another(sheet.name, expected):
                findings.answers.setdefault(f"sheet:{number}", OTHER_HALL)


def ask_about_other_sheets(expected: Expected, findings: Findings) -> None:
    """Those that were read all the same."""
    for sheet in findings.sheets:
        if not sheet.why and _is_of_another(sheet.name, expected):
            reason = _("The sheet “%(sheet)s” is named after another hall or group. This meeting counts “%(group)s”.")
            reason %= {"sheet": sheet.name, "group": expected.group}
            ask(findings, "group", expected.group + sheet.name, (COUNTED,), at=(0, ""), reason=reason)


def without_other_halls(lists: list[TotalsList], expected: Expected, findings: Findings) -> list[TotalsList]:
    """By the column 会场, as score sheets are told apart by 类别."""
    halls = {str(record.values["hall"]) for listed in lists for record in listed.records}
    others = {hall for hall in halls if _is_of_another(hall, expected)}
    if not others:
        return lists
    about = {"group": expected.group, "groups": "、".join(sorted(halls - {""}))}
    if others == halls:
        reason = _("This meeting counts “%(group)s”, but the table has only %(groups)s.")
        findings.error("refused", 0, reason=reason % about)
    else:
        findings.warn("refused", 0, reason=_("The table has %(groups)s. This meeting counts only “%(group)s”.") % about)
    kept = (replace(each, records=[row for row in each.records if row.values["hall"] not in others]) for each in lists)
    # the ballots that a shared table states may be those of all halls
    return [
        own if own.records == whole.records else replace(own, issued=None, returned=None, void=0)
        for own, whole in zip(kept, lists, strict=True)
        if own.records
    ]
