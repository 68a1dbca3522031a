"""Reading public matters with the entries behind them.

An entry counts in its matter only while it is public and passed on. A matter without such an entry has lapsed: nothing
counts or prints it, and it stands again when an entry does.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import chain
from typing import NamedTuple

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.per_save import once_per_save
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.models import MatterEntry, PublicMatter
from evaluation.cycle.rectification.states import MatterState
from evaluation.cycle.result.raised.gathering import (
    NO_SUBJECT,
    PASSED_ON_STATES,
    Origin,
    Raised,
    everything_raised,
    once_each,
)

Plans = Sequence[int] | QuerySet[Plan]


def wording_of(entries: Iterable[Raised]) -> str:
    """Return what was passed on of these entries as one text, with each wording once."""
    return "；".join(dict.fromkeys(raised.wording.strip().rstrip("。；;") for raised in entries))


def villages_of(entries: Iterable[Raised]) -> str:
    """Return the places where these entries were heard, each once. No deputy may read them."""
    places = (raised.origin.place.strip() for raised in entries if isinstance(raised.origin, Opinion))
    return "、".join(dict.fromkeys(filter(None, places)))


@dataclass(frozen=True, slots=True)
class Matter:
    """A public matter as it may be shown, printed and counted.

    row             has the plan, the topic, the unit, the days, the reply and the state
    entries         those that count in it, with one for each subject: `count` takes each opinion once
    has_lost_entry  an entry was set aside, referred or given another kind since the office last worded it
    later           the statements that were joined to it after its unit was given it
    """

    row: PublicMatter
    entries: tuple[Raised, ...]
    has_lost_entry: bool = False
    later: frozenset[str] = frozenset()

    @property
    def speaking(self) -> tuple[Raised, ...]:
        """Return the entries whose words and villages are the matter's. What a unit was given stays as it was."""
        given = tuple(raised for raised in self.entries if raised.statement not in self.later)
        return given if given and self.is_handed_over else self.entries

    @property
    def count(self) -> int:
        return len(once_each(self.entries))

    @property
    def wording(self) -> str:
        """Return the office's words. Those may repeat an entry that was lost, so then the other entries speak."""
        own = "" if self.has_lost_entry else self.row.own_wording
        return without_numbers(own or wording_of(self.speaking))

    @property
    def villages(self) -> str:
        """Return the villages, for the office and the unit. No deputy may read them."""
        own = None if self.has_lost_entry else self.row.own_villages
        return without_numbers(villages_of(self.speaking) if own is None else own)

    @property
    def is_handed_over(self) -> bool:
        """Return whether a unit has it or has finished it."""
        return self.row.state != MatterState.WORDED

    @property
    def is_done(self) -> bool:
        return self.row.state == MatterState.DONE

    def is_late_on(self, day: date) -> bool:
        return self.row.state == MatterState.HANDED_OVER and self.row.deadline.is_late(day)


@dataclass(frozen=True, slots=True)
class PublicMatters:
    """All that is public in some plans. Each public entry that was passed on is in one of `matters`, or is `loose`.

    matters    those that stand, oldest first
    lapsed     those in which no entry counts any more; only the office's sheet shows them
    unplaced   the entries that are in no matter yet, with one for each subject
    """

    matters: list[Matter]
    lapsed: list[Matter]
    unplaced: list[Raised]
    by_statement: dict[str, Matter]

    @property
    def loose(self) -> list[Raised]:
        """Return the entries that are in no matter yet, each opinion once."""
        return once_each(self.unplaced)

    def matter_of(self, raised: Raised) -> Matter | None:
        """Return the matter in which the entry counts. It may come from any other reading of the same plans."""
        return self.by_statement.get(raised.statement) if counts_as_public(raised) else None


def counts_as_public(raised: Raised) -> bool:
    """Return whether it is public and passed on, and was not referred or set aside after its year was sealed."""
    return raised.is_public and raised.is_passed_on and not getattr(raised.origin, "later_state", "")


def link_field(origin: Origin) -> str:
    """Return the field of `MatterEntry` that refers to such a row."""
    return "opinion" if isinstance(origin, Opinion) else "remark" if isinstance(origin, Remark) else "written"


def public_entries(plans: Plans) -> list[Raised]:
    """Return the entries of these plans that count as public, with one for each subject. Three queries."""
    subjects = Assessment.objects.filter(plan__in=plans).order_by()
    gathered = everything_raised(subjects, Q(is_public=True), nobody_in=plans)
    about_nobody = gathered.pop(NO_SUBJECT, [])
    return list(filter(counts_as_public, chain(*gathered.values(), about_nobody)))


