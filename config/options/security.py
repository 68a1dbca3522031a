"""Settings that a level-2 security review (等保二级, GB/T 22239-2019) looks for.

Figures: at least 8 characters of 3 kinds, 5 failures, 30 minutes idle, 90 days (what assessors usually accept; the
standard names no figures). Each can be changed from the environment.
"""

from datetime import timedelta
from typing import Any

import environ


def security_settings(env: environ.Env, *, tls: bool, behind_proxy: bool) -> dict[str, Any]:
    """Cookies, transport, passwords, locks."""
    return {
        "SECURE_HSTS_SECONDS": 31_536_000 if tls else 0,  # a hall's plain http must stay reachable
        "SECURE_SSL_REDIRECT": False,  # the proxy's or the port's business
        "SECURE_PROXY_SSL_HEADER": ("HTTP_X_FORWARDED_PROTO", "https") if behind_proxy else None,
        "SECURE_CONTENT_TYPE_NOSNIFF": True,
        "SECURE_REFERRER_POLICY": "same-origin",
        "SECURE_CROSS_ORIGIN_OPENER_POLICY": "same-origin" if tls else None,  # browsers ignore it on plain http
        "X_FRAME_OPTIONS": "DENY",
        "SESSION_ENGINE": "evaluation.administration.account.sessions",
        "SESSION_COOKIE_SECURE": tls,
        "SESSION_COOKIE_HTTPONLY": True,
        "SESSION_COOKIE_SAMESITE": "Lax",
        "SESSION_COOKIE_AGE": 12 * 3600,  # a working day, however busy
        "SESSION_EXPIRE_AT_BROWSER_CLOSE": True,
        # a hall may go back to http, where no page can replace a secure cookie until the browser drops it
        **({"CSRF_COOKIE_AGE": None} if tls and not behind_proxy else {}),
        "CSRF_COOKIE_SECURE": tls,
        "CSRF_COOKIE_HTTPONLY": True,
        "CSRF_TRUSTED_ORIGINS": env.list("TRUSTED_ORIGINS", default=[]),
        "AUTH_PASSWORD_VALIDATORS": [
            {"NAME": "django.contrib.auth.password_validation.MinimumLengthValidator", "OPTIONS": {"min_length": 8}},
            {"NAME": "config.web.passwords.ThreeKindsValidator"},
            {"NAME": "config.web.passwords.WellKnownValidator"},
            {
                "NAME": "django.contrib.auth.password_validation.UserAttributeSimilarityValidator",
                "OPTIONS": {"user_attributes": ("username", "name", "phone", "email")},
            },
            {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
        ],
        "AXES_COOLOFF_TIME": timedelta(minutes=env.int("SIGN_IN_LOCK_MINUTES", default=30)),
        "AXES_HANDLER": "evaluation.administration.account.limits.Limits",
        "AXES_ENABLE_ACCESS_FAILURE_LOG": True,  # kept for six months (网络安全法), then deleted by a job
        "AXES_RESET_ON_SUCCESS": True,
        "AXES_LOCKOUT_CALLABLE": "evaluation.base.roster.views.signing.locked",
        "AXES_SENSITIVE_PARAMETERS": ["username", "ip_address", "password", "token", "secret", "pin", "code"],
        "AXES_VERBOSE": False,
    }


def directory_settings(env: environ.Env) -> dict[str, Any]:
    """The city's directory of people (OpenID Connect). Without a client there is none."""
    return {
        "OIDC_RP_CLIENT_SECRET": env("OIDC_CLIENT_SECRET", default=""),
        "OIDC_OP_AUTHORIZATION_ENDPOINT": env("OIDC_AUTHORIZE_URL", default=""),
        "OIDC_OP_TOKEN_ENDPOINT": env("OIDC_TOKEN_URL", default=""),
        "OIDC_OP_USER_ENDPOINT": env("OIDC_USER_URL", default=""),
        "OIDC_OP_JWKS_ENDPOINT": env("OIDC_KEYS_URL", default=""),
        "OIDC_ISSUER": env("OIDC_ISSUER", default=""),
        "OIDC_TOKEN_USE_BASIC_AUTH": env.bool("OIDC_BASIC_AUTH", default=False),
        "OIDC_RP_SIGN_ALGO": "RS256",
        "OIDC_RP_SCOPES": "openid profile",
        "OIDC_CREATE_USER": False,
        "OIDC_TIMEOUT": 10,
        "LOGIN_REDIRECT_URL_FAILURE": "/sign-in/?directory=no",
    }
