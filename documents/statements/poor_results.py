"""How many had a poor result, as the report upward and the bulletin say it."""

from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from documents.statements.parts import in_a_row

if TYPE_CHECKING:
    from documents.facts.upward import OfYear


class PoorResult(NamedTuple):
    """A subject with a poor result. `grade` is set only if the grade is what makes the result poor."""

    name: str
    grade: str = ""
    is_last: bool = False


@dataclass(frozen=True, kw_only=True, slots=True)
class PoorResults:
    """What a paper's reader may know of the poor results. Poor grades are counted in the summary of grades."""

    named: tuple[PoorResult, ...] = ()
    judged: int = 0  # results without a grade, which their votes make poor or not
    unnamed: int = 0  # how many of those are poor, and not among `named`
    votes: str = ""  # the clause that says which votes make a result poor
    has_pass_mark: bool = False  # the office stated what it takes to pass
    passing_grades: int = 0  # how many grades, from the best down, count towards that mark


NO_POOR_RESULTS = PoorResults()


def poor_results(year: OfYear) -> str:
    """Return the sentences on poor results. Only a pass mark gives one where there is no such result."""
    names: dict[str, list[str]] = {}
    for row in year.poor.named:
        if row.grade or row.is_last:
            names.setdefault(f"被评为“{row.grade}”" if row.grade else "排名靠后", []).append(row.name)
    return _by_votes(year) + "".join(f"{why}的有：{in_a_row(named)}。" for why, named in names.items())


def _by_votes(year: OfYear) -> str:
    poor, words = year.poor, year.round.words
    names = [row.name for row in poor.named if not (row.grade or row.is_last)]
    count, subjects = len(names) + poor.unnamed, words.measure + words.noun
    everybody = f"{'列入统计的' * (poor.judged < year.rated_count)}{poor.judged}{subjects}"
    # Somebody in a last place has a poor result whatever the votes, and so is not said to have passed.
    tells_passes = poor.has_pass_mark and not any(row.is_last for row in poor.named)
    if not count:
        return f"{everybody}{words.vote}{'均' * (poor.judged > 1)}获通过。" if tells_passes and poor.judged else ""
    if poor.unnamed:
        who = f"{count}{subjects}"
    else:
        who = in_a_row(names) + (f"{count}{subjects}" if count > 1 else words.title)
    passed = f"{poor.judged - count}{words.measure}{words.vote}通过；" * (tells_passes and count < poor.judged)
    return f"{f'{everybody}中，' * (poor.judged > 1)}{passed}{who}的{poor.votes}。"
