"""Results as pages and tables show them: figures, shares and a bar."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.grades import glossed
from evaluation.base.core.drawings import ABSTAINED, INVALID, patterns_of
from evaluation.cycle.meeting.count.standing_words import by_rank, headline, with_glosses
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.presenters.outcome import share
from evaluation.cycle.plan.ballots.words import base_words
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.wording import how_decided
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import way_of_counting
from voting.count.rules import percent

# -- Results with criteria, scores, ranks or seats, as pages show them.


def named_standings(results: Iterable[Result]) -> list[tuple[str, Standing]]:
    """Empty for results of one plain grade."""
    return [(result.assessment.subject.name, result.standing) for result in results if result.standing]


def scores_chart(named: list[tuple[str, Standing]]) -> dict[str, Any]:
    """The best first; each bar is the score out of the highest possible."""
    ranked = sorted(named, key=lambda pair: by_rank(pair[1]))
    return {
        "title": headline(named[0][1]) if len(named) == 1 else _("Scores, highest first"),
        "head": _("Name"),
        "rows": [(name, standing.per_mille) for name, standing in ranked],
        "values": [standing.score for _name, standing in ranked],
        "longest": 1000,
        "patterns": patterns_of(2)[:1],
        "column": pgettext("of a vote", "Score"),
    }


# -- Results as pages and tables show them: figures, shares and a calm bar.


COMMON_BASES = frozenset(
    {"returned", "present", "due"}
)  # bases that are one figure for everybody, but for the own line


def totals_of(result: Result) -> list[tuple[str, int]]:
    """应到、实到、发出、收回、有效、无效, as the sheet prints them."""
    return [
        (_("People expected"), result.due),
        (_("People present"), result.present),
        (pgettext("result sheet", "Ballots issued"), result.issued),
        (_("Ballots returned"), result.returned),
        (_("Valid ballots"), result.valid),
        (_("Invalid ballots"), result.invalid),
    ]


def votes_sentence(results: list[Result]) -> str:
    """What the votes say, and no more: a plan without a grading rule has no threshold either."""
    if named := named_standings(results):
        return headline(named[0][1]) if len(named) == 1 else _("Evaluation vote results")
    given = [grades[0] for result in results if (grades := list(result.grades.all()))]
    if len({count.grade for count in given}) > 1:
        return _("Evaluation vote results")
    if len(results) == 1:
        most = max(results[0].grades.all(), key=lambda count: count.count)
        words = _("%(count)s of %(of)s ballots marked “%(grade)s”")
        return words % {"count": most.count, "of": results[0].returned, "grade": glossed(most.grade)}
    best = sum(count.count for count in given)
    of, base = base_of_rate(results)
    words = _("“%(grade)s” has %(share)s%% of %(base)s") if base else _("%(share)s%% of votes are for “%(grade)s”")
    said = words % {"share": percent(best, of or 1), "grade": glossed(given[0].grade), "base": base}
    is_narrower = not base and any(result.invalid or result.invalid_rows for result in results)
    return _("%s (without invalid votes)") % said if is_narrower else said


def base_of_rate(results: list[Result]) -> tuple[int, str]:
    """Return what a rate over a plan's results is a share of, on pages and in papers: the base of its rule, by name.

    A plan without a rule has the ballots returned, as each of its results does. Where plans differ, it is the valid
    votes with abstentions. A base that equals them needs no name.
    """
    valid = sum(result.abstained + sum(count.count for count in result.grades.all()) for result in results)
    of = sum(result.base for result in results)
    if of in {0, valid}:
        return valid, ""
    one_of_each_plan = {result.assessment.plan_id: result.assessment for result in results}.values()
    gradings = (Rules.of(about.plan.parameters).grading for about in one_of_each_plan)
    base, *others = {grading.base if grading else "returned" for grading in gradings}
    return (of, base_words(base)) if not others else (valid, "")


def chart_of(results: list[Result]) -> dict[str, Any] | None:
    """One bar a deputy in the order of the agenda; a ranking only where the ballot has ranks."""
    if not results:
        return None
    if (named := named_standings(results)) and named[0][1].score:
        return scores_chart(named)
    results = sorted(results, key=lambda result: by_rank(result.standing) if result.standing else ())
    counted = [{count.grade: count.count for count in result.grades.all()} for result in results]
    series = list(dict.fromkeys(grade for votes in counted for grade in votes))  # a joined meeting may have others
    rows = [
        (_name(result), [votes.get(grade, 0) for grade in series])
        for result, votes in zip(results, counted, strict=True)
    ]
    patterns, all_by_hand = patterns_of(len(series)), all(result.tally_id for result in results)
    for name, figures, pattern in (
        (_("abstentions"), [result.abstained for result in results], ABSTAINED),
        (_("invalid rows"), [result.invalid_rows for result in results], INVALID),
    ):
        if any(figures):  # so that every bar is as long as the ballots returned
            series.append(name)
            patterns.append(pattern)
            rows = [(who, [*counts, figure]) for (who, counts), figure in zip(rows, figures, strict=True)]
    return {
        "title": votes_sentence(results),
        "head": _("Deputy"),
        "series": [glossed(grade) for grade in series],
        "patterns": patterns,
        "rows": rows,
        "column": _("Votes for “%(grade)s”") % {"grade": glossed(series[0])},
        "note": way_of_counting(results[0]) if all_by_hand else "",
    }


def base_of(results: list[Result]) -> str:
    """What the shares are shares of, and why it differs from deputy to deputy."""
    if results[0].standing_json:
        return ""  # its tables have no shares
    grading = Rules.of(results[0].assessment.plan.parameters).grading
    kind = grading.base if grading else "returned"
    alike = len({result.base for result in results}) == 1
    words = (
        _("%(base)s: %(count)s") % {"base": base_words(kind), "count": results[0].base} if alike else base_words(kind)
    )
    if kind in COMMON_BASES and any(result.base != getattr(result, kind) for result in results):
        return _("%(base)s, excluding the row left blank by reporting deputies who also vote") % {"base": words}
    return words if alike else _("%(base)s, counted for each deputy") % {"base": words}


def rule_of(result: Result) -> str:
    """The grading rule in the reader's language; publishing froze it, and the result keeps it as the paper says it."""
    return with_glosses(how_decided(Rules.of(result.assessment.plan.parameters)))


def _name(result: Result) -> str:
    return result.assessment.subject.name


@dataclass(frozen=True)
class Row:
    """One deputy's line in the table of a meeting."""

    result: Result

    @property
    def name(self) -> str:
        return _name(self.result)

    @property
    def cells(self) -> list[tuple[str, int, str]]:
        """(grade, ballots, share of the rule's base)."""
        rules = Rules.of(self.result.assessment.plan.parameters)
        return [(c.grade, c.count, share(c.count, self.result.base, rules)) for c in self.result.grades.all()]