def standing_rows(plan: Plan) -> QuerySet[PublicMatter]:
    """Return the plan's matters that have not lapsed, by `counts_as_public` in SQL. It reads no entry."""
    counting = Q(opinion__is_public=True, opinion__state=OpinionState.KEPT, opinion__later_state="")
    for link in ("remark", "written"):
        counting |= Q.create([(f"{link}__is_public", True), (f"{link}__state__in", PASSED_ON_STATES)])
    return plan.matters.filter(Exists(MatterEntry.objects.filter(counting, matter=OuterRef("pk"))))


class _Link(NamedTuple):
    pk: int
    matter_id: int
    field: str
    target: int
    joint_code: str
    came_later: bool


@once_per_page
def _rows_and_links(plans: tuple[int, ...] | QuerySet[Plan]) -> tuple[list[PublicMatter], list[_Link]]:
    """Read the matters of these plans and their links in one query, which gives a matter once for each link."""
    fields = ("opinion", "remark", "written")
    joined = PublicMatter.objects.filter(plan__in=plans).annotate(
        link=F("links"),
        joint_code=F("links__opinion__joint_code"),
        came_later=F("links__came_later"),
        **{f"linked_{field}": F(f"links__{field}") for field in fields},
    )
    links = [
        _Link(row.link, row.pk, field, target, row.joint_code, row.came_later)
        for row in joined
        for field in fields
        if (target := getattr(row, f"linked_{field}"))
    ]
    return list(dict.fromkeys(joined)), sorted(links)


def public_matters(plans: Plans, raised: Iterable[Raised] | None = None) -> PublicMatters:
    """Return the matters and the loose public entries of these plans, in at most four queries.

    A caller who has read all that was raised in them passes it as `raised`, which saves three.
    """
    entries = public_entries(plans) if raised is None else list(filter(counts_as_public, raised))
    rows, links = _rows_and_links(plans if isinstance(plans, QuerySet) else tuple(plans))
    statements = {(link_field(entry.origin), entry.origin.pk): entry.statement for entry in entries}
    counting = set(statements.values())
    placed: dict[str, int] = {}
    losing: set[int] = set()
    later: dict[int, set[str]] = defaultdict(set)
    for link in links:
        statement = link.joint_code or statements.get((link.field, link.target))
        if statement in counting:
            placed.setdefault(statement, link.matter_id)
            if link.came_later:
                later[link.matter_id].add(statement)
        else:
            losing.add(link.matter_id)
    held: dict[int | None, list[Raised]] = defaultdict(list)
    for entry in entries:
        held[placed.get(entry.statement)].append(entry)
    read = {row.pk: Matter(row, tuple(held[row.pk]), row.pk in losing, frozenset(later[row.pk])) for row in rows}
    return PublicMatters(
        matters=[matter for matter in read.values() if matter.entries],
        lapsed=[matter for matter in read.values() if not matter.entries],
        unplaced=held[None],
        by_statement={statement: read[key] for statement, key in placed.items()},
    )


def matters_now(plan_id: int) -> PublicMatters:
    """Return `public_matters` for an action. The rows of a save share the entries, and read the matters afresh."""
    return public_matters([plan_id], _entries_of(plan_id))


@once_per_save
def _entries_of(plan_id: int) -> list[Raised]:
    return public_entries([plan_id])


def matter_rows() -> QuerySet[PublicMatter]:
    return PublicMatter.objects.select_related("plan")


def matter_now(row: PublicMatter) -> Matter:
    """Return this matter as it stands now. It has no entries if it has lapsed."""
    return next((matter for matter in matters_now(row.plan_id).matters if matter.row.pk == row.pk), Matter(row, ()))


def entries_in(row: PublicMatter) -> tuple[Raised, ...]:
    """Return the entries that count in this matter now."""
    return matter_now(row).entries


def matter_holding(opinion: Opinion) -> Matter | None:
    """Return the matter in which this opinion counts, if any."""
    matters = public_matters([opinion.plan.pk]).matters
    return next((matter for matter in matters if any(raised.origin == opinion for raised in matter.entries)), None)


def links_to(entries: Sequence[Raised]) -> QuerySet[MatterEntry]:
    """Return the links to these entries, and to the other rows of those that are about several subjects."""
    keys: dict[str, list[int]] = defaultdict(list)
    for raised in entries:
        keys[f"{link_field(raised.origin)}__in"].append(raised.origin.pk)
    joint = [raised.statement for raised in entries if raised.statement != raised.key]
    return MatterEntry.objects.filter(Q(("opinion__joint_code__in", joint), *keys.items(), _connector=Q.OR))


def units_used(congress_id: int) -> list[str]:
    """Return the units to which this office has handed matters, in any year."""
    rows = PublicMatter.objects.filter(congress=congress_id).exclude(unit="")
    return list(rows.order_by("unit").values_list("unit", flat=True).distinct())
