"""The form that corrects a recorded tally, filled in with the entry that counts."""

from dataclasses import replace
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import ReasonField
from documents.names import unmarked
from evaluation.base.core.forms.doubts import FIELD
from evaluation.cycle.meeting.count.shortfalls import shortfall_words
from evaluation.cycle.meeting.models import DETAIL_NAMES
from evaluation.cycle.meeting.recorded import NAMES
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.queries import IN_PUBLIC
from evaluation.cycle.result.tally.cells import Cells
from evaluation.cycle.result.tally.doubts import new_shortfalls
from evaluation.cycle.result.tally.form import AT_MEETING, AWAY, CAME, LATER, NO_VOTER, NOT_YET, TOTALS, TallyForm
from evaluation.cycle.result.tally.signed_sheet import SignedSheet


class CorrectionForm(TallyForm):
    corrects = forms.IntegerField(widget=forms.HiddenInput)
    reason = ReasonField(
        label=_("Reason for the correction"),
        required=False,
        help_text=_("A correction prints it on the documents. Deputies whose figures change can read it."),
    )

    decision = forms.CharField(
        label=_("Why the scrutineers decided to go on with the count"), max_length=200, required=False
    )
    decided_grade = forms.ChoiceField(label=_("Grade decided on"), required=False)
    needs_decision = has_tie = False

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["decided_grade"].choices = [("", "—"), *zip(self.rules.scale, self.rules.scale, strict=True)]  # type: ignore[attr-defined]

    def clean_reason(self) -> str:
        reason: str = self.cleaned_data["reason"]
        if self.before and self.rules.announce != IN_PUBLIC:
            names = (unmarked(deputy.assessment.subject.name) for deputy in self.before.deputies)
            if any(name in reason for name in names):
                raise forms.ValidationError(
                    _(
                        "The results are private, and the minutes, reports and other people's letters give this "
                        "reason. Leave out names and votes, as in “Two rows were entered the wrong way round”."
                    )
                )
        return reason

    def clean(self) -> dict[str, Any]:
        more = {name: self.cleaned_data.get(name) for name in ("corrects", "reason", "fault")}
        grade = self.cleaned_data.get("decided_grade", "")
        decision, data = self.cleaned_data.get("decision", ""), super().clean()
        if "sheet" not in data or not self.meeting or set(self.errors) - {FIELD}:
            return data | more
        shortfalls = new_shortfalls(data["sheet"], self.meeting)
        self.needs_decision, self.has_tie = bool(shortfalls), any(each.tied for each in shortfalls)
        for tie in (each for each in shortfalls if each.tied and grade not in each.tied):
            self.add_error("decided_grade", [shortfall_words(tie), _("Choose one of them.")])
        if shortfalls and not decision:
            self.add_error(
                "decision", [*map(shortfall_words, shortfalls), _("Enter their reason, or withdraw the tally.")]
            )
        return {"sheet": replace(data["sheet"], decision=decision, decided_grade=grade)} | more


def as_typed(sheet: SignedSheet, rules: Rules | None = None) -> dict[str, object]:
    """The initial values of a form that shows this sheet."""
    notified = AT_MEETING if sheet.announced_at_meeting else LATER if sheet.notified_on else NOT_YET
    initial: dict[str, object] = {
        **{name: getattr(sheet, name) for name in ("title", "held_on", "held_at", "place", *DETAIL_NAMES, "chief")},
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
    initial |= cells.typed(codes, [*sheet.totals.rows, *sheet.totals.scores])
    if cells.spec.kind == "choose":  # left empty, those not ticked follow from the corrected votes
        initial |= {f"{code}-1": None for code in codes}
        rows = sheet.totals.rows  # what is the same in all of them is typed once
        if {row.invalid for row in rows} == {sheet.totals.invalid}:
            initial |= {f"{code}-invalid": None for code in codes}
        if len({row.blank for row in rows}) == 1 and cells.blank_abstains:
            initial |= {f"{code}-blank": None for code in codes[1:]}
    return initial
