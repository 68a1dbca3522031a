"""Proposes who reports this year so that every deputy meets their deadline.

The scheme in `evaluation/cycle/plan/presets/town.toml` asks each deputy to report once a term and within three years
(每位代表在届内述职一次且在三年内完成), a third of them each year.

Pure: no Django, no clock, no randomness. The stage `plan` builds the input with `queries.coverage_candidates`, shows
`propose(...)` to the group leader, who edits it, and tells with `review(...)` what the edited list breaks.

Each level of deputies gets its share, rounded once, and that number is spread evenly over the groups.

The three years win over the term, and over the third: the third is the target, and more than a third is
proposed when the years that are left need it. House rules where the scheme is silent: whoever has never
reported comes first, then the earliest deadline, then the order of the roster; a deputy elected later has
three years of his own; who is on leave is deferred with the reason; nobody is asked again before it is due again.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from math import ceil, floor
from typing import NamedTuple

from evaluation.base.core.rounding import half_up


@dataclass(frozen=True, slots=True)
class Rule:
    """`every_years`: within how many years (0: only the term counts). `share` of a level is a year's target.

    `at_least`: the share is a minimum, not an approximate figure.
    """

    every_years: int = 3
    once_a_term: bool = True
    share: Fraction = Fraction(1, 3)
    at_least: bool = False


@dataclass(frozen=True, slots=True)
class Candidate:
    """A deputy whose mandate runs. `key` is the caller's; `first_year` is the first in which he can report.

    `reported`: years of this term with a duty report. `leave`: why he cannot report this year; "" when he can.
    `in_share`: he is of those of whom the rule's share is asked. `has_deadline`: its deadlines hold for him.
    `last_year`: the last year of his term in which anybody can report; 0 when it is not known.
    `level`: the level of the congress in whose share he counts.
    """

    key: int
    group: str
    first_year: int
    reported: tuple[int, ...] = ()
    leave: str = ""
    in_share: bool = True
    has_deadline: bool = True
    last_year: int = 0
    level: str = ""


@dataclass(frozen=True, slots=True)
class Caution:
    """A warning for the group leader about the deputies in `keys`. `code` is one of:

    - takes_all_the_rest: it is the last year for these, and nobody of them can be deferred any more;
    - leave_breaks_promise: it is their last year and they are on leave;
    - promise_broken: their last year has passed;
    - must_missing: an edited list lacks people whose last year it is.
    """

    code: str
    count: int
    keys: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class GroupProposal:
    """`target`: the share of the group. `must`: whose last year it is. `ahead`: year → how many are left for it."""

    group: str
    size: int
    reported: int
    target: int
    chosen: tuple[int, ...]
    must: tuple[int, ...]
    later: tuple[int, ...]
    deferred: tuple[tuple[int, str], ...]
    ahead: tuple[tuple[int, int], ...]
    cautions: tuple[Caution, ...]


@dataclass(frozen=True, slots=True)
class Proposal:
    """`by_year`: how many reported in each year so far, each person counted once a year."""

    year: int
    groups: tuple[GroupProposal, ...]
    by_year: tuple[tuple[int, int], ...] = field(default=())

    @property
    def size(self) -> int:
        return sum(group.size for group in self.groups)

    @property
    def reported(self) -> int:
        """How many have reported at least once in this term."""
        return sum(group.reported for group in self.groups)

    @property
    def chosen(self) -> tuple[int, ...]:
        return tuple(key for group in self.groups for key in group.chosen)

    @property
    def cautions(self) -> tuple[Caution, ...]:
        return tuple(caution for group in self.groups for caution in group.cautions)


def propose(candidates: Iterable[Candidate], *, year: int, rule: Rule | None = None) -> Proposal:
    """Each group's list for `year`. Groups and people stay in the order in which they came."""
    rule, people = rule or Rule(), list(candidates)
    groups: dict[str, list[Candidate]] = defaultdict(list)
    years: Counter[int] = Counter()
    for candidate in people:
        groups[candidate.group].append(candidate)
        years.update(y for y in set(candidate.reported) if y < year)
    chosen = _choose(people, year, rule)
    proposals = tuple(_propose_group(name, members, chosen, year, rule) for name, members in groups.items())
    return Proposal(year, proposals, tuple(sorted(years.items())))


def deadline(candidate: Candidate, year: int, rule: Rule) -> int | None:
    """The last year in which the candidate must report; None when nothing is owed (any more, in this term)."""
    done = [y for y in candidate.reported if y < year]
    if done and (rule.once_a_term or rule.every_years <= 0):
        return None
    if not candidate.has_deadline:
        return None if done else year + _LONG
    term_end = candidate.last_year or year + _LONG
    if rule.every_years <= 0:
        return term_end
    since = max(done) + 1 if done else candidate.first_year
    last = since + rule.every_years - 1
    return last if done else min(last, term_end)


def review(
    candidates: Sequence[Candidate], chosen: Collection[int], *, year: int, rule: Rule | None = None
) -> tuple[Caution, ...]:
    """Warn about deputies who must report by this year but are missing from an edited list."""
    rule = rule or Rule()
    lasts = ((candidate.key, deadline(candidate, year, rule)) for candidate in candidates)
    missing = tuple(key for key, last in lasts if last is not None and last <= year and key not in chosen)
    return (Caution("must_missing", len(missing), missing),) if missing else ()


_LONG = 100  # years: no deadline at all


def _owed(people: Iterable[Candidate], year: int, rule: Rule) -> list[tuple[int, Candidate]]:
    """Return those who have to report, each with their last year, the most urgent first. Ties keep their order."""
    owed = [(last, c) for c in people if (last := deadline(c, year, rule)) is not None]
    return sorted(owed, key=lambda pair: (pair[0] > year, bool(pair[1].reported), pair[0]))


