"""Who helps at a meeting on another device."""

from django import forms
from django.utils.translation import gettext_lazy as _


class HelperForm(forms.Form):
    name = forms.CharField(label=_("Name"), max_length=60)
