"""A table that lacks a group, and has most of its members under one new name, may have renamed it."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from documents.spelling import comparable
from evaluation.base.roster.comparing.steps import Answers
from evaluation.base.roster.models import Congress, Mandate, VoterRep
from evaluation.base.roster.parsing import DeputyRow, Kind, VoterRow


@dataclass(frozen=True, slots=True)
class GroupQuestion:
    """Is the group `was` now called `now`? `row` is the first with that name, and `people` are its members there."""

    row: int
    was: str
    now: str
    people: int
    is_renamed: bool | None

    @property
    def key(self) -> str:
        return f"group:{self.row}"


def group_questions(
    congress: Congress, kind: Kind, rows: Sequence[DeputyRow | VoterRow], answers: Answers
) -> Iterator[GroupQuestion]:
    """Ask once for each new name. If several groups went into it, ask about the one that brought most people."""
    listed: dict[str, set[str]] = defaultdict(set)
    for row in rows:
        listed[row.group].add(comparable(row.name))
    known = set(congress.groups.values_list("name", flat=True))
    new_names = [name for name in listed if name and name not in known]
    if not (known and new_names):
        return
    lacking = {name: people for name, people in _members(congress, kind).items() if name not in listed}
    for now in new_names:
        moved = {was: len(people & listed[now]) for was, people in lacking.items()}
        if whole := [was for was, count in moved.items() if 2 * count > len(lacking[was])]:
            was = max(whole, key=moved.__getitem__)
            del lacking[was]
            first = next(row.row for row in rows if row.group == now)
            is_renamed = {"yes": True, "no": False}.get(answers.get(f"group:{first}", ""))
            yield GroupQuestion(first, was, now, moved[was], is_renamed)


def _members(congress: Congress, kind: Kind) -> dict[str, set[str]]:
    """Return each group's voter representatives, or its deputies of the latest term that has a roster."""
    rows: Iterable[tuple[str, str]]
    if kind == "voters":
        rows = VoterRep.objects.filter(congress=congress, group__isnull=False).values_list("group__name", "name")
    else:
        grouped = Mandate.objects.filter(term__congress=congress, group__isnull=False)
        latest = grouped.order_by("-term__number").values("term")[:1]
        rows = grouped.filter(term=latest).values_list("group__name", "deputy__name")
    members: dict[str, set[str]] = defaultdict(set)
    for group, name in sorted(rows):
        members[group].add(comparable(name))
    return members
