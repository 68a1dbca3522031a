"""Widgets that are written without templates."""

import re
from typing import Any

import pytest
from django import forms
from django.forms.renderers import DjangoTemplates
from pytest_django.asserts import assertHTMLEqual

from config.renderers import UiRenderer

HOSTILE = "\"'><script>&amp;</textarea>"
CHOICES: list[Any] = [(HOSTILE, HOSTILE), (0, "零"), (HOSTILE, [(1000, "千"), (True, "是")])]
WIDGETS = [
    *(
        kind()
        for kind in (forms.TextInput, forms.HiddenInput, forms.PasswordInput, forms.CheckboxInput, forms.Textarea)
    ),
    *(kind(choices=CHOICES) for kind in (forms.Select, forms.RadioSelect, forms.CheckboxSelectMultiple)),
]


@pytest.mark.parametrize("widget", WIDGETS, ids=lambda widget: type(widget).__name__)
def test_widget_is_written_as_django_writes_it(widget: forms.Widget) -> None:
    attrs: dict[str, Any] = {"id": "it", "class": HOSTILE, "required": True, "disabled": False, "min": 0}
    for value in (HOSTILE, None, "", 0, 1000, True):
        ours, theirs = (widget.render("it", value, attrs, renderer) for renderer in (UiRenderer(), DjangoTemplates()))
        assertHTMLEqual(ours, re.sub(r' for="\w+"', "", theirs))  # a label around its field needs none
