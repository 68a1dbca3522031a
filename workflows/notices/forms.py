from django import forms
from django.utils.translation import gettext_lazy as _


class GroupChatForm(forms.Form):
    name = forms.CharField(label=_("Group chat name"), max_length=60)
    address = forms.CharField(
        label=_("Bot address"),
        max_length=300,
        help_text=_("In WeCom, DingTalk or Feishu, go to group settings → group bots → add, then copy the address."),
    )
