"""Known devices: a signed cookie records only which accounts have signed in on the device."""

from secrets import token_urlsafe

from django.core import signing
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import salted_hmac

COOKIE, SALT = "known_device", "known device"
MAX_AGE = 180 * 86400  # seconds
MOST_ACCOUNTS = 8  # of one device: an office's shared computer
SYSTEMS = {name: name for name in ("Android", "iPhone", "iPad", "Windows", "Mac", "Linux")}
BROWSERS = {
    "MicroMessenger": "微信",
    "Edg": "Edge",
    "QQBrowser": "QQ",
    "Firefox": "Firefox",
    "Chrome": "Chrome",
    "Safari": "Safari",  # last: the others name it, too
}


def named(request: HttpRequest) -> str:
    """The browser and the system as people call them: "Chrome · Windows"."""
    user_agent = request.headers.get("User-Agent", "")
    return " · ".join(
        found
        for names in (BROWSERS, SYSTEMS)
        if (found := next((words for sign, words in names.items() if sign in user_agent), ""))
    )


def known(request: HttpRequest, username: str) -> str:
    """The device's ID if this account has signed in on it before, else ""."""
    number, accounts = _read(request)
    return number if _digest(username) in accounts else ""


def remember(request: HttpRequest, response: HttpResponse, username: str) -> None:
    number, accounts = _read(request)
    accounts = [_digest(username), *(one for one in accounts if one != _digest(username))][:MOST_ACCOUNTS]
    value = signing.dumps([number or token_urlsafe(9), accounts], salt=SALT)
    response.set_cookie(COOKIE, value, max_age=MAX_AGE, httponly=True, samesite="Lax", secure=request.is_secure())


def _read(request: HttpRequest) -> tuple[str, list[str]]:
    try:
        number, accounts = signing.loads(request.COOKIES.get(COOKIE, ""), salt=SALT, max_age=MAX_AGE)
    except signing.BadSignature:
        return "", []
    return number, accounts


def _digest(username: str) -> str:
    return salted_hmac(SALT, username, algorithm="sha1").hexdigest()[:16]  # as in the cookies that devices hold
