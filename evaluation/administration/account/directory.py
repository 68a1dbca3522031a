"""Sign-in through the city's directory (OpenID Connect), where the installation names one."""

import logging
from typing import Any
from urllib.parse import urlsplit

import jwt
import requests
from django.conf import settings
from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.core.exceptions import SuspiciousOperation
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from mozilla_django_oidc.auth import OIDCAuthenticationBackend
from mozilla_django_oidc.views import OIDCAuthenticationCallbackView, OIDCAuthenticationRequestView

from evaluation.administration.account.signing_in import password_typed
from evaluation.base.roster.backend import Accounts
from evaluation.base.roster.models import User

logger = logging.getLogger(__name__)
CLOCK_DIFFERENCE = 60  # seconds by which the directory's clock may differ from ours


class Directory(OIDCAuthenticationBackend):  # type: ignore[misc]  # the library has no types
    """Signs in the account with the same username. Never creates accounts; the office does that."""

    get_user = Accounts.get_user  # a closed account is closed here, too

    def retrieve_matching_jwk(self, token: str) -> jwt.PyJWK:
        """A directory with a single key need not name it (OpenID Connect Core 10.1)."""
        answer = requests.get(self.OIDC_OP_JWKS_ENDPOINT, timeout=self.get_settings("OIDC_TIMEOUT"))
        answer.raise_for_status()
        wanted = jwt.get_unverified_header(token).get("kid")
        keys = [key for key in jwt.PyJWKSet.from_dict(answer.json()).keys if key.public_key_use in {None, "sig"}]
        named = [key for key in keys if key.key_id == wanted and key.algorithm_name == self.OIDC_RP_SIGN_ALGO]
        if named:
            return named[-1]
        if len(keys) == 1 and None in {wanted, keys[0].key_id}:
            return keys[0]
        raise jwt.InvalidKeyError("the directory does not list the key of its token")

    def get_payload_data(self, token: str, key: jwt.PyJWK | str) -> dict[str, Any]:
        """The library checks the signature alone. These are the checks of OpenID Connect Core 3.1.3.7."""
        claims = jwt.decode(
            token,
            key,
            algorithms=[self.OIDC_RP_SIGN_ALGO],
            audience=self.OIDC_RP_CLIENT_ID,
            leeway=CLOCK_DIFFERENCE,
            options={"require": ["iss", "sub", "aud", "exp"]},
        )
        if claims.get("azp", self.OIDC_RP_CLIENT_ID) != self.OIDC_RP_CLIENT_ID:
            raise jwt.InvalidAudienceError("the token was issued to another client")
        if not self._is_our_issuer(str(claims["iss"])):
            raise jwt.InvalidIssuerError(f"the issuer {claims['iss']!r} is not OIDC_ISSUER")
        return claims

    def _is_our_issuer(self, issuer: str) -> bool:
        """Where the installation names no issuer, it must be on the site of the directory's own addresses."""
        if named := self.get_settings("OIDC_ISSUER", ""):
            return bool(issuer == named)
        addresses = (self.get_settings("OIDC_OP_AUTHORIZATION_ENDPOINT"), self.OIDC_OP_TOKEN_ENDPOINT)
        return urlsplit(issuer)[:2] in {urlsplit(address)[:2] for address in addresses}

    def get_userinfo(self, access_token: str, id_token: str, payload: dict[str, Any]) -> dict[str, Any]:
        """The name must be that of the person whom the token is about (Core 5.3.2)."""
        claims: dict[str, Any] = super().get_userinfo(access_token, id_token, payload)
        if str(claims.get("sub")) != payload["sub"]:
            raise jwt.InvalidTokenError("the token and the user's details are about different people")
        return claims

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
    def get(self, request: HttpRequest) -> HttpResponseBase:
        """Whatever goes wrong leads to a sentence on the sign-in page; the reason goes to the operator's log."""
        try:
            response: HttpResponseBase = super().get(request)
        except requests.RequestException as error:
            status = error.response.status_code if error.response is not None else type(error).__name__
            logger.warning("Single sign-on: the directory did not answer properly (%s)", status)
            return redirect(f"{reverse('sign_in')}?directory=unreachable")
        except (jwt.PyJWTError, SuspiciousOperation, AttributeError) as error:  # the last: JSON that is no object
            logger.warning("Single sign-on: the directory's answer was refused: %s", error)
            return redirect(f"{reverse('sign_in')}?directory=refused")
        return response

    def login_success(self) -> HttpResponseBase:
        """Mark the password as fresh here, because the library skips login for a user already signed in."""
        response: HttpResponseBase = super().login_success()
        password_typed(self.request)
        return response
