"""What cannot be right in a return: the same for a file, for typed figures and for a release on this site."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.states import Level
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, Scale, UnnamedTotal
from voting.count.rules import Base, CountsMismatchError, GradingRule, grade

_SENTENCES = {
    "solved": gettext_lazy(
        "More problems were solved (%(part)s) than raised (%(whole)s). Only those raised this year count."
    ),
    "reported": gettext_lazy("More deputies reported this year (%(part)s) than there are (%(whole)s)."),
    "in_term": gettext_lazy("More deputies reported this term (%(part)s) than there are (%(whole)s)."),
    "in_year": gettext_lazy("More deputies reported this year (%(part)s) than this term (%(whole)s)."),
    "ways": gettext_lazy("The oral and written reports add up to %(part)s, but those who reported are %(whole)s."),
    "rated": gettext_lazy("More deputies were rated (%(part)s) than reported this year (%(whole)s)."),
    "graded": gettext_lazy("The grades add up to %(part)s deputies, but those who were rated are %(whole)s."),
    "named": gettext_lazy("More deputies are named (%(part)s) than reported this year (%(whole)s)."),
}


@dataclass(frozen=True, slots=True)
class Conflict:
    """Two figures that do not go together. `field` is the column at which it is reported; `level` may be empty."""

    kind: str
    level: str
    field: str
    part: int
    whole: int

    @property
    def key(self) -> str:
        """The name under which its reason is stored. A reason holds for these very figures only."""
        return f"{self.kind}_{self.level}_{self.part}_{self.whole}"

    @property
    def sentence(self) -> str:
        sentence = str(_SENTENCES[self.kind]) % {"part": self.part, "whole": self.whole}
        deputies = _("Deputy (%(level)s)") % {"level": Level(self.level).label} if self.level else ""
        return f"{deputies}：{sentence}" if deputies else sentence


def too_many_votes(votes: int, voters: int | None) -> str:
    """The reason, if there are. This is arithmetic, so nobody can accept it."""
    if voters is None or votes <= voters:
        return ""
    return _("There are %(votes)s votes, but the voters can have cast only %(most)s.") % {
        "votes": votes,
        "most": voters,
    }


def conflicts_in(contents: Contents) -> list[Conflict]:
    """Return what holds a return up until it is corrected, or accepted with a reason such as a resignation."""
    conflicts = _excess("solved", "", "problems_solved", contents.problems_solved, contents.problems_raised)
    for row in contents.levels:
        conflicts += _of_level(row)
    for total in contents.unnamed:
        conflicts += _excess("graded", total.level, "grades", sum(dict(total.grades).values()), total.deputies)
    return conflicts + _of_results(contents)


def too_few_grades(total: UnnamedTotal) -> str:
    """Say that the grades of some are unknown, if a total gives those of others. That holds nothing up."""
    graded = sum(dict(total.grades).values())
    if not (total.grades and graded < (total.deputies or 0)):
        return ""
    said = str(_SENTENCES["graded"]) % {"part": graded, "whole": total.deputies}
    return said + _("The grades of the others count as unknown.")


def grade_due(rule: GradingRule, votes: Mapping[str, int], voters: int | None, abstained: int, uncounted: int) -> str:
    """Return the grade that the rule gives for a file's votes, or nothing if the file lacks what the rule needs."""
    marks = sum(votes.values())
    bases: dict[Base, int] = {"marks": marks, "valid": marks + abstained}
    bases |= {"present": voters} if voters else {}
    bases |= {} if uncounted else {"returned": bases["valid"]}
    try:
        return grade(votes, bases, rule).grade if marks else ""
    except CountsMismatchError:
        return ""


def grades_against(rule: GradingRule, contents: Contents) -> Iterator[str]:
    """Name each grade that the rule does not give for its votes. A row that lacks the rule's base is passed over."""
    words = _("%(name)s is graded “%(sent)s”, but the plan sent down gives “%(due)s”. Ask the office that sent it.")
    for row in contents.named:
        due = grade_due(rule, dict(row.votes), row.voters, row.abstained or 0, row.uncounted)
        if due and row.grade not in {"", due}:
            yield words % {"name": row.name, "sent": row.grade, "due": due}


def with_reasons(contents: Contents, reasons: Mapping[str, str]) -> list[str]:
    """Return a sentence for each conflict, with the reason for which it was accepted."""
    return [
        _("%(conflict)s Reason: %(reason)s")
        % {"conflict": conflict.sentence, "reason": reasons.get(conflict.key) or _("none was given")}
        for conflict in conflicts_in(contents)
    ]


