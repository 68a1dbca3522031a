"""Proposes who reports this year so that every deputy meets their deadline.

town scheme 一: 每位代表在届内述职一次且在三年内完成, a third of each group a year. Pure: no Django, no clock, no
randomness. The stage `plan` builds the input with `queries.coverage_candidates`, shows `propose(...)` to the
group leader, who edits it, and tells with `review(...)` what the edited list breaks.

The three years win over the term, and over the third: the third is the target, and more than a third is
proposed when the years that are left need it. House rules where the scheme is silent: whoever has never
reported comes first, then the earliest deadline, then the order of the roster; a deputy elected later has
three years of his own; who is on leave is deferred with the reason; nobody is asked again before it is due again.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from fractions import Fraction

from evaluation.base.core.rounding import half_up


@dataclass(frozen=True, slots=True)
class Rule:
    """`every_years`: within how many years (0: only the term counts). `share` of a group is a year's target.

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
    """

    key: int
    group: str
    first_year: int
    reported: tuple[int, ...] = ()
    leave: str = ""
    in_share: bool = True
    has_deadline: bool = True
    last_year: int = 0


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
    rule = rule or Rule()
    groups: dict[str, list[Candidate]] = defaultdict(list)
    years: Counter[int] = Counter()
    for candidate in candidates:
        groups[candidate.group].append(candidate)
        years.update(y for y in set(candidate.reported) if y < year)
    proposals = tuple(_propose_group(name, people, year, rule) for name, people in groups.items())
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


def _propose_group(name: str, people: list[Candidate], year: int, rule: Rule) -> GroupProposal:
    owed = [(last, c) for c in people if (last := deadline(c, year, rule)) is not None]
    # due this year first, then never reported, then earliest deadline; ties keep roster order
    owed.sort(key=lambda pair: (pair[0] > year, bool(pair[1].reported), pair[0]))
    free = [(last, c) for last, c in owed if not c.leave and (last <= year or not _reported(c, year))]
    share = rule.share * sum(c.in_share for c in people)
    chosen = _chosen(free, year, _quota(share, rule), _pace([last for last, c in owed if c.has_deadline], year))
    later = [(max(last, year + 1), c) for last, c in owed if c.key not in chosen]
    return GroupProposal(
        group=name,
        size=len(people),
        reported=sum(_reported(c, year) for c in people),
        target=_ceil(share),
        chosen=tuple(chosen),
        must=tuple(c.key for last, c in owed if last <= year),
        later=tuple(c.key for _last, c in later if not c.leave),
        deferred=tuple((c.key, c.leave) for _last, c in owed if c.leave),
        ahead=_ahead([last for last, _c in later], year),
        cautions=tuple(_cautions(owed, year)),
    )


def _reported(candidate: Candidate, year: int) -> bool:
    return any(y < year for y in candidate.reported)


def _quota(share: Fraction, rule: Rule) -> int:
    """Return the group's share in whole persons."""
    return _ceil(share) if rule.at_least or rule.every_years <= 0 else int(half_up(share, 0))


def _chosen(free: list[tuple[int, Candidate]], year: int, quota: int, pace: int) -> list[int]:
    """Return who is due and who fills the share, and more where the deadlines need a faster pace."""
    keys = {c.key for last, c in free if last <= year}
    keys.update([c.key for _last, c in free if c.in_share][:quota])
    keys.update([c.key for _last, c in free if c.key not in keys][: max(pace - len(keys), 0)])
    return [c.key for _last, c in free if c.key in keys]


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


def _ceil(share: Fraction) -> int:
    return -(-share.numerator // share.denominator)
