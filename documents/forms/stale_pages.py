"""A page that was left open undoes nothing, and approves nothing unseen.

A form carries a signed token: the address of its page, and digests of what it showed. When it is sent,
`MergeStalePages` takes the lock, opens that page again as far as the form, and merges what is stored now into
`request.POST`. `saving` refuses a conflict, or runs the action under the same lock.
"""

from contextlib import contextmanager
from copy import copy
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, NamedTuple, cast
from urllib.parse import unquote

from django import forms
from django.core import signing
from django.db import OperationalError
from django.http import HttpResponse, QueryDict
from django.utils.datastructures import MultiValueDict
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from documents.busy import DatabaseBusy, is_busy
from documents.errors import Refusal
from documents.forms.locking import SaveLock
from documents.forms.merging import Control, Shown, controls_of, merge, parts_of, shown_by
from documents.forms.paging import carried_along, redirect_search, unpack_cells
from documents.forms.seen import is_mark
from documents.forms.signals import form_saved
from documents.rollback import atomic_with_files

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from django.http import HttpRequest

_SALT = "documents.stale_pages"  # pages that are open during an upgrade bear it
TOKEN = "page_token"  # noqa: S105 - the name of a hidden field


class EditConflict(Refusal):
    code = "edit_conflict"
    what = _("Not saved yet. This was changed after you opened the page, by someone else or in another window.")
    now = _("What you entered is still in the form. Check it and save again.")


class PageGone(Refusal):
    code = "page_gone"
    what = _("Nothing was saved.")
    why = _("The page has changed since you opened it, and no longer offers this form.")
    now = _("Copy any text that you want to keep. Then open the page again.")


class _Page(NamedTuple):
    """What a token says. `name` tells the forms of one page apart."""

    address: str
    name: str
    shown: Shown

    def signed(self) -> str:
        return signing.Signer(salt=_SALT).sign_object(self, compress=True)

    @classmethod
    def of(cls, data: Any) -> _Page | None:
        try:
            return cls(*signing.Signer(salt=_SALT).unsign_object(data.get(TOKEN, "")))
        except signing.BadSignature:
            return None


@dataclass(slots=True)
class _Sent:
    """A form that came with a token. `page` holds what is stored; it is None if that could not be compared."""

    as_sent: QueryDict  # before anything was merged into it
    lock: SaveLock = field(default_factory=SaveLock)
    page: _Page | None = None
    conflicts: dict[str, str] = field(default_factory=dict)
    missed_its_turn: bool = False  # the lock could not be had, so the form comes back as it was typed


class _Reopened(Exception):  # noqa: N818 - no fault: the view has come as far as is needed
    def __init__(self, form: forms.BaseForm) -> None:
        super().__init__()  # or whoever reads it as a text would draw the whole form
        self.form = form


class PageToken:
    """The hidden field. The first field of the form writes it; a form written by hand says `{{ form.page_token }}`."""

    def __init__(self, page: _Page, entered: QueryDict | None = None, *, is_paged: bool = False) -> None:
        self.page, self.entered, self.is_paged = page, entered, is_paged
        self.is_due = not is_paged  # a paged form ends with `after`

    def __str__(self) -> SafeString:
        self.is_due = False
        return format_html('<input type="hidden" name="{}" value="{}">', TOKEN, self.page.signed())

    __html__ = __str__

    def after(self, content: str) -> SafeString:
        """For the end of a paged form: what was entered on other pages, and the token of that and of `content`."""
        inputs, shown = carried_along(content, self.entered, self.page.shown)
        return format_html("{}{}", inputs, PageToken(self.page._replace(shown=shown)))


class TokenField(forms.BoundField):
    """Every field of the product, by the form renderer. So no template needs to name the token."""

    def __str__(self) -> SafeString:
        if not hasattr(self.form, TOKEN) and self.form.is_bound:
            _attach(self.form, _Page.of(self.form.data))
        token = getattr(self.form, TOKEN, None)
        written = SafeString(super().__str__())
        return format_html("{}{}", written, token) if token and token.is_due else written


def remember[F: forms.BaseForm](request: HttpRequest, form: F, name: str = "form", *, address: str = "") -> F:
    """Give a form its token, and return the form. `answer_form` does this for the form that it answers.

    Call it for a form that is sent to another view. Its `initial` must be what is stored. `address` is that of the
    page that shows it, if a POST may show it too.
    """
    sent = _sent(request)
    if form.is_bound:
        _attach(form, _Page.of(request.POST), request.POST)
    elif getattr(request, "_reopened_for", None) == name:
        raise _Reopened(form)
    elif (address or request.method != "POST") and (shown := shown_by(controls_of(form))):
        if sent and sent.page and sent.page.name == name and (carried := _Page.of(request.POST)):
            shown |= {key: carried.shown[key] for key in sent.conflicts if key in carried.shown}
        _attach(form, _Page(address or request.get_full_path(), name, shown))
    return form


