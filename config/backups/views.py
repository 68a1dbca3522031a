from http import HTTPStatus
from pathlib import Path

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_not_required
from django.core.exceptions import ValidationError
from django.core.files.uploadhandler import TemporaryFileUploadHandler
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt, csrf_protect
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from config.backups import file as backup
from config.backups import keys, routine, second_place
from config.backups.errors import FilesMissing, KeyKeptByServer, KeyOutdated
from config.backups.forms import (
    BackupForm,
    KeepKeyForm,
    KeyForm,
    PasswordForm,
    ReplaceKeyForm,
    RestoreForm,
    SecondPlaceForm,
)
from config.backups.restoring import prepare_restore, waiting_folder
from config.backups.saving import log_everywhere, send_backup
from config.backups.second_place import Location
from config.backups.shelf import Saved
from documents.forms.answering import answer_form, posted
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.views.keepers import backup_keeper_of
from evaluation.base.roster.views.set_up import turned_away
from workflows.health import backup_checks, is_backed_up_since, key_replaced, last_run

OFFERED = "backup_key"  # session: the public half of a key that was shown and is not in use yet
SENDING = "backup_sending"  # session: when the download of a backup began, in seconds


def _keeper(request: MemberRequest) -> Membership:
    """In whichever role the person is working: on a laptop one clerk has them all."""
    by = backup_keeper_of(request)
    if by is None:
        raise Http404
    return by


def _laptops_keeper(request: MemberRequest) -> Membership:
    """On servers the operator chooses the second place."""
    if not settings.KEEPS_COPIES:
        raise Http404
    return _keeper(request)


def _mark_in_use() -> str:
    return keys.mark_of(public) if (public := keys.key_in_use()) else ""


@sensitive_post_parameters()
@require_http_methods(["GET", "POST"])
def back_up(request: MemberRequest) -> HttpResponseBase:
    by = _keeper(request)
    if request.method == "GET" and not keys.key_in_use():
        return redirect("backup_key")
    if request.method == "GET":
        is_sent = SENDING in request.session and is_backed_up_since(request.session[SENDING])
        if "sent" in request.GET:  # a download leaves the page as it is, so its script asks
            return HttpResponse(status=HTTPStatus.OK if is_sent else HTTPStatus.NO_CONTENT)
        request.session.pop(SENDING, None)
        if is_sent:
            messages.success(request, _("The backup is made. Copy it from your Downloads folder to a USB stick."))

    def send(*, accept_missing: bool, **_password: object) -> HttpResponseBase:
        download = send_backup(by, accept_missing=accept_missing)
        request.session[SENDING] = timezone.now().timestamp()
        return download

    return answer_form(
        request,
        send,
        BackupForm(request),
        template="backups/back_up.html",
        facts=lambda: {
            "mark": _mark_in_use(),
            "signs": list(backup_checks(may_save=True)),
            "files_missing": FilesMissing.code,
            "keeps_copies": settings.KEEPS_COPIES,
            "place": second_place.chosen_folder(),
            "is_connected": bool(second_place.present_folder()),
            "has_file": bool(last_run("backup")),
        },
        then=lambda download: download,
    )


@sensitive_post_parameters()
@require_http_methods(["GET", "POST"])
def backup_key(request: MemberRequest) -> HttpResponse:
    """Show a new key. Backups use it only once its owner has said that it is kept."""
    _keeper(request)
    mark = _mark_in_use()

    def offer(**_confirmed: object) -> HttpResponse:
        if mark and settings.BEHIND_PROXY:
            raise KeyKeptByServer
        return _offer_key(request)

    form = ReplaceKeyForm(request) if mark else PasswordForm(request)
    facts = {"mark": mark, "is_spoilt": keys.is_key_spoilt()}
    return answer_form(request, offer, form, template="backups/new_key.html", facts=facts, then=lambda sheet: sheet)


def _offer_key(request: MemberRequest) -> HttpResponse:
    key = keys.new_key()
    request.session[OFFERED] = keys.public_half(key)
    facts = _sheet(key) | {"form": KeepKeyForm(initial={"key": key})}
    return render(request, "backups/key_sheet.html", facts)


def _sheet(key: str) -> dict[str, object]:
    return {"groups": keys.groups_of(key), "mark": keys.mark_of(keys.public_half(key))}


