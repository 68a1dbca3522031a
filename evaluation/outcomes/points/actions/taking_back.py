"""Taking back the adoption of a points table, and the check or publication of a quarter."""

from collections.abc import Sequence
from uuid import uuid4

from django.db.models import Model
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.models import Notice
from evaluation.base.core.notices import announce
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.grading.withdrawing import WITHDRAW_RESULT
from evaluation.outcomes.points.actions.ledgers import count_again
from evaluation.outcomes.points.errors import DraftExists
from evaluation.outcomes.points.models import PointsTable, Quarter, YearScore
from evaluation.outcomes.points.states import TableState
from evaluation.outcomes.points.transitions import TAKE_BACK_ADOPTION, TAKE_BACK_PUBLICATION, WITHDRAW_QUARTER
from evaluation.work.duty.models import Record
from evaluation.work.duty.transitions import DELETE_RECORD

WITHDRAWN = gettext_noop("The points for quarter %(quarter)s of %(year)s have been withdrawn: %(reason)s")


@action(TAKE_BACK_ADOPTION)
def take_back_adoption(*, table: PointsTable, by: Membership, reason: str) -> Logged[PointsTable]:
    """The table is a draft again, and its years are counted by the one before it, if any. Raises DraftExists."""
    congress = table.congress
    facts: Facts = {"reason": given_reason(reason), "year": table.year, "basis": table.basis}
    if congress.points_tables.filter(state=TableState.DRAFT).exists():
        raise DraftExists
    years = sorted(set(table.entries.order_by().values_list("year", flat=True).distinct()))
    scored = set(YearScore.objects.filter(congress=congress, year__gte=table.year).values_list("year", flat=True))
    table.state, table.year, table.basis = TableState.DRAFT, timezone.localdate().year, ""
    table.adopted_at = table.adopted_by = None
    table.lock_version += 1
    table.save()
    first = congress.points_tables.filter(state=TableState.ADOPTED).order_by("year").first()
    without_table = YearScore.objects.filter(congress=congress)
    (without_table.filter(year__lt=first.year) if first else without_table).delete()
    count_again(congress, sorted({*years, *scored}), f"without:{table.pk}:{table.lock_version}")
    return Logged(table, facts)


@action(WITHDRAW_QUARTER)
def withdraw_quarter(*, quarter: Quarter, by: Membership, reason: str) -> Logged[None]:
    """The deputies need not check it, and are told why. It can be shown anew."""
    words = given_reason(reason)
    Notice.objects.filter(congress=quarter.congress_id, about=f"points:{quarter.pk}").delete()
    _tell_deputies(quarter, "withdrawn", words)
    Quarter.objects.filter(pk=quarter.pk).delete()
    return Logged(None, {"quarter": str(quarter), "reason": words})


@action(TAKE_BACK_PUBLICATION)
def take_back_publication(*, quarter: Quarter, by: Membership, reason: str) -> Logged[Quarter]:
    """The published totals go. The seal stays, as the ledger behind it is unchanged and the next one follows it."""
    words, digest = given_reason(reason), quarter.seal.digest if quarter.seal else ""
    _tell_deputies(quarter, f"{quarter.published_at:%Y%m%d%H%M%S}", words)
    quarter.lines.all().delete()
    quarter.seal = quarter.published_at = quarter.published_by = None
    quarter.save(update_fields=["seal", "published_at", "published_by"])
    return Logged(quarter, {"reason": words, "digest": digest})


def _tell_deputies(quarter: Quarter, once: str, reason: str) -> None:
    deputies = Membership.objects.filter(congress=quarter.congress_id, role=Role.DEPUTY, ended_at=None)
    announce(
        congress_id=quarter.congress_id, to=deputies.values_list("user", flat=True), text=WITHDRAWN, outward=False,
        key=f"points:{quarter.pk}:{once}", facts={"quarter": quarter.number, "year": quarter.year, "reason": reason},
        link=f"{reverse('points')}?year={quarter.year}",
    )  # fmt: skip


def count_without_withdrawn(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the audit log: the points of a report whose result was withdrawn go at once."""
    reported = [about for about in targets if isinstance(about, Assessment)] if action == WITHDRAW_RESULT else []
    if reported and YearScore.objects.filter(mandate__in=[about.mandate_id or 0 for about in reported]).exists():
        count_again(by.congress, [reported[0].plan.year], f"withdrawn:{uuid4().hex[:12]}")


def count_without_deleted(by: Membership, action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Listens to the audit log: the points of a deleted duty record go at once."""
    for record in targets if action == DELETE_RECORD.name else ():
        if isinstance(record, Record) and YearScore.objects.filter(mandate=record.mandate_id).exists():
            count_again(by.congress, [record.day.year], f"deleted:{record.pk}")
