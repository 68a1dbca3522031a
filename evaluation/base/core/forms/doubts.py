"""Asks the user to confirm entries that are possible but unlikely, before the form is saved."""

from collections.abc import Iterable
from hashlib import sha256

from django import forms
from django.utils.translation import gettext as _

FIELD = "confirmed"


def tick_for(doubt: str) -> str:
    """Return the value of the checkbox that confirms this warning."""
    return sha256(doubt.encode()).hexdigest()[:12]


def question(form: forms.BaseForm, doubts: Iterable[str]) -> None:
    """Add a checkbox for each warning in `doubts`, and keep the form invalid until all are ticked.

    Call this last in `clean`. If a warning's text changes, it must be ticked again. `{{ form }}` shows the checkboxes;
    a template that lists its fields needs `{% form_row form.confirmed %}`.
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


def questioned_in(form: forms.BaseForm) -> list[str]:
    """Return the warnings that `question` added to a cleaned form."""
    field = form.fields.get(FIELD)
    return [str(doubt) for _tick, doubt in getattr(field, "choices", ())]
