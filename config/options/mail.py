"""Settings of the mail server."""

import smtplib
from typing import Any
from urllib.parse import quote

import environ

SSL_PORTS = (465, 994)  # encrypted from the first byte; 994 is NetEase's second
TIMEOUT = 20  # seconds


def mail_settings(env: environ.Env) -> dict[str, Any]:
    """EMAIL_URL=smtp+ssl://user:authorisation-code@host:465. User and code may be written as they are."""
    scheme, _slashes, rest = env.str("EMAIL_URL", default="").partition("://")
    if scheme.startswith("smtp") and "@" in rest:
        account, _at, server = rest.rpartition("@")
        rest = f"{quote(account, safe=':%')}@{server}"
    chosen: dict[str, Any] = env.email_url_config(f"{scheme or 'dummymail'}://{rest}")
    user = chosen["EMAIL_HOST_USER"] or ""
    options = _server_options(chosen) if scheme.startswith("smtp") else {}
    if scheme == "filemail":
        options = {"file_path": chosen["EMAIL_FILE_PATH"]}
    return {
        "MAILERS": {"default": {"BACKEND": chosen["EMAIL_BACKEND"], "OPTIONS": options}},
        # most providers refuse any sender but the account itself
        "DEFAULT_FROM_EMAIL": env("EMAIL_FROM", default=user if "@" in user else "duty@localhost"),
    }


def _server_options(chosen: dict[str, Any]) -> dict[str, Any]:
    uses_ssl = bool(chosen.get("EMAIL_USE_SSL")) or chosen["EMAIL_PORT"] in SSL_PORTS
    return {
        "host": chosen["EMAIL_HOST"],
        "port": chosen["EMAIL_PORT"] or (smtplib.SMTP_SSL_PORT if uses_ssl else smtplib.SMTP_PORT),
        "username": chosen["EMAIL_HOST_USER"],
        "password": chosen["EMAIL_HOST_PASSWORD"],
        "use_ssl": uses_ssl,
        "use_tls": bool(chosen.get("EMAIL_USE_TLS")) and not uses_ssl,
        "timeout": TIMEOUT,
    }
