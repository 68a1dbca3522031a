"""What the home page says of the computer that runs the site, in whichever role its keeper is working."""

from datetime import timedelta

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.installation import phone_access
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import OPEN_TO_PHONES
from evaluation.base.roster.views.keepers import administrator_of, backup_keeper_of
from workflows.health import HealthCheck, backup_checks, health_checks
from workflows.real_data import holds_real_data


def computer_facts(request: MemberRequest) -> dict[str, object]:
    """Return the warnings (`signs`), the backups that are in order, and whether phones can reach the site."""
    problems = [sign for sign in health_checks() if not sign.well] if administrator_of(request) else []
    backups = _backup_signs(request)
    overdue = [sign for sign in backups if not sign.well]
    return {
        "signs": problems + (overdue if overdue and holds_real_data() else []),  # a demonstration needs no backup
        "backups": [sign for sign in backups if sign.well],
        "phones": _phone_access(request),
    }


def _backup_signs(request: MemberRequest) -> list[HealthCheck]:
    a_day_ago = timezone.now() - timedelta(days=1)  # new administrators are not asked for a backup on their first day
    settled = [by for by in request.memberships if by.role == Role.ADMINISTRATOR and by.user.date_joined < a_day_ago]
    is_keeper = backup_keeper_of(request, None if settings.KEEPS_COPIES else settled)
    return list(backup_checks(may_save=True)) if is_keeper else []


def _phone_access(request: MemberRequest) -> str:
    is_at_the_laptop = phone_access.has_phone_access() and not phone_access.came_by_phone_access(request)
    if not (is_at_the_laptop and any(map(OPEN_TO_PHONES.role_may, request.memberships))):
        return ""
    return _("Phone access is on") if phone_access.open_now() else _("Phone access is off")
