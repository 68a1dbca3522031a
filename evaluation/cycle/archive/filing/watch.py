"""Tells whether a plan or a congress has had a further event while its papers were built."""

from collections.abc import Callable, Iterable
from functools import partial

from django.db.models import Q, QuerySet

from evaluation.base.core.building import Write, build_then_write
from evaluation.base.core.errors import Overtaken
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.pages.per_page import Answers, reading_once
from evaluation.base.core.undoing.way_back import UNCHANGING
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.filing.register import lock_holder
from evaluation.cycle.archive.models import Holder
from evaluation.cycle.plan.models import Plan

LOOK_BACK = 100  # events. PostgreSQL may commit one after others that have higher numbers.
# Deputies and voters do these all day. None of them outdates a plan's paper or holds up its sealing.
BESIDE_A_PLAN = ("account", "duty", "library", "points", "station", "suggestion")


class Watch:
    """Begin one before the first read. The log names no plan, so an event of the office's other plans counts too."""

    def __init__(self, holder: Holder) -> None:
        self._holder = holder
        self._events = _events_from_now(holder)
        self._count = self._events.count()

    def check(self) -> None:
        """Lock the holder until the transaction ends. Raises Overtaken if it has had a further event."""
        lock_holder(self._holder)
        if self._events.count() != self._count:
            raise Overtaken


def _events_from_now(holder: Holder) -> QuerySet[AuditEvent]:
    events = AuditEvent.objects.filter(congress=holder.congress_id if isinstance(holder, Plan) else holder.pk)
    since = events.order_by("-pk").values_list("pk", flat=True)[LOOK_BACK:].first() or 0
    harmless = Q(action__in={*UNCHANGING, "archive.file_paper"})
    for app in BESIDE_A_PLAN if isinstance(holder, Plan) else ():
        harmless |= Q(action__startswith=f"{app}.")
    return events.filter(~harmless, pk__gt=since)


def build_each[H: Holder, T](holder: H, items: Iterable[T], build: Callable[[H, T], Write | None]) -> None:
    """Call `build(holder, item)` for each item, and write what it returns in a transaction of its own.

    What the items share is read once. After a further event it is read afresh, and the item in hand begins again.
    """
    watch: Watch | None = None
    answers: Answers = {}

    def attempt(item: T) -> Write | None:
        nonlocal holder, watch, answers
        if watch is None:
            watch, answers = Watch(holder), {}
            rows = Plan.objects.select_related("congress") if isinstance(holder, Plan) else Congress.objects.all()
            holder = rows.get(pk=holder.pk)  # type: ignore[assignment]  # the same model
        with reading_once(answers):
            write = build(holder, item)
        return partial(checked, watch, write) if write else None

    def checked(begun: Watch, write: Write) -> None:
        nonlocal watch
        watch = None  # unless this is written
        begun.check()
        write()
        watch = begun

    for item in items:
        build_then_write(partial(attempt, item))
