"""Queries for activities, attendance and duty records."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from functools import cache, reduce
from operator import or_
from typing import Any

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet, Sum
from django.utils import timezone

from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.tables import by_name
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.queries.visible import SEES_WHOLE_CONGRESS, of_visible_mandates, reads_personal_data
from evaluation.base.roster.seats.holding import not_ended, seated
from evaluation.base.roster.states import Role
from evaluation.work.duty.kinds import OPENING_ITEM, REVIEWS, WITH_OPINIONS, DutyKind
from evaluation.work.duty.models import Activity, Attendance, DutyYear, Record
from evaluation.work.duty.states import THERE, ActivityState, Answer, Origin, Presence, RecordState

# The attendance rows behind every count of invitations: whoever came uninvited counts like one who was invited.
IN_TOTALS = Q(presence__in=THERE) | Q(invited=True, presence=Presence.ABSENT)
# Nobody misses anything before the first day of their mandate, or after it has ended.
ABSENT_WITHOUT_SEAT = Q(kind__in=(DutyKind.ABSENT, DutyKind.LEAVE, DutyKind.SESSION_LEAVE)) & (
    Q(mandate__started_on__isnull=False, day__lt=F("mandate__started_on"))
    | Q(mandate__ended_on__isnull=False, day__gt=F("mandate__ended_on"))
)
# Nor does what somebody entered for a day after the mandate, whichever of the two was recorded first.
WITHOUT_SEAT = ABSENT_WITHOUT_SEAT | (
    ~Q(origin=Origin.SYSTEM) & Q(mandate__ended_on__isnull=False, day__gt=F("mandate__ended_on"))
)


@dataclass(frozen=True, slots=True)
class Fact:
    """One verified thing that a deputy did, or failed to do.

    `key` is stable, so the points ledger can recognise the fact when it is read again or corrected.
    """

    key: str  # "record:17", "attendance:23", "attendance:23:speech"
    mandate_id: int
    kind: str
    day: date
    title: str
    quantity: int = 1
    half_days: int = 1
    part: str = ""
    opinions: int = 0  # collected on this one occasion
    origin: str = ""  # of a record
    item: str = ""  # these four as in `Record`
    role: str = ""
    amount: Decimal | None = None
    checked_points: Decimal | None = None
    is_imported: bool = False  # whether it is a row of a ledger, and not points that were entered by hand


def verified(congress: Congress, first: date, last: date, mandates: Collection[int] | None = None) -> Iterator[Fact]:
    """Yield verified facts from attendance and records between two dates, inclusive, in two streamed queries.

    Pass `mandates` to process a large congress in batches.
    """
    of = {} if mandates is None else {"mandate__in": mandates}
    held = Attendance.objects.filter(
        activity__congress=congress,
        activity__state=ActivityState.HELD,
        activity__begins_at__gte=start_of(first),
        activity__begins_at__lt=start_of(last + timedelta(days=1)),
        **of,
    )
    yield from attended(held)
    records = Record.objects.filter(
        month__congress=congress, day__range=(first, last), state=RecordState.VERIFIED, **of
    )
    yield from facts_of(records.exclude(item=OPENING_ITEM).exclude(WITHOUT_SEAT))


def facts_of(records: QuerySet[Record]) -> Iterator[Fact]:
    """One visit with five opinions is one visit: the form asks for the number of opinions, not of occasions."""
    rows = records.values_list(
        "pk",
        "mandate_id",
        "kind",
        "day",
        "title",
        "quantity",
        "part",
        "origin",
        "item",
        "role",
        "amount",
        "checked_points",
        "source",
    )
    for pk, mandate, kind, day, title, quantity, part, origin, item, role, amount, checked, source in rows.iterator():
        asked_for_opinions = origin == Origin.SELF or (origin == Origin.OFFICE and kind in WITH_OPINIONS)
        opinions = quantity if asked_for_opinions and kind != DutyKind.OPINION_COLLECTED else 0
        yield Fact(
            f"record:{pk}",
            mandate,
            kind,
            day,
            title,
            quantity=1 if opinions else quantity,
            part=part,
            opinions=opinions,
            origin=origin,
            item=item,
            role=role,
            amount=amount,
            checked_points=checked,
            is_imported=origin == Origin.LEDGER and source is not None,
        )


def attended(attendances: QuerySet[Attendance]) -> Iterator[Fact]:
    """Yield the facts in these attendance rows."""
    found = attendances.values_list(
        "pk",
        "mandate_id",
        "invited",
        "answer",
        "presence",
        "spoke",
        "activity__kind",
        "activity__begins_at",
        "activity__title",
        "activity__half_days",
    )
    day_of = cache(timezone.localdate)  # activities are few, attendances are millions
    for pk, mandate, invited, answer, presence, spoke, kind, begins_at, title, half_days in found.iterator():
        for what, counts in kinds_of(kind, invited=invited, answer=answer, presence=presence, spoke=spoke):
            yield Fact(f"attendance:{pk}{what}", mandate, counts, day_of(begins_at), title, half_days=half_days)


def kinds_of(kind: str, *, invited: bool, answer: str, presence: str, spoke: bool) -> Iterator[tuple[str, str]]:
    """Yield (key suffix, kind) for each fact in an attendance row. Leave is not counted as absence."""
    if presence in THERE:
        yield "", kind
    if presence == Presence.PARTLY:
        yield ":late", DutyKind.LATE
    if spoke:
        yield ":speech", DutyKind.SPEECH if kind in REVIEWS else DutyKind.FORUM_SPEECH
    if invited and presence == Presence.ABSENT:
        leave = DutyKind.SESSION_LEAVE if kind == DutyKind.SESSION else DutyKind.LEAVE
        yield ":absent", leave if answer == Answer.EXCUSED else DutyKind.ABSENT


def begun_in(year: int, path: str = "activity__") -> Q:
    """Filter for activities starting in `year`. `path` is the lookup prefix to the activity."""
    first, after = start_of(date(year, 1, 1)), start_of(date(year + 1, 1, 1))
    return Q(**{f"{path}begins_at__gte": first, f"{path}begins_at__lt": after})


def start_of(day: date) -> datetime:
    return timezone.make_aware(datetime.combine(day, time()))


def activities_visible_to(by: Membership) -> QuerySet[Activity]:
    """The office and presidium see all activities, leaders those for their group, and deputies their invitations."""
    here = Activity.objects.filter(congress=by.congress_id).select_related("congress", "group")
    if by.role in SEES_WHOLE_CONGRESS:
        return here
    if by.role == Role.GROUP_LEADER:
        elsewhere = Activity.groups.through.objects.values("activity")
        return here.filter(Q(groups=by.group_id) | ~Q(pk__in=elsewhere))
    if by.role == Role.DEPUTY and by.deputy_id:
        return here.filter(pk__in=Attendance.objects.filter(mandate__deputy=by.deputy_id).values("activity"))
    return here.none()


def sums_of(activity: Activity) -> dict[str, int]:
    """Count the activity's attendance rows by reply and presence."""

    def of(**facts: object) -> Count:
        return Count("pk", filter=Q(**facts))

    excused = {"answer": Answer.EXCUSED}
    counts = {
        "invited": of(invited=True),
        "coming": of(answer=Answer.COMING),
        "unanswered": of(answer=Answer.OPEN, invited=True),
        "excused": of(presence__in=[Presence.UNKNOWN, Presence.ABSENT], **excused),
        "came": of(presence__in=THERE),
        "absent": of(presence=Presence.ABSENT) - of(presence=Presence.ABSENT, **excused),
        "unknown": of(presence=Presence.UNKNOWN),
        "spoke": of(spoke=True),
        "asking": of(answer=Answer.LEAVE_ASKED),
        "objecting": Count("pk", filter=~Q(objection="")),
    }
    # Prefix the aliases: one named after a field would shadow it in later filters.
    sums = activity.attendances.aggregate(**{f"sum_{name}": count for name, count in counts.items()})
    return {name: sums[f"sum_{name}"] for name in counts}


