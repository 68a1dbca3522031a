"""Opening phone access and closing it, and its certificate. `serve` follows within a few seconds."""

from functools import partial

from django.db import transaction

from evaluation.base.core.installation import hall_certificate, phone_access
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.transitions import OPEN_TO_PHONES, SET_HALL_CERTIFICATE


@action(OPEN_TO_PHONES)
def open_to_phones(*, congress: Congress, opening: phone_access.Opening | None, by: Membership) -> Logged[Congress]:
    """Open phone access for one more purpose, or with None close it for all."""
    if opening is None:
        transaction.on_commit(partial(phone_access.keep_openings, []))
        return Logged(congress, {"opened": False})
    transaction.on_commit(partial(phone_access.add_opening, opening))
    return Logged(congress, {"opened": True, "purpose": opening.purpose.value, "until": str(opening.last_day)})


@action(SET_HALL_CERTIFICATE)
def set_hall_certificate(*, congress: Congress, active: bool, by: Membership) -> Logged[Congress]:
    """Make the certificate with which phone access answers by https, or remove it."""
    from evaluation.base.core.installation.self_signing import make_hall_certificate  # noqa: PLC0415 - seldom needed

    make = partial(make_hall_certificate, [*phone_access.network_addresses(), "127.0.0.1"])
    transaction.on_commit(make if active else hall_certificate.remove)
    return Logged(congress, {"active": active})
