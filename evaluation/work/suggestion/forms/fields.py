from typing import Any

from django import forms

from documents.forms.limits import LongTextField
from evaluation.work.suggestion.states import LONGEST_TEXT

MOST_PHOTOS = 6


def area(label: Any, rows: int, **options: Any) -> forms.CharField:
    return LongTextField(label=label, widget=forms.Textarea(attrs={"rows": rows}), longest=LONGEST_TEXT, **options)
