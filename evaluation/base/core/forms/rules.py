"""The base form for an office's rules. Each field is declared by name and label, and shows the current value."""

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms

from documents.forms.fields import NumberField


class DeclaredRulesForm(forms.Form):
    """A form with a field for each rule. The initial values are the attributes of `rules`."""

    def __init__(self, *args: Any, rules: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.rules = rules

    def add_periods(self, labels: Mapping[str, Any], *, most: int, required: Iterable[str]) -> None:
        for name, label in labels.items():
            self.fields[name] = NumberField(
                label=label, min_value=1, max_value=most, required=name in required, initial=getattr(self.rules, name)
            )

    def add_switches(self, words: Mapping[str, tuple[Any, Any]]) -> None:
        """Add a checkbox for each rule. `words` maps the rule's name to its label and help text."""
        for name, (label, explanation) in words.items():
            self.fields[name] = forms.BooleanField(
                label=label, help_text=explanation, required=False, initial=getattr(self.rules, name)
            )
