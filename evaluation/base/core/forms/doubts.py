"""Entries that are possible but unlikely: the form comes back once, and saves when the user has confirmed them."""

from collections.abc import Iterable
from hashlib import sha256

from django import forms
from django.utils.translation import gettext as _

FIELD = "confirmed"


def tick_for(doubt: str) -> str:
    """What the box beside this sentence sends."""
    return sha256(doubt.encode()).hexdigest()[:12]


def question(form: forms.BaseForm, doubts: Iterable[str]) -> None:
    """Call it last in `clean`. Each sentence gets a box to tick; a tick holds only for that very sentence.

    `{{ form }}` shows the boxes. A template that lists its fields needs `{% form_row form.confirmed %}`.
    """
    choices = {tick_for(doubt): doubt for doubt in doubts}
    if not choices:
        return
    widget = forms.CheckboxSelectMultiple()
    form.fields[FIELD] = forms.MultipleChoiceField(
        label=_("Is this right?"), choices=list(choices.items()), widget=widget
    )
    form.order_fields([FIELD])
    if not choices.keys() <= set(widget.value_from_datadict(form.data, form.files, form.add_prefix(FIELD)) or ()):
        form.add_error(FIELD, _("Correct the entry, or tick what is right as it stands and save again."))
