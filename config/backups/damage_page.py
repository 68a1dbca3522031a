"""The one page of a site whose database is damaged or whose secret key is lost. It uses no database and no session."""

from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from pathlib import Path
from threading import Lock

from django.conf import settings
from django.core.files.uploadhandler import TemporaryFileUploadHandler
from django.http import HttpRequest, HttpResponse
from django.middleware.csrf import get_token
from django.template.loader import render_to_string
from django.utils import translation
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_deny
from django.views.decorators.csrf import csrf_protect
from django.views.decorators.debug import sensitive_post_parameters

from config.backups import copies, restoring
from config.backups.checksums import ASIDE
from config.backups.forms import RestoreForm
from documents.disk import DiskFull, is_disk_full
from documents.errors import Refusal
from evaluation.base.core.installation import damage
from evaluation.base.roster.views.set_up import sits_at_this_computer

RESTORE_PATH = "/damaged/"
_restoring = Lock()


class DamagedDatabase:
    """Answers every request with that page while the damage is marked, also the request that met it."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if damage.is_marked() and not request.path.startswith(str(settings.STATIC_URL)):
            return _answer(request)
        response = self.get_response(request)
        has_met_damage = response.status_code >= HTTPStatus.INTERNAL_SERVER_ERROR and damage.is_marked()
        return _answer(request) if has_met_damage else response


@never_cache
@xframe_options_deny
@sensitive_post_parameters()
def _answer(request: HttpRequest) -> HttpResponse:
    if getattr(request, "htmx", False) or request.headers.get("HX-Request") == "true":
        return HttpResponse(status=HTTPStatus.SERVICE_UNAVAILABLE, headers={"HX-Refresh": "true"})
    # many computers of Chinese offices are set to English, so only the reader's own choice counts
    with translation.override("en" if request.COOKIES.get(settings.LANGUAGE_COOKIE_NAME) == "en" else "zh-hans"):
        if damage.may_be_repaired():  # nobody has to choose anything for that
            with _restoring, suppress(OSError):
                restoring.request_restart()
        if restoring.waiting_folder().exists():
            return _restarting_page()
        if not _is_at_this_computer(request):
            return _page("backups/damaged.html")
        if request.method == "POST" and request.path == RESTORE_PATH:
            request.upload_handlers = [TemporaryFileUploadHandler(request)]
            return _restore(request)
        request.method = "GET"  # a form that met the damage is not read
        return _offer(request)


def _is_at_this_computer(request: HttpRequest) -> bool:
    """With HOST set to one address, the computer's own browser comes from that address and not from 127.0.0.1."""
    addresses = {request.META.get("SERVER_NAME"), request.META.get("REMOTE_ADDR"), request.get_host().split(":")[0]}
    return sits_at_this_computer(request) or (len(addresses) == 1 and not settings.BEHIND_PROXY)


@csrf_protect
def _offer(request: HttpRequest, form: RestoreForm | None = None, refusal: Refusal | None = None) -> HttpResponse:
    if restoring.waiting_folder().exists():
        return _restarting_page()
    return _page(
        "backups/damaged.html" if damage.is_database_marked() else "backups/key_lost.html",
        form=form or RestoreForm(),
        refusal=refusal,
        copy=copies.latest_good_copy(),
        aside=Path(settings.DATA_DIR) / ASIDE,
        restore_path=RESTORE_PATH,
        csrf_token=get_token(request),
    )


@csrf_protect
def _restore(request: HttpRequest) -> HttpResponse:
    form = RestoreForm(request.POST, request.FILES) if request.POST.get("from") == "file" else None
    try:
        with _restoring:
            if not restoring.waiting_folder().exists():
                prepare = _prepare if damage.is_database_marked() else _recover_secret_key
                prepare(request.POST.get("from", ""), form)
    except Refusal as refusal:
        return _offer(request, form, refusal)
    except OSError as error:
        if not is_disk_full(error):
            raise
        return _offer(request, form, DiskFull())
    return _offer(request, form)


def _prepare(source: str, form: RestoreForm | None) -> None:
    if form and form.is_valid():
        restoring.prepare_restore(**form.cleaned_data)
    elif source == "copy" and (copy := copies.latest_good_copy()):
        restoring.prepare_copy(copy)
    elif source == "nothing" and not copies.latest_good_copy():
        restoring.prepare_new_start()


def _recover_secret_key(source: str, form: RestoreForm | None) -> None:
    if form and form.is_valid():
        restoring.take_secret_key(**form.cleaned_data)
    elif source == "nothing":
        restoring.replace_secret_key()


def _restarting_page() -> HttpResponse:
    page = _page("backups/restoring.html" if restoring.has_backup_waiting() else "backups/repairing.html")
    page["Retry-After"] = "5"
    return page


def _page(template: str, **facts: object) -> HttpResponse:
    """Render without the request, whose context asks the database."""
    return HttpResponse(render_to_string(template, facts), status=HTTPStatus.SERVICE_UNAVAILABLE)
