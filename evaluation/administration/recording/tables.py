from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.administration.log.labels import words_of
from evaluation.base.core.models import Recording
from evaluation.base.core.tables import Column, Table


class RecordingsTable(Table):
    list_key = "recording.recordings"
    title = _("Recorded entries")
    search = ("owner_name__mentions", "about__contains")
    looks = "cards brief"
    what = Column(_("Action"), accessor="action", linkify=("recording", [A("code")]))
    owner = Column(_("Recorded for"))
    about = Column(_("Relates to"))
    happened_on = Column(_("Day on which it happened"), order_by="happened_on")
    entered_by = Column(_("Entered by"), accessor="entered_by__user__name")
    entered_at = Column(_("Entered on"), order_by="pk")

    def render_what(self, record: Recording) -> str:
        words = words_of(record.action)
        return _("%(what)s (taken back)") % {"what": words} if record.withdrawn_at else words
