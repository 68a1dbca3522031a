"""Creates the first congress. The system is the actor, because no user exists yet."""

import secrets
from datetime import date

from django.conf import settings
from django.db import transaction
from django.urls import reverse

from evaluation.base.core.audit import log_event
from evaluation.base.core.codes import public_code
from evaluation.base.roster.actions.accounts import create_user, grant_role
from evaluation.base.roster.actions.congress import create_congress, open_term
from evaluation.base.roster.errors import CodeTaken, ParentUnknown
from evaluation.base.roster.models import Congress, Membership, User
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.states import Level, Role

CODE_FILE = settings.DATA_DIR / "set-up.code"


def set_up_path() -> str:
    """Where the first congress is set up. The code in it lets another computer in, too; it is made once."""
    if not (CODE_FILE.exists() and CODE_FILE.read_bytes().isalnum()):
        CODE_FILE.touch(mode=0o600)
        CODE_FILE.write_text(public_code())
    return f"{reverse('set_up')}?code={CODE_FILE.read_text()}"


def is_set_up_code(code: str) -> bool:
    return CODE_FILE.exists() and secrets.compare_digest(code.strip().upper().encode(), CODE_FILE.read_bytes())


@transaction.atomic
def set_up_congress(
    *,
    code: str,
    name: str,
    level: Level,
    term: int | None,
    since: date | None,
    username: str,
    user_name: str,
    password: str,
    parent_code: str = "",
    **office: str,
) -> tuple[User, bool]:
    """Make the congress, its running term and its administrator; returns the user and whether it is a new one.

    `office`: what is known of its settings. A single meeting needs no term, so that may come later.

    Somebody who already has an account becomes administrator here too and keeps the password. Raises CodeTaken,
    ParentUnknown.
    """
    if Congress.objects.filter(code=code).exists():
        raise CodeTaken(congress=code)
    parent = Congress.objects.filter(code=parent_code).first() if parent_code else None
    if parent_code and parent is None:
        raise ParentUnknown(congress=parent_code)
    congress = Congress.objects.create(code=code, name=name, level=level, parent=parent, areas=[], **office)
    log_event(system_membership(congress), "roster.create_congress", congress, code=code)
    return _staffed(congress, term, since, username, user_name, password)


@transaction.atomic
def set_up_subordinate(
    *,
    code: str,
    name: str,
    level: Level,
    term: int,
    since: date,
    username: str,
    user_name: str,
    password: str,
    by: Membership,
    **office: str,
) -> tuple[User, bool]:
    """Like `set_up_congress`, by the administrator of the superior. Raises CodeTaken, NotAllowed."""
    congress = create_congress(parent=by.congress, code=code, name=name, level=level, by=by, office=office)
    return _staffed(congress, term, since, username, user_name, password)


def _staffed(
    congress: Congress, term: int | None, since: date | None, username: str, user_name: str, password: str
) -> tuple[User, bool]:
    system = system_membership(congress)
    if term and since:
        open_term(congress=congress, number=term, started_on=since, by=system)
    user = User.objects.filter(username=username).first()
    made = user is None
    if user is None:
        user = create_user(congress=congress, username=username, name=user_name, password=password, by=system)
    grant_role(user=user, congress=congress, role=Role.ORGANISER, by=system)
    grant_role(user=user, congress=congress, role=Role.ADMINISTRATOR, by=system)
    return user, made
