from django.utils import timezone

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_event
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import Membership, User

REFUSED = 5  # number of previous passwords that cannot be reused


@atomic_action
def change_password(*, user: User, password: str, by: Membership) -> User:
    """Change one's own password. The caller has asked for the present one and checked the rules."""
    if by.user_id != user.pk:
        raise NotAllowed(role=by.get_role_display())
    user.former_passwords = [user.password, *user.former_passwords][:REFUSED]
    user.set_password(password)
    user.must_change_password = False
    user.password_changed_at = timezone.now()
    user.save(update_fields=["password", "former_passwords", "must_change_password", "password_changed_at"])
    log_event(by, "roster.change_password", user)
    return user
