"""The form of the house style. A field that is left empty means the standard."""

from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from django import forms
from django.core.validators import RegexValidator
from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from documents.characters import one_line
from documents.facts import Form
from documents.facts.forms import NAMES
from documents.forms.fields import DecimalNumberField
from documents.layout.house_style import FONT_FIELDS, LOOSEST, STANDARD, TIGHTEST
from evaluation.base.core.lists.name_order import NameOrder
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import signature_of
from evaluation.cycle.archive.style.house_style import own_code, usual_code, usual_masthead

POINT = 20  # twentieths
LONGEST_FONT = 31  # Word cuts a longer name
LONGEST_MASTHEAD = 40
_ONE_FONT = RegexValidator(r"^[\w .\-（）()]+\Z", _("Enter the name of one font, as Word's list of fonts shows it."))
_BARE_CODE = RegexValidator(
    r"[\d〔〕\[\]【】]", _("Enter only the characters before the year, such as “青人发”."), inverse_match=True
)
_FONT_LABELS = (
    _("Titles and mastheads"),
    _("Body text"),
    _("First-level headings"),
    _("Second-level headings"),
    _("Digits and Latin letters"),
)


def _text(label: Any, longest: int, usual: str, *validators: RegexValidator, **attrs: str) -> forms.CharField:
    widget = forms.TextInput({"placeholder": usual, "lang": "zh-Hans", **attrs})
    return forms.CharField(label=label, max_length=longest, required=False, validators=validators, widget=widget)


class HouseStyleForm(forms.Form):
    """Its cleaned data are the arguments of `set_office`."""

    line_spacing = DecimalNumberField(
        label=_("Line spacing in points"),
        help_text=_("Leave blank for the standard's 22 lines a page. Tables keep their own spacing."),
        min_value=TIGHTEST // POINT,
        max_value=LOOSEST // POINT,
        decimal_places=2,
        required=False,
        widget=forms.TextInput({"placeholder": f"{STANDARD.pitch / POINT:g}"}),
    )
    name_order = forms.ChoiceField(
        label=_("Order of names"),
        help_text=_("For pages, and for lists that you make from now on. Existing meetings keep their order."),
        choices=NameOrder.choices,
        widget=forms.RadioSelect,
    )

    def __init__(self, data: Any = None, *, congress: Congress) -> None:
        stored, body = congress.house_style, signature_of(congress)
        initial = {name: stored.get(name, "") for name in FONT_FIELDS} | {"name_order": congress.name_order}
        initial["line_spacing"] = Decimal(stored["pitch"]) / POINT if "pitch" in stored else None
        super().__init__(data, initial=initial)
        self.congress = congress
        for name, label in zip(FONT_FIELDS, _FONT_LABELS, strict=True):
            self.fields[name] = _text(label, LONGEST_FONT, getattr(STANDARD, name), _ONE_FONT, list="fonts")
        for form, name in NAMES.items():
            masthead, code = _("Masthead of a “%s”") % name, _("Number prefix of a “%s”") % name
            self.fields[f"masthead_{form}"] = _text(masthead, LONGEST_MASTHEAD, usual_masthead(form, body))
            self.fields[f"code_{form}"] = _text(code, 20, usual_code(congress, form))
            self.initial[f"masthead_{form}"] = stored.get("mastheads", {}).get(form, "")
            self.initial[f"code_{form}"] = own_code(congress, form)
            if self.data.get(f"code_{form}") != own_code(congress, form):
                self.fields[f"code_{form}"].validators.append(_BARE_CODE)

    def fonts(self) -> list[forms.BoundField]:
        return [self[name] for name in FONT_FIELDS]

    def series(self) -> Iterator[tuple[forms.BoundField, forms.BoundField]]:
        return ((self[f"masthead_{form}"], self[f"code_{form}"]) for form in NAMES)

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if self.errors:
            return data
        style: dict[str, Any] = {name: data[name] for name in FONT_FIELDS if data[name]}
        if data["line_spacing"]:
            style["pitch"] = round(data["line_spacing"] * POINT)
        mastheads, codes = (
            {form.value: text for form in NAMES if (text := one_line(data[f"{part}_{form}"]))}
            for part in ("masthead", "code")
        )
        letter_code = codes.pop(Form.DOCUMENT, "")
        last = self.congress.letter_numbers.aggregate(last=Max("pk"))["last"] or 0
        changed = {form.value: last for form in NAMES if f"code_{form}" in self.changed_data}
        after = self.congress.house_style.get("codes_after", {}) | changed
        style |= {"mastheads": mastheads, "codes": codes, "codes_after": after}
        return {"house_style": style, "letter_code": letter_code, "name_order": data["name_order"]}