def _propose_group(name: str, people: list[Candidate], chosen: Collection[int], year: int, rule: Rule) -> GroupProposal:
    owed = _owed(people, year, rule)
    later = [(max(last, year + 1), c) for last, c in owed if c.key not in chosen]
    sharing = Counter(c.level for c in people if c.in_share)
    return GroupProposal(
        group=name,
        size=len(people),
        reported=sum(_reported(c, year) for c in people),
        target=sum(ceil(rule.share * size) for size in sharing.values()),
        chosen=tuple(c.key for _last, c in owed if c.key in chosen),
        must=tuple(c.key for last, c in owed if last <= year),
        later=tuple(c.key for _last, c in later if not c.leave),
        deferred=tuple((c.key, c.leave) for _last, c in owed if c.leave),
        ahead=_ahead([last for last, _c in later], year),
        cautions=tuple(_cautions(owed, year)),
    )


def _reported(candidate: Candidate, year: int) -> bool:
    return any(y < year for y in candidate.reported)


def _quota(share: Fraction, rule: Rule) -> int:
    """Return a level's share in whole persons."""
    return ceil(share) if rule.at_least or rule.every_years <= 0 else int(half_up(share, 0))


class _Part(NamedTuple):
    """The deputies of one level in one group."""

    level: str
    group: str
    in_share: bool

    @classmethod
    def of(cls, candidate: Candidate) -> _Part:
        return cls(candidate.level, candidate.group, candidate.in_share)

    @property
    def units(self) -> tuple[tuple[object, ...], ...]:
        """Return the keys of its level, itself and its group. The list is kept even among them, in this order."""
        return ("level", self.level), self, ("group", self.group)


def _choose(people: list[Candidate], year: int, rule: Rule) -> set[int]:
    """Return the keys of those who are due or fill the shares, and of more where the deadlines need a faster pace."""
    owed = _owed(people, year, rule)
    selection = _Selection(people, owed, year)
    sizes = Counter(_Part.of(c) for c in people if c.in_share)

    def share_of(parts: list[_Part]) -> Fraction:
        return rule.share * sum(sizes[part] for part in parts)

    for part in sizes:
        selection.fill([part], floor(share_of([part])))
    for level in dict.fromkeys(part.level for part in sizes):
        of_level = [part for part in sizes if part.level == level]
        selection.fill(of_level, _quota(share_of(of_level), rule))
    for group in dict.fromkeys(part.group for part in sizes if rule.at_least):
        of_group = [part for part in sizes if part.group == group]
        selection.fill(of_group, ceil(share_of(of_group)))
    selection.fill({_Part.of(c) for c in people}, _pace([last for last, c in owed if c.has_deadline], year))
    return selection.keys


class _Selection:
    """A year's list while it is drawn up. It begins with those who are due."""

    def __init__(self, people: list[Candidate], owed: list[tuple[int, Candidate]], year: int) -> None:
        self.keys: set[int] = set()
        self._taken: Counter[_Part] = Counter()
        self._sizes = Counter(unit for c in people for unit in _Part.of(c).units)
        self._waiting = Counter(unit for _last, c in owed for unit in _Part.of(c).units)
        self._queues: dict[_Part, deque[tuple[int, int, Candidate]]] = defaultdict(deque)
        for place, (last, candidate) in enumerate(owed):
            if candidate.leave:
                continue
            if last <= year:
                self._take(candidate)
            elif not _reported(candidate, year):
                self._queues[_Part.of(candidate)].append((last, place, candidate))

    def fill(self, parts: Collection[_Part], count: int) -> None:
        """Add deputies until these parts have `count` together, or have nobody left who can report."""
        for _missing in range(count - sum(self._taken[part] for part in parts)):
            part = min((part for part in parts if self._queues[part]), key=self._turn, default=None)
            if part is None:
                return
            _last, _place, candidate = self._queues[part].popleft()
            self._take(candidate)

    def _turn(self, part: _Part) -> tuple[float, ...]:
        """Return the part's sort key: the earliest deadline first, then the greatest fraction that is still waiting."""
        last, place, _candidate = self._queues[part][0]
        return last, *(-self._waiting[unit] / self._sizes[unit] for unit in part.units), place

    def _take(self, candidate: Candidate) -> None:
        part = _Part.of(candidate)
        self.keys.add(candidate.key)
        self._taken[part] += 1
        self._waiting.subtract(part.units)


def _pace(deadlines: list[int], year: int) -> int:
    """The minimum number of reports a year, from this year on, that meets every deadline."""
    most = 0
    for count, last in enumerate(sorted(deadlines), start=1):
        years_left = max(last - year + 1, 1)
        most = max(most, -(-count // years_left))
    return most


def _ahead(deadlines: list[int], year: int) -> tuple[tuple[int, int], ...]:
    """The same even pace carried on through the years to come."""
    planned = []
    left = sorted(last for last in deadlines if last < year + _LONG)
    while left:
        year += 1
        now = _pace(left, year)
        planned.append((year, now))
        left = left[now:]
    return tuple(planned)


def _cautions(owed: list[tuple[int, Candidate]], year: int) -> Iterable[Caution]:
    broken = tuple(c.key for last, c in owed if last < year)
    if broken:
        yield Caution("promise_broken", len(broken), broken)
    away = tuple(c.key for last, c in owed if last <= year and c.leave)
    if away:
        yield Caution("leave_breaks_promise", len(away), away)
    now = tuple(c.key for last, c in owed if last == year and not c.leave)
    if now:
        yield Caution("takes_all_the_rest", len(now), now)
