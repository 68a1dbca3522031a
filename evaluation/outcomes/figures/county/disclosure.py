"""Decides which results leave an office by name, which in a total, and which not at all. Pure: no Django.

A return, the 汇总表, the county's report and a report to another office all take their results from `disclosure`.
It puts private results into blocks of three deputies at least, all heard by one office. Every figure that leaves is a
sum of whole blocks, so no subtraction gets inside one. A later paper of the year cuts no earlier block into a smaller
piece than three either: whoever would stand out stays out. Grades that are all the same tell each one's, so
they stay out too, unless they are the best, and so do their votes, which would tell the same.

A correction of one or two results tells of them, too. It leaves only if the office chooses so.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from documents.statements.unnamed import FEWEST_UNNAMED
from evaluation.cycle.result.sheets.grade_order import best_first
from evaluation.outcomes.figures.county.adding import scale_of, total_added
from evaluation.outcomes.figures.county.traces import (
    GRADES,
    VOTES,
    Block,
    History,
    Member,
    Trace,
    is_telling,
    members_of,
    named_in,
    size_of,
    trace_of,
)
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult, Scale, UnnamedTotal, without_result

_BEST = {"优秀", "优", "好", "满意", "很满意", "非常满意"}  # where a grade is not one of the ballot's


@dataclass(frozen=True, slots=True)
class Results:
    """What an office holds. `totals` came from the offices below it.

    `elsewhere`: its other results of the year, which this paper is not about. They never leave with it.
    """

    public: Sequence[NamedResult] = ()
    private: Sequence[NamedResult] = ()
    totals: Sequence[UnnamedTotal] = ()
    elsewhere: Sequence[NamedResult] = ()


@dataclass(frozen=True, slots=True)
class Disclosure:
    """What may leave, and the trace to keep if it does."""

    contents: Contents
    trace: Trace
    grades_left_out: int  # of deputies whose votes are in a total
    is_telling: bool  # beside an earlier paper it tells of fewer than three, as a correction must
    by_office: tuple[UnnamedTotal, ...] = ()  # `contents.unnamed`, before the offices were added up
    too_few: int = 0  # of the withheld, those of whom their office has fewer than three of a kind

    def of_office(self, office: str) -> Contents:
        """Return the results that leave of those whom this office heard."""
        named = tuple(result for result in self.contents.named if result.office == office)
        unnamed = tuple(total for total in self.by_office if total.office == office)
        return Contents(office, self.contents.year, named=named, unnamed=unnamed)


def disclosure(
    figures: Contents,
    results: Results,
    named_levels: Collection[str] = (),
    earlier: Sequence[Trace] = (),
    nameable_levels: Collection[str] | None = None,
    *,
    withholds_corrections: bool = False,
) -> Disclosure:
    """Add the results that may leave to `figures`, whose named rows say only who reported.

    `named_levels`: whose private results go by name. `earlier`: what has left the office for this year.
    `nameable_levels`: whose may go by name in another paper, so that they share no block with others; None: all.
    `withholds_corrections`: the totals and new names that would make the result `is_telling` stay out.
    """
    rows = (*results.public, *results.private)
    everybody = members_of((*rows, *results.elsewhere), results.totals, earlier)
    of_rows = list(zip(rows, everybody, strict=False))
    named = {
        member.who
        for position, (result, member) in enumerate(of_rows)
        if position < len(results.public) or result.level in named_levels
    }
    if withholds_corrections and _names_tell(named, everybody, earlier):
        named &= named_in(earlier)
    by_name = [result for result, member in of_rows if member.who in named]
    unnamed = [member for _result, member in of_rows if member.who not in named]
    unnamed += everybody[len(rows) + len(results.elsewhere) :]

    of_votes, of_grades = (History(earlier, everybody, named, of) for of in (VOTES, GRADES))
    blocks: list[Block] = []
    grades_left_out = too_few = 0
    for alike in _by_office_and_scale(unnamed):
        with_votes = _leaving(_pools(alike, of_votes, nameable_levels), of_votes)
        graded = {member for block in _leaving(with_votes, of_grades) for member in block}
        # a result that is only a grade is withheld with it
        with_votes = [kept for block in with_votes if (kept := [m for m in block if m.total.votes or m in graded])]
        further: list[Block] = [[_with_grades_if(member, graded) for member in block] for block in with_votes]
        tried = (further, blocks + further) if withholds_corrections and earlier else ()
        if any(is_telling(trace_of(named, each), earlier) for each in tried):
            continue
        blocks += further
        grades_left_out += sum(
            size_of(member, GRADES) for block in with_votes for member in block if member not in graded
        )
        too_few += sum(size for total in _withheld(alike, with_votes) if (size := total.deputies or 0) < FEWEST_UNNAMED)

    of_blocks = [[member.total for member in block] for block in blocks]
    by_office = (*_totals_of(of_blocks), *_withheld(unnamed, blocks))
    added = tuple(without_false_zeros(total, by_office) for total in _added(figures.office, by_office))
    contents = replace(figures, named=with_results(figures.named, by_name), unnamed=added)
    trace = trace_of(named, blocks, everybody)
    tells = is_telling(trace, earlier) or _names_tell(named, everybody, earlier)
    return Disclosure(contents, trace, grades_left_out, tells, by_office, too_few)


def _names_tell(named: Collection[str], everybody: Sequence[Member], earlier: Sequence[Trace]) -> bool:
    """Tell whether an earlier total, less those who now go by name, may be that of one or two deputies."""
    history = History(earlier, everybody, named, VOTES)
    may_be_in_a_total = any(history.may_be_in_a_total(member) for member in everybody if member.who in named)
    return may_be_in_a_total or is_telling(trace_of(named, []), earlier)


def _totals_of(blocks: Sequence[Sequence[UnnamedTotal]]) -> Iterator[UnnamedTotal]:
    """Single grades tell no scale. Their blocks all list the same grades, so that they can be added."""
    given = [*{grade: 0 for same in blocks for each in same if not scale_of(each) for grade, _count in each.grades}]
    for same in blocks:
        total = total_added(same[0].office, _level_of(same), same)
        grades = tuple((grade, dict(total.grades).get(grade, 0)) for grade in best_first(given) or sorted(given))
        yield total if scale_of(same[0]) else replace(total, grades=grades)


def without_false_zeros(total: UnnamedTotal, beside: Iterable[UnnamedTotal]) -> UnnamedTotal:
    """Drop the grades that nobody in the total got, if somebody whose grade is left out may have got them."""
    given = tuple((grade, count) for grade, count in total.grades if count)
    lacks_some = sum(dict(given).values()) < (total.deputies or 0) or any(other.is_withheld for other in beside)
    return replace(total, grades=given) if lacks_some else total


def with_results(reported: Sequence[NamedResult], results: Sequence[NamedResult]) -> tuple[NamedResult, ...]:
    """Return the results, and after them the rows of those who reported and have none among them."""
    return (*results, *(Counter(reported) - Counter(map(without_result, results))).elements())


def _by_office_and_scale(members: Iterable[Member]) -> Iterable[list[Member]]:
    """Group those who could be added up. What its office marked 不予公开 is in no group."""
    alike: dict[tuple[str, Scale, bool], list[Member]] = defaultdict(list)
    for member in members:
        if (total := member.total).votes or total.grades:
            alike[total.office, scale_of(total), bool(total.votes)].append(member)
    return alike.values()


def _pools(members: Sequence[Member], history: History, nameable_levels: Collection[str] | None) -> list[Block]:
    """Divide one office's members by level, unless more of them can leave where its levels are taken together."""
    apart: dict[str, list[Member]] = defaultdict(list)
    together: dict[str | None, list[Member]] = defaultdict(list)
    for member in members:
        level = member.total.level
        apart[level].append(member)
        together[level if nameable_levels is None or level in nameable_levels else None].append(member)
    divisions: list[list[Block]] = [[*apart.values()], [*together.values()]]
    return max(divisions, key=lambda pools: sum(map(len, _leaving(pools, history))))