def doubts_about(contents: Contents) -> Iterator[tuple[str, str, str]]:
    """Yield the conflicts as (level, field, sentence)."""
    return ((conflict.level, conflict.field, conflict.sentence) for conflict in conflicts_in(contents))


def _excess(kind: str, level: str, field: str, part: int | None, whole: int | None) -> list[Conflict]:
    return [] if part is None or whole is None or part <= whole else [Conflict(kind, level, field, part, whole)]


def _of_level(row: LevelFigures) -> list[Conflict]:
    """Too many in the year are too many in the term as well, so only the first is reported."""
    conflicts = _excess("reported", row.level, "reported", row.reported, row.deputies)
    conflicts = conflicts or _excess("in_term", row.level, "reported_in_term", row.reported_in_term, row.deputies)
    conflicts += _excess("in_year", row.level, "reported_in_term", row.reported, row.reported_in_term)
    ways, are_both_stated = (row.orally or 0) + (row.in_writing or 0), None not in {row.orally, row.in_writing}
    if row.reported is not None and (ways > row.reported or (are_both_stated and ways != row.reported)):
        conflicts.append(Conflict("ways", row.level, "reported", ways, row.reported))
    return conflicts


def _of_results(contents: Contents) -> list[Conflict]:
    """Level by level, and then all together: a result need not state its level."""
    conflicts = []
    if not any(row.reported for row in contents.levels if not row.level):
        for row in contents.levels:
            named = [result for result in contents.named if result.level == row.level != ""]
            unnamed = [total for total in contents.unnamed if total.level == row.level != ""]
            conflicts += _beyond_reported(row.level, named, unnamed, row.reported)
    reported = [row.reported for row in contents.levels]
    stated = {row.level for row in contents.levels}
    rated = {row.level for row in contents.named} | {row.level for row in contents.unnamed}
    lacks_a_level = "" not in stated and bool(rated - stated - {""})
    if conflicts or not reported or None in reported or lacks_a_level:
        return conflicts
    return _beyond_reported("", contents.named, contents.unnamed, sum(filter(None, reported)))


def _beyond_reported(
    level: str, named: Sequence[NamedResult], unnamed: Sequence[UnnamedTotal], reported: int | None
) -> list[Conflict]:
    """A name without a result may be among the unnamed. Results on two scales may be of the same deputies."""
    by_scale: Counter[Scale] = Counter()
    for total in unnamed:
        by_scale[total.scale] += _size(total)
    in_totals = by_scale.pop((), 0) + max(by_scale.values(), default=0)
    rated = len(_rated(named)) + in_totals - _second_rows(named)
    too_many_rated = _excess("rated", level, "reported", rated, reported)
    return too_many_rated or _excess("named", level, "reported", persons_in(named), reported)


def earlier_ratings(named: Sequence[NamedResult]) -> list[NamedResult]:
    """Return the results that a later one of the same deputy and office replaces in a sum."""
    by_day = sorted(_rated(named), key=lambda result: result.day or date.min)
    latest = {(result.office, result.level, result.name, result.constituency): result for result in by_day}
    return [*(Counter(by_day) - Counter(latest.values())).elements()]


def totals_count_ratings(contents: Contents) -> bool:
    """Tell whether the unnamed totals hold a second rating of a deputy who is listed twice."""
    rated = _rated(contents.named)
    ratings = len(rated) - _second_rows(rated) + sum(map(_size, contents.unnamed))
    return lists_somebody_twice(contents) and ratings > sum(row.reported or 0 for row in contents.levels)


def persons_in(named: Sequence[NamedResult]) -> int:
    return len(named) - _second_rows(named)


def lists_somebody_twice(contents: Contents) -> bool:
    return bool(_second_rows(contents.named))


def _size(total: UnnamedTotal) -> int:
    """A total that does not say stands for one deputy at least."""
    return max(total.deputies or 1, sum(count for _grade, count in total.grades))


def _rated(named: Sequence[NamedResult]) -> list[NamedResult]:
    return [result for result in named if result.votes or result.grade]


def _second_rows(named: Sequence[NamedResult]) -> int:
    """Count the rows of deputies who are listed already. Only their constituencies tell namesakes apart."""
    constituencies: dict[tuple[str, str], set[str]] = defaultdict(set)
    for result in named:
        constituencies[result.level, result.name].add(result.constituency)
    return len(named) - sum(len(same - {""}) or 1 for same in constituencies.values())
