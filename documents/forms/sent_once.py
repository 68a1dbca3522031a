"""A form that is stored once, however often a reload or a second tap sends it."""

import hmac
import json
from functools import cached_property
from secrets import token_hex
from typing import Any

from django import forms

SHEET_MARK = "sheet_token"
"""The hidden field by which a sheet asks to be stored once even without scripts. See `config/web/sendings.py`."""


def _new_token() -> str:
    return token_hex(16)


class SentOnceForm(forms.Form):
    """Carries a random token, and gives its action the key of this sending as `sent_once`."""

    sent_once = forms.CharField(required=False, max_length=32, widget=forms.HiddenInput, initial=_new_token)

    @cached_property
    def sending_key(self) -> str:
        """Return a secret that only the same page with the same answers gives again. It must never be stored.

        The answers are part of it, because whoever goes back and writes something else sends the same token.
        """
        token = self["sent_once"].data or _new_token()
        answers = [field.data for field in self if not isinstance(field.field, forms.FileField)]
        return hmac.new(token.encode(), json.dumps(answers).encode(), "sha256").hexdigest()

    def clean(self) -> dict[str, Any]:
        return {**self.cleaned_data, "sent_once": self.sending_key}
