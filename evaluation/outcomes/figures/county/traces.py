"""What an office remembers of a paper that has left it, and what a further one would tell beside it. Pure.

People and their figures are kept as checksums: it matters only whether they are the same.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from itertools import combinations, product
from typing import NotRequired, TypedDict

from documents.statements.unnamed import FEWEST_UNNAMED
from evaluation.outcomes.figures.county.adding import as_total, scale_of
from evaluation.outcomes.figures.returns.contents import NamedResult, UnnamedTotal

VOTES, GRADES = "votes", "grades"


class _Sum(TypedDict):
    of: str  # VOTES or GRADES
    scale: str
    figures: dict[str, str]  # by member
    sizes: dict[str, int]  # deputies, by member
    office: NotRequired[str]  # that heard them; 0.5.0 kept none
    levels: NotRequired[str]


class Trace(TypedDict):
    """Who went by name, and who stood behind each total. Stored as JSON."""

    named: list[str]
    sums: list[_Sum]
    names: NotRequired[str]  # the choice of names with which a return left, where the office changed it
    heard_by: NotRequired[dict[str, list[str]]]  # office and level of each of the named; 0.5.0 kept none


@dataclass(frozen=True, slots=True)
class Member:
    """One deputy's result, or a total from a lower office."""

    who: str
    total: UnnamedTotal


Block = Sequence[Member]  # of one office and scale, and added up
_Part = tuple[set[str], int]  # the levels and the number of some deputies whose sum can be known


def size_of(member: Member, of: str) -> int:
    """Return how many deputies stand behind its votes, or its grades, for certain."""
    graded = sum(count for _grade, count in member.total.grades)
    return graded if of == GRADES else member.total.deputies or graded or 1


def _checksum(*facts: object) -> str:
    return sha256(repr(facts).encode()).hexdigest()[:16]


def _figures(total: UnnamedTotal, of: str) -> str:
    return _checksum(total.grades) if of == GRADES else _checksum(total.votes, total.abstained or 0)


def members_of(
    results: Sequence[NamedResult], totals: Sequence[UnnamedTotal], earlier: Sequence[Trace]
) -> list[Member]:
    """In that order. Who has the very votes of somebody who has gone is that person, under a corrected name."""
    keys = [(result.office, result.name) for result in results]
    keys += [(total.office, f"{total.level}{scale_of(total)}{total.is_withheld}") for total in totals]
    namesakes: Counter[object] = Counter()
    people = []
    for key in keys:
        namesakes[key] += 1
        people.append(_checksum(key, namesakes[key]))
    sums = [one for trace in earlier for one in trace["sums"] if one["of"] == VOTES]
    before = {who: (votes, one.get("office")) for one in sums for who, votes in one["figures"].items()}
    gone = {who: before[who] for who in sorted(before.keys() - set(people))}
    members = []
    for who, total in zip(people, (*map(as_total, results), *totals), strict=True):
        alike = [(_figures(total, VOTES), office) for office in (total.office, None)]
        same = (other for other, was in gone.items() if who not in before and was in alike)
        members.append(Member(next(same, who), total))
        gone.pop(members[-1].who, None)
    return members


def trace_of(named: Collection[str], pools: Sequence[Sequence[Member]], members: Sequence[Member] = ()) -> Trace:
    sums = [_sum_of(pool, of) for pool in pools for of in (VOTES, GRADES)]
    trace = Trace(named=sorted(named), sums=[one for one in sums if one["figures"]])
    if heard_by := {one.who: [one.total.office, one.total.level] for one in members if one.who in named}:
        trace["heard_by"] = heard_by
    return trace


def _sum_of(block: Block, of: str) -> _Sum:
    counted = [member for member in block if size_of(member, of)]
    return _Sum(
        of=of,
        scale="、".join(scale_of(block[0].total)),
        figures={member.who: _figures(member.total, of) for member in counted},
        sizes={member.who: size_of(member, of) for member in counted},
        office=block[0].total.office,
        levels="、".join(sorted({member.total.level for member in counted})),
    )


