"""The limits of uploads and typed texts, and the form fields that keep them. docs/reference/limits.md lists them."""

from functools import partial
from typing import Any, Final

from django import forms
from django.core.files.uploadedfile import UploadedFile
from django.utils.functional import lazy
from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.forms.kept_uploads import BoundUpload, MissingUpload, mark_taken
from documents.sandbox.limits import MAX_FILE, MEGABYTE

LONG_TEXT: Final = 20_000
"""Characters of a note, a reason or a list of names."""
WHOLE_TEXT: Final = 500_000
"""Characters of a report, a plan or a law."""
PASTED_TABLE: Final = 2_000_000
MAX_REQUEST: Final = 200 * MEGABYTE
"""All files of one form."""
MAX_PHOTOS: Final = 128 * MEGABYTE
"""All photos and scans of one form: they are held in memory."""


class UploadsTooLarge(Refusal):
    code = "upload.too_large"
    status = 413
    what = _("Nothing was saved.")
    why = _("The files together are larger than the limit of %(limit)s MB.")
    now = _("Upload fewer or smaller files at a time.")


class DroppedUpload(MissingUpload):
    """A file that went past the limit of its request. Only its name and size were kept."""

    def __init__(self, name: str, size: int, limit: int) -> None:
        super().__init__(name, size, UploadsTooLarge(limit=limit // MEGABYTE))


class UploadField(forms.FileField):
    """Refuses a file of more than `largest` bytes before it is read. Browsers are told, and do not send it.

    A form that comes back keeps the file (`documents.forms.kept_uploads`), unless it `is_secret`.
    """

    def __init__(self, *, largest: int = MAX_FILE, is_secret: bool = False, **options: Any) -> None:
        self.largest = largest
        self.bound_field_class = None if is_secret else BoundUpload
        super().__init__(**options)

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:
        words = lazy(_too_large, str)("{name}", self.largest)
        return {**super().widget_attrs(widget), "data-largest": self.largest, "data-too-large": words}

    def to_python(self, data: Any) -> Any:
        check_upload(data, self.largest)
        return super().to_python(data)

    def has_changed(self, initial: Any, data: Any) -> bool:
        """A field for several files gives an empty list if none was chosen."""
        return super().has_changed(initial, data or None)


class LongTextField(forms.CharField):
    """Refuses more than `longest` characters. A line break, which browsers send as two, is one and is kept as one."""

    def __init__(self, *, longest: int = LONG_TEXT, **options: Any) -> None:
        self.longest = longest
        super().__init__(**options)

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:
        is_typed = isinstance(widget, forms.Textarea | forms.TextInput)
        return super().widget_attrs(widget) | ({"data-longest": self.longest} if is_typed else {})

    def to_python(self, value: Any) -> str | None:
        return super().to_python(value.replace("\r\n", "\n") if isinstance(value, str) else value)

    def has_changed(self, initial: Any, data: Any) -> bool:
        """Stored texts may have either kind of line break."""
        return super().has_changed(self.to_python(initial), data)

    def validate(self, value: str) -> None:
        super().validate(value)
        check_text(value, self.longest)


def check_upload(file: object, largest: int) -> None:
    """Raises ValidationError."""
    mark_taken(file)
    if isinstance(file, UploadedFile) and (file.size or 0) > largest:
        raise forms.ValidationError(_too_large(file.name or "", largest), code="too_large")
    if isinstance(file, MissingUpload):
        raise forms.ValidationError(str(file.refusal), code="too_large")


def check_text(text: str, longest: int) -> None:
    """A line break counts once, though browsers send two characters. Raises ValidationError."""
    length = len(text) - text.count("\r\n")
    if length > longest:
        raise forms.ValidationError(too_long_message(length, longest), code="too_long")


def too_long_message(length: int | str, longest: int | str) -> str:
    """Also called with placeholders, which the browser or Django fills in."""
    return _("The text has %(length)s characters. The limit is %(room)s.") % {"length": length, "room": longest}


def limit_other_fields(form: forms.BaseForm) -> None:
    """Give the usual limit to the fields without one, such as those that a form adds for each row."""
    too_long = too_long_message("%(show_value)s", "%(limit_value)s")
    for name, field in form.fields.items():
        if getattr(field, "max_length", None) and isinstance(field, forms.CharField):
            field.error_messages.setdefault("max_length", too_long)
        is_typed = type(field) is forms.CharField and not field.widget.is_hidden
        if is_typed and getattr(field, "max_length", None) is None:
            longest = PASTED_TABLE if name == "pasted" else LONG_TEXT
            field.validators = [*field.validators, partial(check_text, longest=longest)]
        elif type(field) is forms.FileField:
            field.validators = [*field.validators, partial(check_upload, largest=MAX_FILE)]


def _too_large(name: str, largest: int) -> str:
    words = _("“%(name)s” is larger than the limit of %(limit)s MB. Choose a smaller file, or split it.")
    return words % {"name": name, "limit": largest // MEGABYTE}
