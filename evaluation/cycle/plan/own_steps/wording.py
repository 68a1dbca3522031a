"""Words a counted deadline for a page."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from evaluation.cycle.plan.stages import After, stage_title
from evaluation.cycle.plan.states import Stage


def counted_words(due: After) -> str:
    """Return the deadline in words, such as “Within 3 months after the meeting”."""
    events: dict[str, str] = {Stage.MEETING: _("the meeting"), Stage.FEEDBACK: _("the feedback")}
    months, days = abs(due.months), abs(due.days)
    spans = [ngettext("%d month", "%d months", months) % months] if months else []
    spans += [ngettext("%d day", "%d days", days) % days] if days or not months else []
    words = _("%(span)s before %(event)s") if due.is_before else _("Within %(span)s after %(event)s")
    return words % {"span": " ".join(spans), "event": events.get(due.stage) or stage_title(due.stage)}