class History:
    """How the votes, or the grades, of the year have left so far. `named`: who goes by name now."""

    def __init__(self, earlier: Sequence[Trace], members: Sequence[Member], named: Collection[str], of: str) -> None:
        self.of = of
        self._papers = [[one for one in trace["sums"] if one["of"] == of] for trace in earlier]
        self._sizes_now = {member.who: size_of(member, of) for member in members}
        self._named = named_in(earlier) | {*named}
        self._heard_by = {who: place for trace in earlier for who, place in trace.get("heard_by", {}).items()}
        self._totals_of: dict[str, list[int]] = defaultdict(list)
        sizes: dict[str, int] = {}
        for number, one in enumerate(one for paper in self._papers for one in paper):
            sizes |= one["sizes"]
            for who in one["sizes"]:
                self._totals_of[who].append(number)
        self._groups: dict[object, dict[str, int]] = defaultdict(dict)
        for who, size in sizes.items():
            self._groups[self._group_key(who)][who] = size

    def _group_key(self, who: str) -> tuple[bool, tuple[int, ...]]:
        return who in self._named, tuple(self._totals_of.get(who, ()))

    def groups_in(self, members: Sequence[Member]) -> list[Block]:
        """Divide the members into those whom no earlier paper tells apart."""
        groups: dict[object, list[Member]] = defaultdict(list)
        for member in members:
            groups[self._group_key(member.who)].append(member)
        return [*groups.values()]

    def companions_of(self, member: Member) -> Mapping[str, int]:
        """Return who was in just the same totals, the member included, with their sizes. Empty if it was in none."""
        return self._groups.get(self._group_key(member.who), {})

    def differs_by_few(self, blocks: Sequence[Block]) -> bool:
        """Tell whether an office's blocks hold one or two deputies more or fewer than before it corrected its return.

        Who is in its totals is not known here, so only sizes can be compared: that of any of the blocks together, with
        whatever the earlier papers let somebody work out.
        """
        sums = [_sum_of(block, self.of) for block in blocks]
        sent = [one["sizes"] for paper in self._papers for one in paper]
        if all(one["sizes"] in sent for one in sums):
            return False
        kind = sums[0]["office"], sums[0]["scale"]
        papers = [[one for one in paper if (one.get("office"), one["scale"]) == kind] for paper in self._papers]
        outdated = [old for old in papers if not all(map(self._still_holds, old))]
        named = self._named_within(sums)
        if not outdated and not named:
            return False
        totals = [one for paper in papers for one in paper]
        replaced = [one for one in totals if not self._still_holds(one)]
        holding = {tuple(one["sizes"]): _part_of(one) for one in totals if self._still_holds(one)}
        known = [
            named + self._groups_of(papers),
            *([_part_of(one) for one in old] for old in outdated),
            *([_part_of(one), *holding.values()] for one in replaced),
            *([part] for part in _differences(replaced, totals)),
            *([part] for old in outdated for one in old for part in self._less_the_named(one)),
        ]
        pairs = [(_size(old), _size(sums)) for old in outdated]
        pairs += [(_size([one]), piece) for one in replaced for piece in self._pieces_cut_by(blocks)]
        for chosen in (chosen for count in range(len(sums)) for chosen in combinations(sums, count + 1)):
            pairs += [(size, _size(chosen)) for parts in known for size in _sizes_from(parts, _levels(chosen))]
        return any(0 < abs(before - now) < FEWEST_UNNAMED for before, now in pairs)

    def may_be_in_a_total(self, member: Member) -> bool:
        """Tell whether one who is named for the first time may be in a total that their office's list has replaced."""
        return member.who not in self._heard_by and any(
            size > 1 and who not in self._sizes_now
            for paper in self._papers
            for one in paper
            if one.get("office") == member.total.office and member.total.level in _levels([one])
            for who, size in one["sizes"].items()
        )

    def _still_holds(self, one: _Sum) -> bool:
        return all(self._sizes_now.get(who) == size for who, size in one["sizes"].items())

    def _named_within(self, sums: Sequence[_Sum]) -> list[_Part]:
        """Return those who went by name, if their office has since replaced its list by totals."""
        has_totals = any(size > 1 for one in sums for size in one["sizes"].values())
        gone = (place for who, place in self._heard_by.items() if has_totals and who not in self._sizes_now)
        return [({level}, 1) for office, level in gone if office == sums[0]["office"]]

    def _less_the_named(self, one: _Sum) -> list[_Part]:
        """Return what may be left of an office's own total without those who went by name, and may be in it unseen."""
        if max(one["sizes"].values()) == 1:
            return []
        levels = _levels([one])
        named = sum(office == one["office"] and level in levels for office, level in self._heard_by.values())
        return [(levels, _size([one]) - count) for count in range(1, min(named + 1, _size([one])))]

    def _pieces_cut_by(self, blocks: Sequence[Block]) -> Iterator[int]:
        """Yield the sizes of both pieces, wherever a block divides those who have always left together."""
        for group in (group for block in blocks for group in self.groups_in(block)):
            companions = self.companions_of(group[0])
            if len(companions) > len(group):
                inside = sum(companions[member.who] for member in group)
                yield from (inside, sum(companions.values()) - inside)

    def _groups_of(self, papers: Sequence[Sequence[_Sum]]) -> list[_Part]:
        levels = {who: _levels([one]) for paper in papers for one in paper for who in one["sizes"]}
        return [(levels[min(group)], sum(group.values())) for group in self._groups.values() if min(group) in levels]


