"""The votes of several halls side by side in one row, with the office's own sum beside them."""

import re
from collections.abc import Sequence

from django.utils.translation import gettext as _

from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.records import Record
from evaluation.cycle.result.sheets.totals_header import BESIDE_GRADES, read_count

ADDED, APART = "相加", "分别计"
SUM = re.compile(r".{0,4}(?:[合总共累]计|汇总|总数|总票数)(?:票数?)?")
HALL_LABEL = re.compile(r".*(?:场|票箱|投票[站点]\d*|组|团)|(?:会场|票箱|场次).{1,2}|第.+选区|[上下]午|线[上下]")
THEIRS = "theirs"  # in a record: grade → the office's own sum


def added_up(
    stated: Record, halls: Sequence[Record], grades: Sequence[str], own: set[str], findings: Findings
) -> Record:
    """The row of sums, with what the halls give for the fields that they have columns of their `own` for."""
    fields = [field for field in (*grades, *(column.field for column in BESIDE_GRADES)) if field in own]
    sums = {field: sum(read_count(hall.values.get(field)) or 0 for hall in halls) for field in fields}
    theirs = {field: figure for field in fields if (figure := read_count(stated.values.get(field))) is not None}
    words = {column.field: column.words[0] for column in BESIDE_GRADES}
    for field, figure in theirs.items():
        if figure != sums[field]:
            reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
            reason %= {"added": sums[field], "stated": figure}
            findings.warn("refused", stated.row, words.get(field, field), reason=reason)
    return Record(stated.row, stated.values | sums | {THEIRS: theirs})