def _attach(form: forms.BaseForm, page: _Page | None, entered: QueryDict | None = None) -> None:
    token = page and PageToken(page, entered, is_paged=getattr(form, "is_paged", False))
    for part in parts_of(form):
        setattr(part, TOKEN, token)


def _sent(request: HttpRequest) -> _Sent | None:
    return getattr(request, "_sent_form", None)


def is_merged(request: HttpRequest) -> bool:
    """Whether `request.POST` has been completed: then it has the rows of all pages of a paged form."""
    sent = _sent(request)
    return bool(sent and sent.page)


def as_sent(request: HttpRequest) -> QueryDict:
    """Return the form's fields as the browser sent them, without the stored values that were merged in."""
    sent = _sent(request)
    return sent.as_sent if sent else request.POST


def unlock(request: HttpRequest) -> None:
    """Let other saves go on. Call it before a page is drawn that saves nothing more."""
    if sent := _sent(request):
        sent.lock.release()


def conflict_in(request: HttpRequest) -> EditConflict | DatabaseBusy | None:
    """Both values of what two people changed. The caller shows them, and from then on the form may overwrite."""
    sent = _sent(request)
    if sent and sent.missed_its_turn:
        return DatabaseBusy()
    if sent is None or not sent.conflicts:
        return None
    lines, sent.conflicts = dict.fromkeys(filter(None, sent.conflicts.values())), {}
    cast("QueryDict", request.POST)[TOKEN] = sent.page.signed() if sent.page else ""  # in place: forms are bound to it
    is_button = sent.page and all(map(is_mark, sent.page.shown))
    return EditConflict(why="\n".join(lines), now=_("Look at the page as it is now, then decide.") if is_button else "")


@contextmanager
def saving(request: HttpRequest) -> Iterator[None]:
    """Run the action of a form under the lock of its comparison. Raises EditConflict, PageGone or DatabaseBusy."""
    sent = _sent(request)
    try:
        if conflict := conflict_in(request):
            raise conflict
        if sent and not sent.page:
            with atomic_with_files():  # tried and rolled back: the action's own refusal says better why
                yield
                raise PageGone
        yield
        form_saved.send(None, request=request)
    except OperationalError as error:
        if is_busy(error):
            raise DatabaseBusy from error
        raise
    finally:
        unlock(request)


class MergeStalePages:
    """Stands before the middleware that reads the user, so that a page opened again reads everything anew."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        try:
            return self.get_response(request)
        finally:
            unlock(request)

    def process_view(self, request: HttpRequest, view: object, *_arguments: object) -> HttpResponse | None:
        if request.method != "POST" or getattr(view, "csrf_exempt", False):
            return None
        request.POST = cast("Any", unpack_cells(request.POST))
        if not request.POST.get(TOKEN):
            return None
        if searched := redirect_search(request):
            return searched
        sent = vars(request)["_sent_form"] = _Sent(request.POST)
        if not (page := _Page.of(request.POST)):  # such as one signed with a former key: the form comes back without
            request.POST, sent.conflicts = cast("Any", request.POST.copy()), {"": ""}
            return None
        sent.missed_its_turn = not sent.lock.acquire(request, page.shown)
        if sent.missed_its_turn or (current := self._reopen(request, page)) is None:
            return None
        merged = merge(page.shown, request.POST, current)
        sent.page, sent.conflicts = page._replace(shown=shown_by(current)), merged.conflicts
        # until the person has seen a conflict, the token keeps the value that she began with
        unseen = {name: page.shown[name] for name in merged.conflicts if name in page.shown}
        is_partial = "HX-Request" in request.headers  # the rest of the page goes on showing the old values
        merged.data[TOKEN] = (page if is_partial else page._replace(shown=sent.page.shown | unseen)).signed()
        request.POST = cast("Any", merged.data)
        return None

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        if not isinstance(exception, _Reopened):
            return None
        vars(request)["_controls"] = controls_of(exception.form)
        return HttpResponse(status=HTTPStatus.NO_CONTENT)

    def _reopen(self, request: HttpRequest, page: _Page) -> dict[str, Control] | None:
        """The form as a GET of its page would show it now."""
        path, _mark, query = page.address.partition("?")
        visit = copy(request)
        visit.method, visit.path = "GET", unquote(path)
        visit.path_info = visit.path.removeprefix(request.path.removesuffix(request.path_info))
        visit.META = {**request.META, "REQUEST_METHOD": "GET", "QUERY_STRING": query}
        visit.GET, visit.POST = QueryDict(query), QueryDict()
        state = vars(visit)
        state.pop("_cached_user", None)
        state.update(_files=MultiValueDict(), _sent_form=None, _reopened_for=page.name)
        self.get_response(visit)
        return state.get("_controls")