def _levels(sums: Sequence[_Sum]) -> set[str]:
    return {level for one in sums for level in one["levels"].split("、")}


def _part_of(one: _Sum) -> _Part:
    return _levels([one]), _size([one])


def _differences(replaced: Sequence[_Sum], totals: Sequence[_Sum]) -> Iterator[_Part]:
    """Subtract totals that may hold the same people unseen.

    One was made from a list and the other by its office, or the office has changed a total that is part of both.
    """
    for first, second in product(replaced, totals):
        has_changed = any(second["sizes"].get(who, size) != size for who, size in first["sizes"].items())
        if _levels([first]) & _levels([second]) and (has_changed or not _overlap(first, second)):
            yield _levels([first, second]), abs(_size([first]) - _size([second]))


def _sizes_from(parts: Sequence[_Part], levels: set[str]) -> set[int]:
    """Return every size that can be added up from the parts of these levels."""
    sizes = {0}
    for of_levels, size in parts:
        if of_levels & levels:
            sizes |= {size + other for other in sizes}
    return sizes


def _size(sums: Sequence[_Sum]) -> int:
    return sum(size for one in sums for size in one["sizes"].values())


def _sums(traces: Sequence[Trace]) -> Iterator[_Sum]:
    """Each total, and those of all levels of one return together."""
    for trace in traces:
        alike: dict[tuple[str, str], list[_Sum]] = defaultdict(list)
        for one in trace["sums"]:
            alike[one["of"], one["scale"]].append(one)
            yield one
        for (of, scale), same in alike.items():
            figures = {who: figure for one in same for who, figure in one["figures"].items()}
            sizes = {who: size for one in same for who, size in one["sizes"].items()}
            yield _Sum(of=of, scale=scale, figures=figures, sizes=sizes)


def named_in(traces: Sequence[Trace]) -> set[str]:
    """Return who went by name in any of these papers."""
    return {who for trace in traces for who in trace["named"]}


def is_telling(trace: Trace, earlier: Sequence[Trace]) -> bool:
    """Whether an earlier total, less a new one or less the new names, is that of one or two unnamed deputies."""
    before, known, known_before = list(_sums(earlier)), named_in([*earlier, trace]), named_in(earlier)
    new = [one for one in _sums([trace]) if one not in before]
    pairs = [(old, one) for old in before for one in new if _overlap(old, one)]
    counts = [_differing(old, one, known) for old, one in pairs]
    counts += [_unnamed(old["sizes"], known) for old in before if old["sizes"].keys() & (known - known_before)]
    return any(0 < count < FEWEST_UNNAMED for count in counts)


def _overlap(old: _Sum, new: _Sum) -> bool:
    is_alike = (old["of"], old["scale"]) == (new["of"], new["scale"])
    return is_alike and not old["sizes"].keys().isdisjoint(new["sizes"])


def _unnamed(sizes: Mapping[str, int], known: Collection[str]) -> int:
    return sum(size for who, size in sizes.items() if who not in known)


def _differing(old: _Sum, new: _Sum, known: Collection[str]) -> int:
    """Of how many deputies at least. A lower office's total of the same size may differ in one."""
    changed = {who for who, _figure in old["figures"].items() ^ new["figures"].items()}
    return _unnamed({who: abs(old["sizes"].get(who, 0) - new["sizes"].get(who, 0)) or 1 for who in changed}, known)
