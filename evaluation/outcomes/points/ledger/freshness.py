"""Whether anything that points rest on has changed since a year was counted."""

from django.db.models import Q, Subquery

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Congress
from evaluation.work.duty.models import DutyYear
from evaluation.work.duty.queries import SUMS_OF_YEARS

# The stages of the audit log in which duty records, attendance, reports and mandates are made or taken back.
STAGES = (
    "duty.", "suggestion.", "station.", "result.", "library.withdraw", "library.take_back", "roster.undo",
    "meeting.close", "meeting.withdraw", "meeting.restore", "meeting.resume",
    "plan.cancel", "plan.restore", "plan.tie", "plan.untie", "plan.join", "plan.leave",
    "roster.add_deputy", "roster.import_roster", "succession.record_by_election",
    "plan.finish", "archive.seal", "archive.take_back_upward", "figures.import_reports", "figures.confirm_deputies",
    "figures.store_return", "figures.release_return", "figures.withdraw_return",
)  # fmt: skip
SCORED = Q(*(Q(action__startswith=stage) for stage in STAGES), _connector=Q.OR)


def sources_of(congress_id: int, year: int) -> str:
    """Changes with every logged step of those stages, and with the attendance totals: a check-in is not logged."""
    steps = AuditEvent.objects.filter(SCORED, congress=congress_id).order_by("-pk").values("pk")[:1]
    attended = DutyYear.objects.filter(congress=congress_id, year=year).order_by().values("congress")
    sums = (Subquery(attended.annotate(total=total).values("total")) for total in SUMS_OF_YEARS.values())
    figures = Congress.objects.filter(pk=congress_id).values_list(Subquery(steps), *sums).get()
    return ":".join(str(figure or 0) for figure in figures)
