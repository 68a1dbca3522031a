"""A database session backend that records each session's user (SESSION_ENGINE)."""

from typing import Any

from django.apps import apps
from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends.base import UpdateError
from django.contrib.sessions.backends.db import SessionStore as DatabaseStore

from documents.disk import is_disk_full


class SessionStore(DatabaseStore):
    @classmethod
    def get_model_class(cls) -> Any:
        return apps.get_model("account.Session")  # settings name this module before there are models

    def create_model_instance(self, data: dict[str, Any]) -> Any:
        session: Any = super().create_model_instance(data)
        session.user_id = data.get(SESSION_KEY)
        return session

    def save(self, must_create: bool = False) -> None:  # noqa: FBT001, FBT002 - Django's own signature
        """On a full disk pages can still be read. Django would take the failure for a sign-out in another window."""
        try:
            super().save(must_create)
        except UpdateError as error:
            cause = error.__context__
            if not isinstance(cause, Exception) or not is_disk_full(cause):
                raise
            if not self._was_only_seen():
                raise cause from None

    def _was_only_seen(self) -> bool:
        from evaluation.base.roster.middleware import SEEN  # noqa: PLC0415 - it imports models

        return self.load() | {SEEN: 0} == dict(self.items()) | {SEEN: 0}
