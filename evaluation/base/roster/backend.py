"""Loads the session's user (AUTHENTICATION_BACKENDS)."""

from django.contrib.auth.backends import ModelBackend

from evaluation.base.roster.accounts.lapsing import roles_in_force
from evaluation.base.roster.models import User

BACKEND = "evaluation.base.roster.backend.Accounts"


class Accounts(ModelBackend):
    """Django's `ModelBackend`, except that it loads the user's roles in the same query, as every page needs both."""

    def get_user(self, user_id: int) -> User | None:
        roles = roles_in_force(user_id)
        user = roles[0].user if roles else User.objects.filter(pk=user_id).first()
        if user is None or not user.is_active:
            return None
        user.roles_now = roles
        for role in roles:
            role.user = user
        return user