def _leaving(pools: Sequence[Block], history: History) -> list[Block]:
    """Return the part of each pool that may be added up. The pools are of one office and scale."""
    blocks: list[Block] = []
    taken: set[str] = set()
    for pool in pools:
        counted = [member for member in pool if size_of(member, history.of)]
        block = [member for group in history.groups_in(counted) if _is_safe(group, history, taken) for member in group]
        if _size(block, history) >= FEWEST_UNNAMED:
            blocks.append(block)
            taken |= {member.who for member in block}
    return [] if history.differs_by_few(blocks) else blocks


def _is_safe(group: Block, history: History, taken: Collection[str]) -> bool:
    """Tell whether those who have so far always left together, or never, can be in a new total."""
    graded = sum(size_of(member, GRADES) for member in group)
    if (history.of == GRADES or graded >= FEWEST_UNNAMED) and _share_a_lesser_grade(group):
        return False
    companions = history.companions_of(group[0])
    here = {member.who for member in group}
    left_behind = sum(size for who, size in companions.items() if who not in here and who not in taken)
    if companions and not left_behind:
        return True
    return _size(group, history) >= FEWEST_UNNAMED and not 0 < left_behind < FEWEST_UNNAMED


def _share_a_lesser_grade(group: Block) -> bool:
    given, scale = (
        {grade for member in group for grade, count in member.total.grades if count},
        scale_of(group[0].total),
    )
    return len(given) == 1 and given.isdisjoint(scale[:1] if given <= {*scale} else _BEST)


def _size(members: Block, history: History) -> int:
    return sum(size_of(member, history.of) for member in members)


def _with_grades_if(member: Member, graded: Collection[Member]) -> Member:
    """Some plans give a grade and others only votes, so fewer may have a grade than the block holds."""
    return member if member in graded else replace(member, total=replace(member.total, grades=()))


def _level_of(totals: Iterable[UnnamedTotal]) -> str:
    levels = {total.level for total in totals}
    return levels.pop() if len(levels) == 1 else ""


def _withheld(members: Iterable[Member], blocks: Iterable[Block]) -> Iterator[UnnamedTotal]:
    """Count, for each office and level, the deputies whose results are in no block."""
    leaving = {member.who for block in blocks for member in block}
    counts: Counter[tuple[str, str]] = Counter()
    for member in members:
        total = member.total
        if member.who not in leaving and (total.votes or total.grades or total.is_withheld):
            counts[total.office, total.level] += size_of(member, VOTES)
    return (UnnamedTotal(office, level, count, is_withheld=True) for (office, level), count in counts.items())


def _added(office: str, totals: Iterable[UnnamedTotal]) -> tuple[UnnamedTotal, ...]:
    """Add the offices up, into one total for each level and scale, and one of all that is withheld."""
    alike: dict[tuple[str, Scale, bool, bool], list[UnnamedTotal]] = defaultdict(list)
    for total in totals:
        alike["" if total.is_withheld else total.level, scale_of(total), bool(total.votes), total.is_withheld].append(
            total
        )
    return tuple(
        replace(total_added(office, _level_of(same), same), is_withheld=same[0].is_withheld) for same in alike.values()
    )
