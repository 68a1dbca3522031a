"""The form on which the office decides missed reports and a tie for an honour."""

from decimal import Decimal
from typing import Any

from django import forms
from django.db.models import Q
from django.utils.translation import gettext as _

from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.queries import deputy_appraisals
from evaluation.outcomes.appraisal.rules import RECORDS
from evaluation.outcomes.appraisal.states import AT_THE_LINE, Honour, Unreported
from evaluation.outcomes.points.wording import number


class CasesForm(forms.Form):
    """Nothing is chosen beforehand, and a case may be left for later."""

    def __init__(self, data: Any = None, *, appraisal: Appraisal) -> None:
        super().__init__(data)
        missed = {Unreported.ZERO.value: _("Count that part as 0")}
        missed[Unreported.LEFT_OUT.value] = _("Leave that part out, and use the other sources")
        tied = {Honour.CHOSEN.value: _("Commend"), Honour.PASSED.value: _("Do not commend")}
        by_points = appraisal.scheme.quota_by == "points"
        for row in deputy_appraisals(appraisal).filter(~Q(unreported="") | Q(honour__in=AT_THE_LINE)):
            name = row.mandate.distinct_name
            if row.unreported:
                self._ask(f"unreported-{row.mandate_id}", name, missed, row.unreported)
            if row.honour in AT_THE_LINE:
                score = Decimal(row.scores.get(RECORDS, 0) if by_points else row.total or 0)
                self._ask(f"tie-{row.mandate_id}", f"{name} · {number(score)}", tied, row.honour)

    def _ask(self, key: str, label: str, choices: dict[str, str], stored: str) -> None:
        self.fields[key] = forms.ChoiceField(
            label=label,
            choices=choices,
            initial=stored if stored in choices else None,
            required=False,
            widget=forms.RadioSelect,
        )

    @property
    def unreported(self) -> list[forms.BoundField]:
        return [field for field in self if field.name.startswith("unreported-")]

    @property
    def tie(self) -> list[forms.BoundField]:
        return [field for field in self if field.name.startswith("tie-")]

    def clean(self) -> dict[str, Any]:
        """Return the choices by mandate ID, as `unreported` and `tie`."""
        choices: dict[str, dict[int, str]] = {"unreported": {}, "tie": {}}
        for key, choice in self.cleaned_data.items():
            kind, _dash, mandate = key.partition("-")
            if choice and kind in choices:
                choices[kind][int(mandate)] = choice
        return choices
