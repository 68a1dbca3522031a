"""The form on which the office decides how missed reports count."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _

from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.queries import deputy_appraisals
from evaluation.outcomes.appraisal.states import Unreported

_PREFIX = "unreported-"


class CasesForm(forms.Form):
    """Nothing is chosen beforehand, and a case may be left for later."""

    def __init__(self, data: Any = None, *, appraisal: Appraisal) -> None:
        super().__init__(data)
        choices = {
            Unreported.ZERO.value: _("Count that part as 0"),
            Unreported.LEFT_OUT.value: _("Leave that part out, and use the other sources"),
        }
        for row in deputy_appraisals(appraisal).exclude(unreported=""):
            self.fields[f"{_PREFIX}{row.mandate_id}"] = forms.ChoiceField(
                label=row.mandate.distinct_name,
                choices=choices,
                initial=row.unreported if row.unreported in choices else None,
                required=False,
                widget=forms.RadioSelect,
            )

    @property
    def unreported(self) -> list[forms.BoundField]:
        return [field for field in self if field.name.startswith(_PREFIX)]

    def clean(self) -> dict[str, Any]:
        """Return the choices by mandate ID."""
        chosen = (field.name for field in self.unreported if self.cleaned_data.get(field.name))
        return {"unreported": {int(name.removeprefix(_PREFIX)): self.cleaned_data[name] for name in chosen}}
