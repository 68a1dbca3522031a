"""Forms for managing the public site."""

from typing import Any

from django import forms
from django.core.validators import RegexValidator
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from documents.forms.fields import DayField
from documents.forms.limits import LongTextField
from evaluation.base.core.forms.photos import PhotoField, PhotosField
from evaluation.base.core.wording import join_words, labelled
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import signature_of
from evaluation.outcomes.public.models import Article, Profile
from evaluation.outcomes.public.obligations import REPORTS
from evaluation.outcomes.public.preview import Preview
from evaluation.outcomes.public.states import ArticleKind, Part


class PartsForm(forms.Form):
    parts = forms.MultipleChoiceField(
        label=_("What the public can see"), choices=Part.choices, widget=forms.CheckboxSelectMultiple, required=False
    )


class ArticleForm(forms.Form):
    kind = forms.ChoiceField(
        label=_("Kind"), choices=ArticleKind.choices, widget=forms.RadioSelect, initial=ArticleKind.NEWS
    )
    title = forms.CharField(label=_("Title"), max_length=120)
    column = forms.CharField(
        label=_("News column"),
        max_length=20,
        required=False,
        widget=forms.TextInput(attrs={"list": "columns"}),
        help_text=_("Choose one that you have used or enter a new one, for example “代表风采”."),
    )
    text = LongTextField(
        label=_("Text"),
        widget=forms.Textarea(attrs={"rows": 12}),
        longest=50_000,
        help_text=_("Write “[图1]” or “[图1 caption]” where the first photo goes. Otherwise photos follow the text."),
    )
    photos = PhotosField(most=9)
    removed = forms.TypedMultipleChoiceField(
        label=_("Remove these photos"), coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )
    issuer = forms.CharField(label=_("Issued by"), max_length=80, required=False)
    document_number = forms.CharField(label=_("Document number"), max_length=40, required=False)
    index_number = forms.CharField(label=_("Index number"), max_length=40, required=False)
    dated_on = DayField(
        label=_("Document date"),
        required=False,
    )
    in_force = forms.BooleanField(label=pgettext_lazy("document", "In force"), required=False, initial=True)
    fulfils = forms.ChoiceField(label=_("Required annual publication:"), choices=REPORTS, required=False)
    is_public = forms.BooleanField(label=_("Publish for everyone"), required=False)

    def __init__(self, *args: Any, congress: Congress, article: Article | None = None, **options: Any) -> None:
        usual: dict[str, Any] = {"issuer": signature_of(congress), "dated_on": timezone.localdate}
        if article:
            fields = [name for name in self.base_fields if name not in {"is_public", "photos", "removed"}]
            usual = {name: getattr(article, name) for name in fields} | {"is_public": article.published_at}
        options["initial"] = usual
        super().__init__(*args, **options)
        self.pictures = list(article.pictures.all()) if article else []
        removed: Any = self.fields["removed"]
        removed.choices = [(picture.number, str(picture)) for picture in self.pictures]
        if not self.pictures:
            del self.fields["removed"]


class ProfileForm(forms.Form):
    photo = PhotoField(
        label=_("Photo"),
        required=False,
        widget=forms.FileInput(attrs={"accept": "image/*"}),
        help_text=_("Photos are resized on upload. Location and all other data added by the phone are removed."),
    )
    words = LongTextField(label=_("About me"), longest=300, required=False, widget=forms.Textarea(attrs={"rows": 3}))
    shows_post = forms.BooleanField(label=_("Show my employer and job title"), required=False)
    phone = forms.CharField(
        label=_("Phone number for voters"),
        max_length=30,
        required=False,
        widget=forms.TextInput(attrs={"type": "tel"}),
        validators=[RegexValidator(r"^[+(（]?\d[\d ()（）转-]{4,}$", _("Enter one number, for example 0000-5550101."))],
        help_text=_("Anybody may read it, on your contact card and the public pages. Leave it empty to show none."),
    )

    def __init__(self, *args: Any, profile: Profile | None, **options: Any) -> None:
        initial = {name: getattr(profile, name) for name in ("words", "shows_post", "phone")} if profile else {}
        options["initial"] = initial
        super().__init__(*args, **options)


class ApprovalForm(forms.Form):
    """Every marked passage is masked unless the clerk clears it."""

    hidden = forms.MultipleChoiceField(
        label=_("Mask these passages"), required=False, widget=forms.CheckboxSelectMultiple
    )
    others = LongTextField(
        label=_("Other words to mask"),
        required=False,
        longest=5000,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text=_("Copy them from the preview, one passage a line."),
    )
    with_replies = forms.BooleanField(label=_("Also publish new replies and promises"), required=False, initial=True)
    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, preview: Preview, **options: Any) -> None:
        initial = {"hidden": preview.proposed, "seen": preview.version}
        options["initial"] = initial
        super().__init__(*args, **options)
        self.preview = preview
        field: Any = self.fields["hidden"]
        field.choices = [(passage, labelled(kind, passage)) for passage, kind in preview.passages.items()]
        if not preview.passages:
            del self.fields["hidden"]
        if not preview.has_new_replies:
            del self.fields["with_replies"]

    def clean_others(self) -> list[str]:
        passages = [line.strip() for line in self.cleaned_data["others"].splitlines() if line.strip()]
        if absent := [passage for passage in passages if not self.preview.contains(passage)]:
            words = _("Not in the text: %(words)s. Copy the words exactly as they appear.")
            raise forms.ValidationError(words, params={"words": join_words(absent)})
        return passages

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        return data | {"hidden": {*data.get("hidden", ()), *data.get("others", ())}}
