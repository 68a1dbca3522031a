from hashlib import sha256

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField


class NoticeForm(forms.Form):
    text = LongTextField(
        label=_("Text of the holiday notice"),
        longest=5000,
        widget=forms.Textarea(attrs={"rows": 10}),
        help_text=_("Paste the State Council's notice, or type lines such as: 10月1日至7日放假。10月9日上班。"),
    )

    @property
    def checksum(self) -> str:
        """The button that saves carries it: a text that was changed after its preview is previewed again."""
        return sha256(self.cleaned_data["text"].encode()).hexdigest()[:16]
