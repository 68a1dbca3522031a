from typing import Any

from django import forms
from django.contrib.auth import authenticate
from django.contrib.auth.forms import AuthenticationForm
from django.contrib.auth.hashers import check_password
from django.contrib.auth.password_validation import validate_password
from django.utils.translation import gettext_lazy as _

from evaluation.base.roster.requests import MemberRequest

PASSWORD_RULES = _(
    "Use at least 8 characters, including 3 of these types: capital letters, lower case letters, numbers and symbols."
    " Do not use a common password or one similar to your name."
)


class SignInForm(AuthenticationForm):
    username = forms.CharField(
        label=_("Username"), widget=forms.TextInput(attrs={"autocomplete": "username", "autocapitalize": "none"})
    )
    password = forms.CharField(
        label=_("Password"), strip=False, widget=forms.PasswordInput(attrs={"autocomplete": "current-password"})
    )
    error_messages = {
        "invalid_login": _(
            "The username or password is incorrect. Enter both again. Several failed attempts will temporarily lock "
            "the account."
        ),
        "inactive": _("This account is closed. Contact your office's administrator."),
    }


class ChangePasswordForm(forms.Form):
    old = forms.CharField(
        label=_("Current password"),
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "current-password"}),
    )
    new = forms.CharField(
        label=_("New password"),
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
        help_text=PASSWORD_RULES,
    )
    again = forms.CharField(
        label=_("Confirm new password"),
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
    )

    def __init__(self, *args: Any, request: MemberRequest, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.request, self.user = request, request.user

    def clean_old(self) -> str:
        old: str = self.cleaned_data["old"]
        # wrong ones count as failed sign-ins
        if authenticate(self.request, username=self.user.username, password=old) is None:
            raise forms.ValidationError(_("The current password is incorrect."))
        return old

    def clean_new(self) -> str:
        new: str = self.cleaned_data["new"]
        if self.user.check_password(new):
            raise forms.ValidationError(_("Choose a password that is different from your current one."))
        if any(check_password(new, former) for former in self.user.former_passwords):
            raise forms.ValidationError(_("You have used this password recently. Choose another."))
        validate_password(new, self.user)
        return new

    def clean(self) -> dict[str, Any]:
        facts = super().clean() or {}
        if facts.get("new") and facts.get("again") and facts["new"] != facts["again"]:
            self.add_error("again", _("The new passwords do not match."))
        return facts


class CodeForm(forms.Form):
    """The code of a personal link; a script copies it from the address, or the person types it."""

    code = forms.CharField(
        label=_("Code on your card"),
        max_length=60,
        help_text=_("Four groups of four letters and numbers, printed by the QR code."),
        widget=forms.TextInput(attrs={"autocomplete": "off", "autocapitalize": "characters", "spellcheck": "false"}),
    )
