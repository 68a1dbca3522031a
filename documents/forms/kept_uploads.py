"""A form that comes back keeps its files: a browser cannot fill a file field in again.

When `UploadField` is shown with files, each is put into the file storage, and the page gets a ticked box for it. The
middleware turns the boxes that are still ticked into `request.FILES`, so a view cannot tell them from new uploads.

A photo may say where it was taken, and nobody has agreed to store it yet. So a file is encrypted for its sender, with
a key that is only in the box.

A save that has passed a chosen file by says so.
"""

import io
import logging
import re
import secrets
from contextlib import suppress
from datetime import timedelta
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, Final, NamedTuple, NoReturn

from django import forms
from django.contrib import messages
from django.core import signing
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import InMemoryUploadedFile, UploadedFile
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.translation import gettext_lazy as _
from nacl.exceptions import CryptoError
from nacl.secret import Aead

from documents.errors import Refusal
from documents.sandbox.limits import MEGABYTE

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from django.http import HttpRequest, HttpResponse
    from django.utils.safestring import SafeString

logger = logging.getLogger(__name__)

_SALT = "documents.kept_uploads"  # pages that are open during an upgrade bear it
FOLDER: Final = "kept-uploads"
"""Of the file storage. Backups leave it out."""
KEPT_FOR: Final = timedelta(hours=4)
ROOM: Final = {"account": 2000 * MEGABYTE, "visitor": 200 * MEGABYTE}
"""For all senders of a kind together. Visitors cannot fill the disk, nor take the room of the office."""
BOX: Final = "upload_token"
_MOST_FILES: Final = 2000  # of a kind: the folder is listed for each form
_STORED_NAME: Final = re.compile(r"(\d+)-(\d+)-(\w+)-(\w+)")


class UploadNotKept(Refusal):
    code = "upload.not_kept"
    status = 422
    what = _("The attached “%(name)s” was not kept.")
    now = _("Choose the file again.")


class MissingUpload(UploadedFile):  # type: ignore[type-arg]  # generic in the stubs only
    """A file of which only the name is left. Its field shows `refusal`, so the form is not saved without it."""

    def __init__(self, name: str, size: int, refusal: Refusal) -> None:
        super().__init__(name=name, size=size)
        self.refusal = refusal

    def read(self, *_given: Any, **_named: Any) -> NoReturn:
        raise self.refusal

    seek = chunks = read

    def close(self) -> None:
        """Nothing is open."""


class _Sender(NamedTuple):
    kind: str
    identity: bytes

    @classmethod
    def of(cls, request: HttpRequest) -> _Sender:
        if request.user.is_authenticated:
            return cls("account", f"account {request.user.pk}".encode())
        return cls("visitor", f"visitor {request.META.get('CSRF_COOKIE', '')}".encode())


class _Stored(NamedTuple):
    """All of it is in the name of the stored file, so that one listing tells what is there."""

    until: int  # Unix time
    size: int
    kind: str
    random: str

    @property
    def path(self) -> str:
        return f"{FOLDER}/{'-'.join(map(str, self))}"

    @property
    def is_expired(self) -> bool:
        return self.until <= timezone.now().timestamp()


class _Token(NamedTuple):
    """The value of a box."""

    field: str
    name: str
    content_type: str
    key: str
    stored: _Stored

    def signed(self) -> str:
        return signing.Signer(salt=_SALT).sign_object(self)

    @classmethod
    def of(cls, value: str) -> _Token | None:
        try:
            field, name, content_type, key, stored = signing.Signer(salt=_SALT).unsign_object(value)
        except signing.BadSignature:
            return None
        return cls(field, name, content_type, key, _Stored(*stored))


def delete_expired_uploads() -> None:
    _still_kept()


def _still_kept() -> list[_Stored]:
    """Deletes the others."""
    try:
        _folders, names = default_storage.listdir(FOLDER)
    except FileNotFoundError:
        return []
    kept = []
    for parts in filter(None, map(_STORED_NAME.fullmatch, names)):
        stored = _Stored(int(parts[1]), int(parts[2]), parts[3], parts[4])
        if stored.is_expired:
            default_storage.delete(stored.path)
        else:
            kept.append(stored)
    return kept


