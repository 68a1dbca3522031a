"""What the forms for an office's periods share: a number for each, and the source of those that change."""

from collections.abc import Mapping

from django import forms
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.forms.rules import DeclaredRulesForm


class PeriodsForm(DeclaredRulesForm):
    """`rules` has an attribute for each period, and `basis`: parameter → its source."""

    basis = forms.CharField(
        label=_("Basis"), max_length=200, help_text=_("This is shown next to each rule you change.")
    )

    def basis_with(self, values: Mapping[str, object]) -> dict[str, str]:
        """The sources, with the one that was typed beside each of these values that differs from the rules."""
        changed = [name for name, value in values.items() if value != getattr(self.rules, name)]
        return {**self.rules.basis, **dict.fromkeys(changed, self.cleaned_data["basis"])}