def people_of(activity: Activity) -> QuerySet[Attendance]:
    """Everybody on the list, by group and name."""
    found = activity.attendances.select_related("mandate__deputy", "mandate__group")
    return found.order_by("mandate__group__order", name_key("mandate__deputy__"), "pk")


def deputies_here(by: Membership, typed: str = "", activity: Activity | None = None) -> QuerySet[Mandate]:
    """Search deputies by partial name or pinyin prefix, listing those invited to `activity` first."""
    day = timezone.localdate(activity.begins_at) if activity else None
    here = Mandate.objects.filter(seated(day), deputy__congress=by.congress_id).select_related("deputy", "group")
    if not typed:
        return here if activity is None else here.none()
    found = here.filter(reduce(or_, (Q(**{lookup: typed}) for lookup in by_name("deputy__"))))
    invited = Exists(Attendance.objects.filter(activity=activity, mandate=OuterRef("pk"), invited=True))
    return found.annotate(invited=invited).order_by("-invited", name_key("deputy__"), "pk")


def invitations_of(by: Membership) -> QuerySet[Attendance]:
    """A deputy's upcoming invitations for days on which they still serve, soonest first."""
    day: Any = F("activity__begins_at__date")
    own = Attendance.objects.filter(not_ended(day, "mandate"), mandate__deputy=by.deputy_id or 0, invited=True)
    coming = own.filter(activity__state=ActivityState.PLANNED, activity__ends_at__gte=timezone.now())
    return coming.select_related("activity").order_by("activity__begins_at", "pk")


