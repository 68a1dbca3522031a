"""Clients for the bots of WeCom, DingTalk and Feishu. Each reports errors with HTTP 200 and a code in the body."""

import hmac
import json
from base64 import b64encode
from dataclasses import dataclass, field
from datetime import timedelta
from http import HTTPStatus
from time import time
from typing import Any
from urllib.error import HTTPError, URLError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

from evaluation.base.core.jobs import NotSent

# A webhook URL is one of these prefixes followed by the bot's token.
ADDRESSES = {
    "wecombot": "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=",
    "dingtalk": "https://oapi.dingtalk.com/robot/send?access_token=",
    "feishu": "https://open.feishu.cn/open-apis/bot/v2/hook/",
}
SIGNED = frozenset({"dingtalk", "feishu"})
TOO_FAST = {"wecombot": {45009, 45033}, "dingtalk": {130101, 410100}, "feishu": {11232}}
BUSY = -1  # "system busy", at WeCom and DingTalk
BLOCKED_FOR = timedelta(minutes=11)  # DingTalk blocks a bot for ten minutes if it posts too fast
KEYWORD = "人大履职"  # put in every message, for bots that require a keyword
LONGEST = 2048  # WeCom's limit in bytes; the other services allow more
ANSWERS_WITHIN = 10  # seconds


class NotConfirmed(Exception):  # noqa: N818 - an answer of the outside world
    """The bot did not confirm the message, so it may or may not have been posted."""


@dataclass(frozen=True)
class Robot:
    service: str
    token: str = field(repr=False)
    secret: str = field(default="", repr=False)
    mentions: tuple[str, ...] = ()  # mobile numbers to @-mention; DingTalk only

    def post(self, text: str) -> None:
        """Post the text. Raise NotSent if it was certainly not posted; after any other error the outcome is unknown."""
        address, body = self._request(f"【{KEYWORD}】{text}".encode()[:LONGEST].decode(errors="ignore"))
        request = Request(address, json.dumps(body).encode(), {"Content-Type": "application/json"})  # noqa: S310 - one of ADDRESSES
        try:
            with urlopen(request, timeout=ANSWERS_WITHIN) as response:  # noqa: S310 - as above
                status, content = response.status, response.read()
        except HTTPError as error:
            with error:
                status, content = error.code, error.read()
        except URLError as error:  # while connecting or writing
            raise NotSent(str(error.reason)) from None
        self._check(status, content)

    def _request(self, text: str) -> tuple[str, dict[str, Any]]:
        address = ADDRESSES[self.service] + self.token
        if self.service == "feishu":  # Feishu signs an empty message, with the time and the secret as the key
            seconds = str(int(time()))
            signed = {"timestamp": seconds, "sign": _signature(f"{seconds}\n{self.secret}", "")} if self.secret else {}
            return address, {"msg_type": "text", "content": {"text": text}, **signed}
        if self.secret:
            stamp = str(int(time() * 1000))
            address += "&" + urlencode({"timestamp": stamp, "sign": _signature(self.secret, f"{stamp}\n{self.secret}")})
        mentioned = {"at": {"atMobiles": self.mentions}} if self.mentions else {}
        return address, {"msgtype": "text", "text": {"content": text}, **mentioned}

    def _check(self, status: int, content: bytes) -> None:
        code, message = _answer(content)
        if code == 0:
            return
        reason = f"HTTP {status}" if code is None else f"{code} {message}".replace(self.token, "…")
        if status == HTTPStatus.TOO_MANY_REQUESTS or code in TOO_FAST[self.service]:
            raise NotSent(reason, wait=BLOCKED_FOR)
        if code is None and not HTTPStatus.BAD_REQUEST <= status < HTTPStatus.INTERNAL_SERVER_ERROR:
            raise NotConfirmed(reason)
        raise NotSent(reason, for_good=code != BUSY)


def _signature(key: str, text: str) -> str:
    return b64encode(hmac.digest(key.encode(), text.encode(), "sha256")).decode()


def _answer(content: bytes) -> tuple[int | None, str]:
    """Return the code and message in the response. The code is None if something else answered, such as a proxy."""
    try:
        answer = json.loads(content)
        code = next(answer[name] for name in ("errcode", "code", "StatusCode") if name in answer)
        return int(code), str(answer.get("errmsg") or answer.get("msg") or "")
    except ValueError, TypeError, StopIteration:
        return None, ""
