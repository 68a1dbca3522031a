"""One message to the robot of a work group: WeCom, DingTalk, Feishu (or a gateway of the office's own)."""

import re
import socket
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.utils.translation import override

from evaluation.base.core.installation.door import public_url
from evaluation.base.core.jobs import NotSent
from evaluation.base.core.wording import format_message
from workflows.notices.robots import ADDRESSES, KEYWORD, SIGNED, NotConfirmed, Robot

# the services of mainland offices, and plain JSON for a gateway inside the office's network
KINDS = frozenset({*ADDRESSES, "json", "jsons"})
ANSWERS_WITHIN = 5  # seconds
TOKEN_AND_SECRET = re.compile(r"([\w-]+)/?(?:[?&]secret=([\w-]+))?", re.ASCII)


def with_secret(address: str, secret: str) -> str:
    """The address as it is stored."""
    return f"{address}{'&' if '?' in address else '?'}secret={secret}" if secret else address


def robot(address: str) -> Any:
    """The robot behind an address as its service shows it (https://…) or as apprise writes it; None if unknown."""
    for service, beginning in ADDRESSES.items():
        if address.startswith(beginning) and (match := TOKEN_AND_SECRET.fullmatch(address.removeprefix(beginning))):
            token, secret = match.groups("")
            return Robot(service, token, secret) if service in SIGNED or not secret else None
    from apprise import Apprise  # noqa: PLC0415 - it takes its time, and few offices have a gateway

    known: Any = Apprise.instantiate(address, suppress_exceptions=True)
    if known is None or (kind := _kind(known)) not in KINDS:
        return None
    if kind == "dingtalk":
        return Robot(kind, known.token, known.secret or "", tuple(known.targets))
    return Robot(kind, known.key if kind == "wecombot" else known.token) if kind in ADDRESSES else known


def is_gateway(address: str) -> bool:
    """Of its answer only the HTTP status is read."""
    return not isinstance(robot(address), Robot)


def _kind(found: Any) -> str:
    schemes = found.secure_protocol or found.protocol
    return schemes if isinstance(schemes, str) else schemes[0]


def send(address: str, text: str, facts: Mapping[str, Any], link: str) -> None:
    """Send the sentence in Chinese. Raises NotSent if it was refused or not reached, NotConfirmed without an answer."""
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


def answers(found: Any) -> bool:
    """Whether the robot's host takes a connection. Nothing is sent."""
    url = urlsplit(getattr(found, "notify_url", "") or "")
    secure = url.scheme == "https" if url.hostname else bool(found.secure)
    host, port = (url.hostname, url.port) if url.hostname else (found.host, found.port)
    try:
        socket.create_connection((str(host), port or (443 if secure else 80)), timeout=ANSWERS_WITHIN).close()
    except OSError:
        return False
    return True