class _Keeper:
    """Keeps the files of one request, each once."""

    def __init__(self, sender: _Sender) -> None:
        self.sender = sender
        self.tokens: dict[UploadedFile[bytes], _Token | None] = {}
        self.sizes: list[int] | None = None  # of all that is kept for this kind of sender

    def token_for(self, field: str, file: UploadedFile[bytes]) -> _Token | None:
        """None if the file cannot be kept."""
        if file not in self.tokens:
            try:
                self.tokens[file] = self._keep(field, file)
            except Exception:  # each storage has errors of its own, and the page with what was typed must be shown
                logger.exception("an upload could not be kept")
                self.tokens[file] = None
        return self.tokens[file]

    def _keep(self, field: str, file: UploadedFile[bytes]) -> _Token | None:
        kind, size = self.sender.kind, file.size or 0
        if self.sizes is None:
            self.sizes = [stored.size for stored in _still_kept() if stored.kind == kind]
        if sum(self.sizes) + size > ROOM[kind] or len(self.sizes) >= _MOST_FILES:
            return None
        key = secrets.token_bytes(Aead.KEY_SIZE)
        stored = _Stored(int((timezone.now() + KEPT_FOR).timestamp()), size, kind, secrets.token_hex(12))
        file.seek(0)
        default_storage.save(stored.path, ContentFile(bytes(Aead(key).encrypt(file.read(), self.sender.identity))))
        self.sizes.append(size)
        return _Token(field, file.name or "", file.content_type or "", key.hex(), stored)

    def restore(self, token: _Token) -> UploadedFile[bytes]:
        data = None
        if not token.stored.is_expired:
            with suppress(FileNotFoundError, CryptoError), default_storage.open(token.stored.path) as encrypted:
                data = Aead(bytes.fromhex(token.key)).decrypt(encrypted.read(), self.sender.identity)
        if data is None:
            return MissingUpload(token.name, token.stored.size, UploadNotKept(name=token.name))
        file = InMemoryUploadedFile(io.BytesIO(data), token.field, token.name, token.content_type, len(data), None)
        self.tokens[file] = token
        return file


class KeptUploads:
    """Middleware. It stands after the one that reads the user."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if response.status_code == HTTPStatus.FOUND and (keeper := getattr(request, "_upload_keeper", None)):
            for file in untaken_files(request) if keeper.sender.kind == "account" else ():
                messages.warning(request, str(UploadNotKept(name=file.name)))
        return response

    def process_view(self, request: HttpRequest, view: object, *_arguments: object) -> None:
        if request.method != "POST" or getattr(view, "csrf_exempt", False) or hasattr(request, "_upload_keeper"):
            return
        tokens = [token for value in dict.fromkeys(request.POST.getlist(BOX)) if (token := _Token.of(value))]
        if not tokens and not request.FILES:
            return
        keeper = vars(request)["_upload_keeper"] = _Keeper(_Sender.of(request))
        chosen_again = {(field, file.name, file.size) for field, files in request.FILES.lists() for file in files}
        for token in reversed(tokens):
            if (token.field, token.name, token.stored.size) not in chosen_again:
                # before the new files: a field for one file takes the last
                request.FILES.setlist(token.field, [keeper.restore(token), *request.FILES.getlist(token.field)])
        for _field, files in request.FILES.lists():
            for file in files:
                vars(file)["_keeper"] = keeper


def mark_taken(file: object) -> None:
    """Note that a field has taken this file. `UploadField` does so by itself."""
    if isinstance(file, UploadedFile):
        vars(file)["_is_taken"] = True


def untaken_files(request: HttpRequest) -> list[UploadedFile[bytes]]:
    """Return the files of this request that no field has taken."""
    return [file for _field, files in request.FILES.lists() for file in files if not hasattr(file, "_is_taken")]


class BoundUpload(forms.BoundField):
    """Shows the files that came with the form, before the control for new ones."""

    def as_widget(self, widget: Any = None, attrs: Any = None, only_initial: bool = False) -> SafeString:  # noqa: FBT001, FBT002 - Django's signature
        lines = format_html_join("", "{}", ((self._line(*sent),) for sent in self._sent_files()))
        return format_html("{}{}", "" if only_initial else lines, super().as_widget(widget, attrs, only_initial))

    def build_widget_attrs(self, attrs: Any, widget: Any = None) -> dict[str, Any]:
        has_file = any(token for _file, token in self._sent_files())
        return super().build_widget_attrs(attrs, widget) | ({"required": False} if has_file else {})

    def _sent_files(self) -> Iterator[tuple[UploadedFile[bytes], _Token | None]]:
        """Not a single file that its field has refused: it would only be refused again.

        A form that was not checked, because the button of another part was pressed, shows those that nobody took.
        """
        sent = self.data
        for file in sent if isinstance(sent, list) else [] if self.errors else [sent]:
            keeper = getattr(file, "_keeper", None)
            if keeper and (self.form.is_bound or not hasattr(file, "_is_taken")):
                is_usable = not isinstance(file, MissingUpload) and 0 < file.size <= vars(self.field)["largest"]
                yield file, keeper.token_for(self.html_name, file) if is_usable else None

    def _line(self, file: UploadedFile[bytes], token: _Token | None) -> str:
        if token is None:
            is_told = any(f"“{file.name}”" in error for error in self.errors)
            return "" if is_told else format_html('<span class="errorlist">{}</span>', UploadNotKept(name=file.name))
        return format_html(
            '<label class="check"><input type="checkbox" name="{}" value="{}" data-kept-for="{}" checked> '
            "<span>{}</span></label>",
            BOX,
            token.signed(),
            self.html_name,
            _("Keep the attached “%(name)s”") % {"name": file.name},
        )