@sensitive_post_parameters()
@require_POST
def keep_backup_key(request: MemberRequest) -> HttpResponse:
    """The buttons of the key's sheet: save it as a file, or put it into use."""
    by, key = _keeper(request), keys.read_key(request.POST.get("key", ""))
    if key is None or keys.public_half(key) not in {request.session.get(OFFERED), keys.key_in_use()}:
        raise KeyOutdated
    public = keys.public_half(key)
    if "file" in request.POST:
        name = content_disposition_header(as_attachment=True, filename=f"backup-key{keys.mark_of(public)}.txt")
        return HttpResponse(keys.key_file(key), "text/plain; charset=utf-8", headers={"Content-Disposition": name})

    def use(**_confirmed: object) -> None:
        if public != keys.key_in_use():
            log_everywhere(by, "backup.set_key", key=keys.mark_of(public), former=_mark_in_use())
            if backup.PUBLIC_KEY.exists():
                key_replaced()
            backup.use_key(public)
        request.session.pop(OFFERED, None)

    if settings.KEEPS_COPIES:
        message, then = _("The key is in use."), reverse("second_place")
    else:
        message, then = _("The key is in use. Now save a backup."), reverse("back_up")
    return answer_form(
        request,
        use,
        KeepKeyForm(request.POST),
        template="backups/key_sheet.html",
        facts=_sheet(key),
        message=message,
        then=redirect(then),
    )


@require_http_methods(["GET", "POST"])
def choose_second_place(request: MemberRequest) -> HttpResponse:
    by = _laptops_keeper(request)
    if not keys.key_in_use():
        return redirect("backup_key")

    def choose(*, place: Path, replacing: Saved | None, said_off_the_disk: bool | None) -> None:
        folder = second_place.choose(place, replacing=replacing, said_off_the_disk=said_off_the_disk)
        routine.request_delivery()
        log_everywhere(by, "backup.set_second_place", folder=str(folder))
        if second_place.location() == Location.OFF_THE_DISK:
            messages.success(request, _("From now on every backup is also written there, whenever it is connected."))
        else:
            words = _("Backups are written to that folder. It is on this computer's disk, so copy it to a USB stick.")
            messages.warning(request, words)

    return answer_form(
        request,
        choose,
        SecondPlaceForm(posted(request), drives=second_place.drives_to_offer()),
        template="backups/second_place.html",
        facts={"place": second_place.chosen_folder()},
        then=redirect("back_up"),
    )


@require_POST
def carried_away(request: MemberRequest) -> HttpResponse:
    """The clerk says that a backup has left the computer, which the program cannot see."""
    by = _keeper(request)
    second_place.note_carried_away()
    log_everywhere(by, "backup.carry_away")
    return redirect("back_up")


@sensitive_post_parameters()
@require_http_methods(["GET", "POST"])
def check_backup_key(request: MemberRequest) -> HttpResponse:
    """A lost key can be replaced as long as this computer works, so its loss should be noticed before that ends."""
    _keeper(request)

    def check(*, key: str) -> None:
        if (public := keys.public_half(key)) != keys.key_in_use():
            raise ValidationError(
                _("This is key %(mark)s. New backups do not use it.") % {"mark": keys.mark_of(public)}
            )
        messages.success(request, _("This is the right key. Put it back in a safe place."))

    form = KeyForm(posted(request), request.FILES or None)
    facts = {"mark": _mark_in_use()}
    return answer_form(request, check, form, template="backups/check_key.html", facts=facts, then=redirect("back_up"))


@login_not_required
@csrf_exempt  # checked in `_restore`: that reads the upload, and only who passes the guard may send one of any size
@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "POST"])
def restore_backup(request: HttpRequest) -> HttpResponse:
    if refused := turned_away(request):
        return refused
    if waiting_folder().exists():  # not 200: the page asks until the site is back
        return render(request, "backups/restoring.html", status=HTTPStatus.CONFLICT)
    request.upload_handlers = [TemporaryFileUploadHandler(request)]
    return _restore(request)


@csrf_protect
def _restore(request: HttpRequest) -> HttpResponse:
    return answer_form(
        request,
        prepare_restore,
        RestoreForm(posted(request), request.FILES or None),
        template="backups/restore.html",
        then=lambda _nothing: render(request, "backups/restoring.html"),
    )
