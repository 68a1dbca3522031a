"""Whoever types a private fact is told who will read it."""

import pytest
from django import forms
from django.utils import translation

from evaluation.cycle.opinion import forms as opinion
from evaluation.cycle.rectification.forms import steps as rectification
from evaluation.cycle.rectification.views import list_form, ruling
from evaluation.cycle.result import forms as result
from evaluation.cycle.result.follow_up import forms as follow_up


@pytest.mark.parametrize("module", [opinion, rectification, list_form, ruling, result, follow_up])
def test_each_field_for_running_text_names_its_readers(module):
    own = [form for form in vars(module).values() if getattr(form, "__module__", "") == module.__name__]
    with translation.override("en"):
        helps = {
            f"{form.__name__}.{name}": str(field.help_text)
            for form in own
            for name, field in getattr(form, "base_fields", {}).items()
            if isinstance(field.widget, forms.Textarea)
        }
    assert helps
    assert [name for name, words in helps.items() if "Read by" not in words and "can read" not in words] == []
