"""Shared forms and fields."""

from typing import Any

from django import forms

from documents.forms.fields import ReasonField
from documents.forms.limits import UploadField


class SeveralFiles(forms.ClearableFileInput):
    allow_multiple_selected = True


class FilesField(UploadField):
    """A file field that accepts multiple files."""

    widget = SeveralFiles

    def clean(self, data: Any, initial: Any = None) -> list[Any]:
        files = data if isinstance(data, list | tuple) else [data] if data else []
        if self.required and not files:
            raise forms.ValidationError(self.error_messages["required"], code="required")
        return [super(FilesField, self).clean(file, initial) for file in files]


class TicksField(forms.Field):
    """The values of checkboxes that the template renders itself. The view must look them up to validate them."""

    widget = forms.CheckboxSelectMultiple

    def __init__(self, **options: Any) -> None:
        super().__init__(**{"required": False, **options})


class ReasonForm(forms.Form):
    reason = ReasonField()
