"""A database session backend that records each session's user (SESSION_ENGINE)."""

from datetime import datetime
from typing import Any

from django.apps import apps
from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends.db import SessionStore as DatabaseStore
from django.db.models import QuerySet
from django.utils import timezone

from evaluation.core.prepared import prepared


class SessionStore(DatabaseStore):
    @classmethod
    def get_model_class(cls) -> Any:
        return apps.get_model("account.Session")  # settings name this module before there are models

    def create_model_instance(self, data: dict[str, Any]) -> Any:
        session: Any = super().create_model_instance(data)
        session.user_id = data.get(SESSION_KEY)
        return session

    def _get_session_from_db(self) -> Any:
        """Django's own, with a prepared query."""
        if not (found := _running(self.session_key, timezone.now())):
            self._session_key = None
        return found[0] if found else None


@prepared
def _running(key: str | None, now: datetime) -> QuerySet[Any]:
    sessions: QuerySet[Any] = SessionStore.get_model_class().objects
    return sessions.filter(session_key=key, expire_date__gt=now)
