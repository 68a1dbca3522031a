"""The form for an office's own rules: each is declared by its name and label, and starts with its value in force."""

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms

from documents.forms.fields import NumberField


class DeclaredRulesForm(forms.Form):
    """`rules` has an attribute for each rule."""

    def __init__(self, *args: Any, rules: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.rules = rules

    def add_periods(self, labels: Mapping[str, Any], *, most: int, required: Iterable[str]) -> None:
        for name, label in labels.items():
            self.fields[name] = NumberField(
                label=label, min_value=1, max_value=most, required=name in required, initial=getattr(self.rules, name)
            )

    def add_switches(self, words: Mapping[str, tuple[Any, Any]]) -> None:
        """`words`: rule → its label and its explanation."""
        for name, (label, explanation) in words.items():
            self.fields[name] = forms.BooleanField(
                label=label, help_text=explanation, required=False, initial=getattr(self.rules, name)
            )
