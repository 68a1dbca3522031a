"""Sends a message to a group chat bot: WeCom, DingTalk, Feishu, or the office's own gateway."""

import re
import socket
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.utils.translation import override

from evaluation.base.core.installation.phone_access import public_url
from evaluation.base.core.jobs import NotSent
from evaluation.base.core.wording import format_message
from workflows.notices.robots import ADDRESSES, KEYWORD, SIGNED, NotConfirmed, Robot

# the services of mainland offices, and plain JSON for a gateway inside the office's network
KINDS = frozenset({*ADDRESSES, "json", "jsons"})
ANSWERS_WITHIN = 5  # seconds
TOKEN_AND_SECRET = re.compile(r"([\w-]+)/?(?:[?&]secret=([\w-]+))?", re.ASCII)


def with_secret(address: str, secret: str) -> str:
    """Return the address with the signing secret appended, which is the form that is stored."""
    return f"{address}{'&' if '?' in address else '?'}secret={secret}" if secret else address


def robot(address: str) -> Any:
    """Return the bot for a webhook URL or an Apprise URL, or None if the service is not supported."""
    for service, beginning in ADDRESSES.items():
        if address.startswith(beginning) and (match := TOKEN_AND_SECRET.fullmatch(address.removeprefix(beginning))):
            token, secret = match.groups("")
            return Robot(service, token, secret) if service in SIGNED or not secret else None
    from apprise import Apprise  # noqa: PLC0415 - it takes its time, and few offices have a gateway

    plugin: Any = Apprise.instantiate(address, suppress_exceptions=True)
    if plugin is None or (kind := _kind(plugin)) not in KINDS:
        return None
    if kind == "dingtalk":
        return Robot(kind, plugin.token, plugin.secret or "", tuple(plugin.targets))
    return Robot(kind, plugin.key if kind == "wecombot" else plugin.token) if kind in ADDRESSES else plugin


def is_gateway(address: str) -> bool:
    """Return whether the address is the office's own gateway, which reports nothing but an HTTP status."""
    return not isinstance(robot(address), Robot)


def _kind(plugin: Any) -> str:
    schemes = plugin.secure_protocol or plugin.protocol
    return schemes if isinstance(schemes, str) else schemes[0]


def send(address: str, text: str, facts: Mapping[str, Any], link: str) -> None:
    """Send the message in the site's default language.

    Raise NotSent if the bot refused it or could not be reached, and NotConfirmed if the outcome is unknown.
    """
    receiver = robot(address)
    if receiver is None:
        raise NotSent(for_good=True)
    with override(settings.LANGUAGE_CODE):
        body = format_message(text, facts)
    if link:
        body = f"{body}\n{public_url()}{link}"
    if isinstance(receiver, Robot):
        receiver.post(body)
    elif not answers(receiver):
        raise NotSent
    elif not receiver.notify(title=KEYWORD, body=f"【{KEYWORD}】{body}", body_format="text"):
        raise NotConfirmed


def answers(plugin: Any) -> bool:
    """Return whether the gateway's host accepts a TCP connection. Nothing is sent."""
    url = urlsplit(getattr(plugin, "notify_url", "") or "")
    secure = url.scheme == "https" if url.hostname else bool(plugin.secure)
    host, port = (url.hostname, url.port) if url.hostname else (plugin.host, plugin.port)
    try:
        socket.create_connection((str(host), port or (443 if secure else 80)), timeout=ANSWERS_WITHIN).close()
    except OSError:
        return False
    return True
