from typing import Any

from django import forms
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from workflows.notices.group_chat import robot, with_secret
from workflows.notices.robots import KEYWORD

LONGEST_ADDRESS = 300


class GroupChatForm(forms.Form):
    name = forms.CharField(label=_("Group chat name"), max_length=60)
    address = forms.CharField(
        label=_("Bot address"),
        max_length=LONGEST_ADDRESS,
        help_text=_("In WeCom, DingTalk or Feishu, go to group settings → group bots → add, then copy the address."),
    )
    secret = forms.CharField(
        label=_("Signing secret"),
        required=False,
        max_length=100,
        help_text=format_lazy(
            _("Only if a DingTalk or Feishu bot checks signatures. If it asks for a keyword, use “{keyword}”."),
            keyword=KEYWORD,
        ),
        widget=forms.PasswordInput(attrs={"autocomplete": "off"}),
    )

    def clean(self) -> dict[str, Any]:
        secret, address = self.cleaned_data.pop("secret", ""), self.cleaned_data.get("address", "")
        if secret and address and robot(address) is not None:
            signed = self.cleaned_data["address"] = with_secret(address, secret)
            if getattr(robot(signed), "secret", "") != secret or len(signed) > LONGEST_ADDRESS:
                words = _("This bot takes no secret, or the secret was not copied correctly.")
                raise forms.ValidationError({"secret": words})
        return self.cleaned_data


class RecipientForm(forms.Form):
    address = forms.EmailField(label=_("Send the test to"), max_length=254)
