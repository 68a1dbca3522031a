"""The form fields for days, times, numbers and reasons. Long texts and uploads are in `documents.forms.limits`."""

from typing import Any, Final

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from documents.numerals import chinese_number

LONGEST_REASON: Final = 200
# What a Chinese input method types for these signs. `int` and `Decimal` read its full-width digits themselves.
_SIGNS: Final = str.maketrans("．。－−＋", "..--+")


class DayInput(forms.DateInput):
    """The browser's date picker, which takes its value as 2026-11-20 in every language."""

    input_type = "date"

    def __init__(self, attrs: dict[str, Any] | None = None) -> None:
        super().__init__(attrs, format="%Y-%m-%d")


class DayField(forms.DateField):
    widget = DayInput


class TimeOfDayField(forms.TimeField):
    widget: forms.Widget | type[forms.Widget] = forms.TimeInput({"type": "time"}, format="%H:%M")


class DayAndTimeInput(forms.DateTimeInput):
    input_type = "datetime-local"

    def __init__(self, attrs: dict[str, Any] | None = None) -> None:
        super().__init__(attrs, format="%Y-%m-%dT%H:%M")


class DayAndTimeField(forms.DateTimeField):
    widget = DayAndTimeInput


class NumberField(forms.IntegerField):
    """A whole number in a text box. A number box changes under the mouse wheel, and drops full-width digits."""

    widget = forms.TextInput
    keyboard = "numeric"

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:
        return {} if widget.is_hidden else {"data-number": True, "inputmode": self.keyboard}

    def to_python(self, value: Any) -> Any:
        return super().to_python(value.translate(_SIGNS).strip() if isinstance(value, str) else value)


class TermNumberField(NumberField):
    """The number of a term, also as offices write it: 五, 第十五届."""

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:  # noqa: ARG002 - as inherited
        return {}

    def to_python(self, value: Any) -> Any:
        if isinstance(value, str):
            value = value.strip().removeprefix("第").removesuffix("届")
            value = next((str(number) for number in range(1, 100) if chinese_number(number) == value), value)
        return super().to_python(value)


class DecimalNumberField(NumberField, forms.DecimalField):
    """A `NumberField` that takes decimal places."""

    keyboard = "decimal"


class ReasonField(LongTextField):
    """Why somebody does something. One line, unless it is given another widget."""

    def __init__(self, *, longest: int = LONGEST_REASON, **options: Any) -> None:
        super().__init__(longest=longest, **{"label": _("Reason"), **options})
