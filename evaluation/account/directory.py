"""Sign-in through the city's directory (OpenID Connect), where the installation names one."""

from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_not_required
from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponseBase
from mozilla_django_oidc.auth import OIDCAuthenticationBackend
from mozilla_django_oidc.views import OIDCAuthenticationCallbackView, OIDCAuthenticationRequestView

from evaluation.account.signing_in import password_typed
from evaluation.roster.backend import Accounts
from evaluation.roster.models import User


class Directory(OIDCAuthenticationBackend):  # type: ignore[misc]  # the library has no types
    """Signs in the account with the same username. Never creates accounts; the office does that."""

    get_user = Accounts.get_user  # a closed account is closed here, too

    def verify_claims(self, claims: dict[str, Any]) -> bool:
        return bool(claims.get(settings.OIDC_USERNAME_CLAIM))

    def filter_users_by_claims(self, claims: dict[str, Any]) -> QuerySet[User]:
        """Exclude card-only accounts: their pinyin username may belong to a namesake in the directory."""
        named = User.objects.filter(username=claims[settings.OIDC_USERNAME_CLAIM])
        return named.exclude(password__startswith=UNUSABLE_PASSWORD_PREFIX)


class SignInRequestView(OIDCAuthenticationRequestView):  # type: ignore[misc]  # as above
    def get_extra_params(self, request: HttpRequest) -> dict[str, str]:
        return {"prompt": "login"} if request.user.is_authenticated else {}  # the password again


class CallbackView(OIDCAuthenticationCallbackView):  # type: ignore[misc]  # as above
    def login_success(self) -> HttpResponseBase:
        """Mark the password as fresh here, because the library skips login for a user already signed in."""
        response: HttpResponseBase = super().login_success()
        password_typed(self.request)
        return response


@login_not_required
def ask_directory(request: HttpRequest) -> HttpResponseBase:
    return _answer(SignInRequestView, request)


@login_not_required
def back_from_directory(request: HttpRequest) -> HttpResponseBase:
    return _answer(CallbackView, request)


def _answer(view: Any, request: HttpRequest) -> HttpResponseBase:
    if not settings.OIDC_RP_CLIENT_ID:
        raise Http404
    response: HttpResponseBase = view.as_view()(request)
    return response
