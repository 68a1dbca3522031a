from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.contrib.auth import BACKEND_SESSION_KEY
from django.http import QueryDict
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from config.backups import second_place
from config.backups.keys import read_key
from config.backups.shelf import Saved
from documents.forms.answering import posted
from documents.forms.limits import UploadField
from documents.sandbox.limits import MEGABYTE
from evaluation.administration.account.signing_in import confirm
from evaluation.base.roster.middleware import DIRECTORY
from evaluation.base.roster.requests import MemberRequest

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile
    from django.utils.datastructures import MultiValueDict
    from django_stubs_ext import StrOrPromise

MOST_OFFERED = 15  # backups on the restore page


class PasswordForm(forms.Form):
    """Asks every time. The field is that of `Safeguards`, which also sends users of a directory there to sign in."""

    password_again = forms.CharField(
        label=_("Your sign-in password"),
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "current-password"}),
    )

    def __init__(self, request: MemberRequest) -> None:
        super().__init__(posted(request))
        self.request = request
        if request.session.get(BACKEND_SESSION_KEY) == DIRECTORY:
            del self.fields["password_again"]

    def clean_password_again(self) -> None:
        if not confirm(self.request, self.cleaned_data["password_again"]):
            raise forms.ValidationError(_("This is not your password."))


class BackupForm(PasswordForm):
    accept_missing = forms.BooleanField(label=_("The missing files are lost for good"), required=False)


class ReplaceKeyForm(PasswordForm):
    replace = forms.BooleanField(label=_("I understand that the new key does not open earlier backups"))


class KeepKeyForm(forms.Form):
    key = forms.CharField(max_length=200, widget=forms.HiddenInput)
    kept = forms.BooleanField(label=_("I have printed the key, or saved it somewhere other than this computer"))


class SecondPlaceForm(forms.Form):
    """Gives `place`, the folder that was entered or else the drive that was selected, and the answers.

    What the place itself cannot tell is asked when the form comes back.
    """

    unremarked = True
    drive = forms.ChoiceField(label=_("Drive or USB stick"), required=False, widget=forms.RadioSelect)
    folder = forms.CharField(
        label=_("Path of a folder"),
        help_text=_("Copy it from the address bar of the file manager. A shared folder on the network also works."),
        required=False,
        max_length=200,
    )

    def __init__(self, data: QueryDict | None, *, drives: Sequence[Path]) -> None:
        super().__init__(data)
        if drives:
            cast("forms.ChoiceField", self.fields["drive"]).choices = [(str(drive), str(drive)) for drive in drives]
        else:
            del self.fields["drive"]

    def clean(self) -> dict[str, Any]:
        # Windows puts quotation marks around a path that is copied
        typed = self.cleaned_data.get("folder", "").strip('"') or self.cleaned_data.get("drive")
        if self.errors:
            return {}
        if not typed:
            raise forms.ValidationError({"folder": _("Select a drive or enter a folder.")})
        place = Path(typed)
        return {"place": place, "replacing": self._replaced_computer(place), "said_off_the_disk": self._is_off(place)}

    def _is_off(self, place: Path) -> bool | None:
        if not second_place.cannot_be_located(place):
            return None
        return self._ask(
            "off_the_disk",
            _("The system cannot tell which disk this place is on. Where is it?"),
            _("On a USB stick, another disk or another computer"),
            _("On this computer's own disk, or I do not know"),
        )

    def _replaced_computer(self, place: Path) -> Saved | None:
        if (other := second_place.latest_of_another_computer(place)) is None:
            return None
        question = _(
            "Another computer last saved this office's backup there on %(day)s. Does this computer replace it?"
        )
        answers = (
            _("Yes. This computer takes over those backups, and deletes the old ones in their turn."),
            _("No, both stay in use. Those backups are left as they are."),
        )
        is_replaced = self._ask("replaces", question % {"day": date_format(other.made_at)}, *answers)
        return other if is_replaced else None

    def _ask(self, name: str, question: StrOrPromise, yes: StrOrPromise, no: StrOrPromise) -> bool:
        """Add a question that must be answered, and return whether the answer is yes."""
        self.fields[name] = forms.ChoiceField(
            label=question, choices=[("yes", yes), ("no", no)], widget=forms.RadioSelect
        )
        if self.data.get(name) not in {"yes", "no"}:
            self.add_error(name, _("Answer this question first."))
        return self.data.get(name) == "yes"


class KeyForm(forms.Form):
    """Gives `key`, from its file or as typed."""

    unremarked = True
    key_file = UploadField(label=_("File with the backup key"), required=False, largest=MEGABYTE, is_secret=True)
    key = forms.CharField(
        label=_("Or enter the printed key"),
        help_text=_("Spaces and capitals do not matter."),
        required=False,
        max_length=300,
        widget=forms.Textarea(attrs={"rows": 2, "autocomplete": "off", "spellcheck": "false"}),
    )

    def clean(self) -> dict[str, Any]:
        file = self.cleaned_data.pop("key_file", None)
        if self.errors:
            return self.cleaned_data
        text = file.read().decode("utf-8-sig", errors="ignore") if file else self.cleaned_data["key"]
        if key := read_key(text):
            return self.cleaned_data | {"key": key}
        if file:
            raise forms.ValidationError({"key_file": _("This file holds no backup key.")})
        if text:
            raise forms.ValidationError({"key": _("A character is wrong or missing. Compare it group by group.")})
        raise forms.ValidationError({"key": _("Choose the key file or enter the key.")})


class BackupFileField(forms.FileField):
    """Unlike other uploads it has no limit: it is as large as the office's data."""


class RestoreForm(KeyForm):
    """Gives `key` and `source`: the file that was uploaded, or else the backup that was selected."""

    found = forms.ChoiceField(label=_("Backups on the connected drives"), required=False, widget=forms.RadioSelect)
    file = BackupFileField(label=_("Backup file"), help_text=_("Its name ends in “.tar.gz.age”."))
    field_order = ["found", "file"]

    def __init__(
        self, data: QueryDict | None = None, files: MultiValueDict[str, UploadedFile[Any]] | None = None
    ) -> None:
        super().__init__(data, files)
        choices = [(str(saved.path), _described(saved)) for saved in second_place.backups_at_hand()[:MOST_OFFERED]]
        if not choices:
            del self.fields["found"]
            return
        cast("forms.ChoiceField", self.fields["found"]).choices = choices
        self.initial["found"] = choices[0][0]
        self.fields["file"].label, self.fields["file"].required = _("Or choose another backup file"), False

    def clean(self) -> dict[str, Any]:
        key = super().clean().get("key")
        if self.errors:
            return {}
        upload, found = self.cleaned_data["file"], self.cleaned_data.get("found", "")
        if not (upload or found):
            raise forms.ValidationError({"file": self.fields["file"].error_messages["required"]})
        return {"source": Path(upload.temporary_file_path() if upload else found), "key": key}


def _described(saved: Saved) -> str:
    parts = [date_format(saved.made_at, "DATETIME_FORMAT"), str(saved.path.parent)]
    if saved.key:
        parts.insert(1, _("Backup key %(mark)s") % {"mark": saved.key})
    return " · ".join(parts)
