"""The addresses of sign-in through a directory. Its libraries are large, so they load when somebody uses it."""

from django.conf import settings
from django.contrib.auth.decorators import login_not_required
from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.module_loading import import_string


@login_not_required
def ask_directory(request: HttpRequest) -> HttpResponseBase:
    return _answer("SignInRequestView", request)


@login_not_required
def back_from_directory(request: HttpRequest) -> HttpResponseBase:
    return _answer("CallbackView", request)


def _answer(view: str, request: HttpRequest) -> HttpResponseBase:
    if not settings.OIDC_RP_CLIENT_ID:
        raise Http404
    response: HttpResponseBase = import_string(f"{__package__}.directory.{view}").as_view()(request)
    return response
