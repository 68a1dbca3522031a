"""Checking a tally sheet while it is typed: the checks of saving, as far as their figures are there."""

from typing import Any

from django.utils.translation import gettext as _

from evaluation.cycle.result.tally.cells import sheet_of_lines
from evaluation.cycle.result.tally.form import BALLOTS, TOTALS, TallyForm
from evaluation.cycle.result.tally.signed_sheet import cell_and_message, refusing_rules
from evaluation.cycle.result.tally.typed_ballots import UNFINISHED
from voting.count import counting, totals
from voting.count.totals import TotalsRow, check_totals

_COMPARES = {
    counting.PRESENT_OVER_DUE: ("due", "present"),
    totals.NO_QUORUM: ("due", "present"),
    counting.ISSUED_OVER_PRESENT: ("present", "issued"),
    counting.RETURNED_OVER_ISSUED: ("issued", "returned"),
}  # every other rule needs the ballots returned


def check_so_far(form: TallyForm) -> dict[str, Any]:
    """For the page's script. `wrong`: messages by field. `sums`: words and state by row. `summed`: from the ballots."""
    watched = {*TOTALS, *BALLOTS, *(cell for about in form.deputies for cell in form.cells_of(about.code))}
    wrong = {
        name: " ".join(map(str, errors))
        for name, errors in form.errors.items()
        if name in watched and form.data.get(name, "").strip() and not form.has_error(name, UNFINISHED)
    }
    figures = {name: form.figures.get(name) for name in TOTALS}
    known: dict[str, Any] = {name: figure or 0 for name, figure in figures.items()}
    sheet = sheet_of_lines(known, [line for lines in form.rated.values() for line in lines])
    codes = [key for about in form.rated for key in form.cells.keys(about.code)]
    for broken in check_totals(sheet, refusing_rules(form.plan, form.rules, form.figures.get("title", ""))):
        if broken.rule == counting.TOO_FEW and form.summed:
            continue  # the first ballots of a pile
        if all(figures[name] is not None for name in _COMPARES.get(broken.rule, ("returned",))):
            cell, message = cell_and_message(broken)
            wrong.setdefault(f"{codes[broken.question - 1]}-{cell}" if broken.question else cell, message)
    sums = {code: _sum(row, figures["returned"]) for code, row in zip(codes, sheet.rows, strict=False)}
    sums |= {code: (str(sum(row.sums)), "later") for code, row in zip(codes, sheet.scores, strict=False)}
    return {"wrong": wrong, "sums": sums, "summed": form.summed}


def _sum(row: TotalsRow, returned: int | None) -> tuple[str, str]:
    total = sum(row.grades) + row.blank + row.invalid
    if returned is None:
        return str(total), "later"
    if total == returned:
        return str(total), "done"
    if total < returned:
        return _("%d short") % (returned - total), "wait"
    return _("%d too many") % (total - returned), "late"