def records_visible_to(by: Membership) -> QuerySet[Record]:
    """The office and presidium see all records, leaders their group's, and deputies their own."""
    here = Record.objects.filter(congress=by.congress_id)
    rows = here.select_related("mandate__deputy__congress", "mandate__group", "month")
    if by.role in SEES_WHOLE_CONGRESS:
        return rows
    return rows.filter(of_visible_mandates(by)) if reads_personal_data(by) else rows.none()


def attended_by(deputy_id: int, year: int) -> QuerySet[Attendance]:
    """A deputy's attendance rows for the activities held in a year, newest first."""
    held = Attendance.objects.filter(begun_in(year), mandate__deputy=deputy_id, activity__state=ActivityState.HELD)
    return held.select_related("activity").order_by("-activity__begins_at", "-pk")


def planned_in(congress: Congress, year: int) -> QuerySet[Activity]:
    """The activities in a year's work plan, in date order."""
    found = Activity.objects.filter(begun_in(year, ""), congress=congress, in_plan=True)
    return found.prefetch_related("groups").order_by("begins_at", "pk")


SUMS_OF_YEARS = {f"sum_{name}": Sum(name, default=0) for name in ("invited", "came", "excused", "spoke")}


def by_group(by: Membership, year: int) -> QuerySet[DutyYear, Any]:
    """A year's attendance totals per group. Leaders see only their own group."""
    groups = ("mandate__group__order", "mandate__group__name")
    return people_in(by, year).order_by(*groups).values("mandate__group__name").annotate(**SUMS_OF_YEARS)


def by_level(by: Membership, year: int) -> QuerySet[DutyYear, Any]:
    """A year's attendance totals per level of mandate."""
    return people_in(by, year).order_by("mandate__level").values("mandate__level").annotate(**SUMS_OF_YEARS)


def people_in(by: Membership, year: int) -> QuerySet[DutyYear]:
    """A year's attendance totals for each deputy visible to `by`."""
    here = DutyYear.objects.filter(congress=by.congress_id, year=year)
    seen = here if by.role in SEES_WHOLE_CONGRESS else here.filter(of_visible_mandates(by))
    people = seen.select_related("mandate__deputy", "mandate__group")
    return people.order_by("mandate__group__order", name_key("mandate__deputy__"), "pk")


def yet_to_reply(activity: Activity) -> QuerySet[Membership]:
    """The accounts of invited deputies who have not replied: whom a reminder reaches."""
    silent = activity.attendances.filter(answer=Answer.OPEN).values("mandate__deputy")
    return Membership.objects.filter(
        congress=activity.congress_id, role=Role.DEPUTY, deputy__in=silent, ended_at=None, user__is_active=True
    )
