"""A second factor: six digits from an app on the telephone (TOTP), or one of the recovery codes."""

from collections.abc import Sequence
from secrets import token_hex

from django.conf import settings
from django.db import transaction
from django.db.models import Model
from django.http import HttpRequest
from django_otp import verify_token
from django_otp.oath import TOTP
from django_otp.plugins.otp_static.models import StaticDevice, StaticToken
from django_otp.plugins.otp_totp.models import TOTPDevice

from evaluation.base.core.audit import log_event
from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.states import GUARDED_ROLES

DUE = "code_due"  # session: signed in, but the code is still missing
GIVEN = "code_given"  # session: the code was right
KEY = "new_key"  # session: shown, and not yet proved by a first code
CODES = 8
DIGITS = 6
STEPS = 2  # of half a minute, by which the clock of a telephone may be wrong


def is_used(user: User) -> bool:
    return bool(TOTPDevice.objects.filter(user=user).exists())


def is_demanded(by: Membership) -> bool:
    return bool(settings.SECOND_FACTOR) and by.role in GUARDED_ROLES


def ask_if_used(request: HttpRequest, user: User) -> None:
    if is_used(user):
        request.session[DUE] = True


def accept(request: HttpRequest, user: User, code: str) -> bool:
    """Whether the code is right. Each counts once, and after a wrong one the next must wait a little longer."""
    typed = "".join(code.split()).lower()
    kind = TOTPDevice if len(typed) == DIGITS else StaticDevice
    device = kind.objects.filter(user=user).first()
    if device is None or verify_token(user, device.persistent_id, typed) is None:
        return False
    request.session.pop(DUE, None)
    request.session[GIVEN] = True
    return True


def offered(request: HttpRequest, user: User) -> TOTPDevice:
    """The unsaved TOTP device for a new app. It takes effect once its first code is verified."""
    key = request.session.setdefault(KEY, token_hex(20))
    return TOTPDevice(user=user, name="app", key=key, tolerance=STEPS)


@transaction.atomic
def begin(request: HttpRequest, by: Membership, code: str) -> list[str]:
    """Ask for a code at every sign-in from now on; return the recovery codes, or nothing if the code is wrong.

    Signs out everywhere else: there the password alone was enough.
    """
    device = offered(request, by.user)
    clock = TOTP(device.bin_key, digits=DIGITS)
    digits = "".join(code.split())
    if not digits.isdecimal() or not clock.verify(int(digits), tolerance=STEPS):
        return []
    stop(by.user)
    device.last_t, device.drift = clock.t(), clock.drift
    device.save()
    codes = [token_hex(4) for _ in range(CODES)]
    paper = StaticDevice.objects.create(user=by.user, name="paper")
    StaticToken.objects.bulk_create(StaticToken(device=paper, token=one) for one in codes)
    by.user.sessions.exclude(session_key=request.session.session_key).delete()
    del request.session[KEY]
    request.session[GIVEN] = True
    log_event(by, "account.begin_second_factor", by.user)
    return codes


def stop(user: User) -> None:
    TOTPDevice.objects.filter(user=user).delete()
    StaticDevice.objects.filter(user=user).delete()


def on_event(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Remove the second factor on a password reset, since the phone may be lost too."""
    if action == "roster.reset_password":
        for user in targets:
            if isinstance(user, User):
                stop(user)
