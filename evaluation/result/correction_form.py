"""The form that corrects a recorded tally, filled in with the entry that counts."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.meeting.recorded import NAMES
from evaluation.plan.parameters import Rules
from evaluation.plan.queries import rules_of
from evaluation.result.signed_sheet import SignedSheet
from evaluation.result.tally_cells import Cells
from evaluation.result.tally_form import AT_MEETING, AWAY, CAME, LATER, NO_VOTER, NOT_YET, TOTALS, TallyForm


class CorrectionForm(TallyForm):
    corrects = forms.IntegerField(widget=forms.HiddenInput)
    reason = forms.CharField(
        label=_("Reason for the correction"),
        max_length=200,
        required=False,
        help_text=_("It is printed on the documents, and deputies whose figures change can read it."),
    )

    def clean(self) -> dict[str, Any]:
        more = {name: self.cleaned_data.get(name) for name in ("corrects", "reason")}
        return super().clean() | more


def as_typed(sheet: SignedSheet, rules: Rules | None = None) -> dict[str, object]:
    """The initial values of a form that shows this sheet."""
    notified = AT_MEETING if sheet.announced_at_meeting else LATER if sheet.notified_on else NOT_YET
    initial: dict[str, object] = {
        **{name: getattr(sheet, name) for name in ("title", "held_on", "held_at", "place", "host_name", "chief")},
        **{name: getattr(sheet.totals, name) for name in TOTALS},
        "scrutineers": NAMES.join(sheet.scrutineers),
        "tellers": NAMES.join(sheet.tellers),
        "electorate": sheet.electorate or None,
        "notified": notified,
        "notified_on": sheet.notified_on if notified == LATER else None,
    }
    cells, codes = (
        Cells(rules or rules_of(sheet.deputies[0].assessment.plan)),
        [each.assessment.code for each in sheet.deputies],
    )
    for code, row in zip(codes, sheet.totals.rows[:: len(cells.line_names)], strict=False):
        initial[f"{code}-voter"] = AWAY if row.recused_absent else CAME if row.recused else NO_VOTER
    return initial | cells.typed(codes, [*sheet.totals.rows, *sheet.totals.scores])
