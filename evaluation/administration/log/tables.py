from typing import TYPE_CHECKING

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from evaluation.administration.log.labels import actions_called, words_of
from evaluation.base.core.tables import Column, Table
from evaluation.base.roster.states import Role

if TYPE_CHECKING:
    from evaluation.base.core.models import AuditEvent


class EventsTable(Table):
    list_key = "log.events"
    title = _("Audit log")
    search = ("user__name__mentions",)
    looks = "cards brief"
    what = Column(_("Action"), accessor="action")
    who = Column(_("Person"), accessor="user__name")
    role = Column(_("Role"))
    at = Column(_("Time"))
    about = Column(_("Relates to"), accessor="target_type", visible=False)
    facts = Column(_("Details"), visible=False)

    def search_filter(self, typed: str) -> Q:
        return super().search_filter(typed) | Q(action__in=actions_called(typed))

    def render_what(self, record: AuditEvent) -> str:
        return words_of(record.action)

    def render_role(self, record: AuditEvent) -> str:
        return str(Role(record.role).label)

    def value_about(self, record: AuditEvent) -> str:
        return f"{record.target_type} {record.target_id}"

    def value_facts(self, record: AuditEvent) -> str:
        return " ".join(f"{name}={fact}" for name, fact in record.facts.items())
