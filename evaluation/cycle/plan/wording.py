"""Rules and what they say of counts, in words: for the plan, result sheets, the host's sentence and the simulator.

Read in the language that is active; papers activate zh-hans.
"""

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from fractions import Fraction
from functools import reduce
from typing import Any

from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from documents.bundle.retention import RETAINED
from documents.speaking import in_chinese
from documents.vocabulary import DEPUTY, word_for
from evaluation.base.core.wording import join_clauses, join_words, labelled
from evaluation.cycle.plan.ballots.contradictions import Contradiction
from evaluation.cycle.plan.ballots.simulation import Change
from evaluation.cycle.plan.ballots.words import (
    ballot_words,
    base_words,
    groups_words,
    how_counted,
    share_words,
    threshold_words,
)
from evaluation.cycle.plan.kinds import POOR_WHEN, READ, Coverage, ParameterKind, ResultWarning
from evaluation.cycle.plan.parameters import PARAMETERS, Rules, retained_in
from voting.count.rules import Asked, GradingRule, Threshold, Verdict


def default_title(year: int, subjects: str = DEPUTY, own_name: str = "") -> str:
    """Always in Chinese, whatever the user's language, because it appears on every document."""
    if subjects != DEPUTY:
        return f"{year}年{own_name or word_for('scope', subjects)}实施方案"
    with in_chinese():
        return _("Duty report and evaluation plan for %(year)s") % {"year": year}


def days_words(first: date, last: date, year: int) -> str:
    """Return a stage's days: without the year where it is the plan's, and a single day once."""
    begins, ends = (date_format(day, _("j M") if day.year == year else "DATE_FORMAT") for day in (first, last))
    return begins if first == last else _("%(first)s to %(last)s") % {"first": begins, "last": ends}


def own_line_words(rules: Rules) -> str:
    """What is read out to deputies who vote as well."""
    return {
        "filled": _("Reporting deputies who also vote fill in their own row like any other."),
        "blank": _(
            "Reporting deputies who also vote leave their own row blank. Voter and ballot totals do not change."
        ),
        "recused": _(
            "Reporting deputies who also vote leave their own row blank and are not included in its voter and ballot "
            "totals."
        ),
    }[rules.own_line]


def how_decided(rules: Rules) -> str:
    """All that turns marks into a result; empty where only the votes are reported."""
    return (rule_words(rules.grading) if rules.grading else "") + how_counted(rules)


def rule_words(rule: GradingRule) -> str:
    """The whole rule: each step in order, then what is given when none passes."""
    if rule.by_most_votes:
        return _("The grade with most votes is the result; a tie is decided separately.")
    lines = [
        _("%(votes)s make up %(threshold)s: %(grade)s")
        % {"votes": votes_for(step.counts), "threshold": threshold_words(step.threshold), "grade": step.grade}
        for step in rule.steps
    ]
    return _sentence([*lines, _("otherwise: %(grade)s") % {"grade": rule.otherwise}])


def warnings_words(warnings: Sequence[ResultWarning]) -> str:
    """What is said beside a grade, each with the votes that bring it about; empty without warnings."""
    lines = [
        _("%(votes)s make up %(threshold)s: %(words)s")
        % {"votes": votes_for(warning.counts), "threshold": threshold_words(warning.threshold), "words": warning.words}
        for warning in warnings
    ]
    return _sentence(lines) if lines else ""


def _sentence(lines: Sequence[str]) -> str:
    return pgettext("between rules", "; ").join(lines) + pgettext("after rules", ".")


def votes_for(grades: Sequence[str]) -> str:
    """The votes for one grade, or for several together."""
    named = [f"“{name}”" for name in grades]
    if len(named) == 1:
        return _("votes for %(grade)s") % {"grade": named[0]}
    return _("votes for %(grades)s combined") % {"grades": _side_by_side(named)}


def _side_by_side(named: Sequence[str]) -> str:
    """Chinese puts no separator between quoted names (GB/T 15834)."""
    if len(named) == 1:
        return named[0]
    before = reduce(lambda a, b: pgettext("grades side by side", "%(a)s, %(b)s") % {"a": a, "b": b}, named[:-1])
    return pgettext("grades side by side", "%(a)s and %(b)s") % {"a": before, "b": named[-1]}


def asked_words(asked: Asked) -> str:
    """Describe one step of the rule: the votes received and the votes needed."""
    facts = {
        "votes": votes_for(asked.step.counts),
        "count": asked.count,
        "needed": asked.threshold.fewest(asked.of),
        "threshold": threshold_words(asked.threshold),
        "of": asked.of,
    }
    if asked.met:
        return _("%(votes)s: %(count)s; “%(threshold)s” (%(of)s) requires %(needed)s: met.") % facts
    return _("%(votes)s: %(count)s; “%(threshold)s” (%(of)s) requires %(needed)s: not met.") % facts


def verdict_words(verdict: Verdict) -> list[str]:
    """Describe each step that was evaluated. Either the last one gave the grade or none did."""
    if verdict.rule.by_most_votes:
        return [rule_words(verdict.rule)]
    return [asked_words(asked) for asked in verdict.asked]


def change_words(change: Change) -> str:
    """The smallest change of votes that gives another grade."""
    givers = [f"“{giver}”" if giver else _("unmarked rows") for giver in change.givers]
    facts = {"count": change.count, "givers": _side_by_side(givers), "taker": change.taker, "grade": change.grade}
    words = ngettext(
        "If %(count)s vote moved from %(givers)s to “%(taker)s”, the grade would be “%(grade)s”.",
        "If %(count)s votes moved from %(givers)s to “%(taker)s”, the grade would be “%(grade)s”.",
        change.count,
    )
    return words % facts


def steps_words(rule: GradingRule) -> str:
    """The thresholds alone, in short: one where all grades have the same."""
    if rule.by_most_votes:
        return rule_words(rule)
    edges = {(step.threshold.op, step.threshold.share) for step in rule.steps}
    if len(edges) == 1:
        (op, share) = edges.pop()
        words = _("more than %(share)s; exactly %(share)s is not enough") if op == ">" else _("%(share)s or more")
        return words % {"share": share_words(share)}
    return join_words(
        _("“%(grade)s” %(threshold)s") % {"grade": step.grade, "threshold": _edge_words(step.threshold)}
        for step in rule.steps
    )


def _edge_words(threshold: Threshold) -> str:
    words = _("over %(share)s") if threshold.op == ">" else _("%(share)s or more")
    return words % {"share": share_words(threshold.share)}


def quorum_words(facts: Mapping[str, Any], due: int) -> str:
    """How many must be present, with the number where it is known how many are due."""
    threshold = Threshold.of(facts)
    words = threshold_words(threshold)
    return words + _(": %(needed)s of %(due)s") % {"needed": threshold.fewest(due), "due": due} if due else words


def contradiction_words(contradiction: Contradiction) -> str:
    """Explain why a rule is inconsistent, with example counts."""
    facts = {
        "grade": contradiction.grade,
        "counts": _counts(contradiction.counts),
        "given": contradiction.given,
        "after": contradiction.after,
    }
    if contradiction.changed is None:
        return _("No one can get “%(grade)s” under this rule. Even %(counts)s give “%(given)s”.") % facts
    better, worse = contradiction.changed
    return _(
        "The conditions for “%(grade)s” conflict with the others: %(counts)s give “%(given)s”, but changing one vote "
        "from “%(better)s” to “%(worse)s” gives “%(after)s”."
    ) % {**facts, "better": better, "worse": worse}


def _counts(counts: Mapping[str, int]) -> str:
    counted = [_("%(count)s votes for “%(grade)s”") % {"grade": name, "count": n} for name, n in counts.items() if n]
    return pgettext("between counts", ", ").join(counted)


def words_for(key: str, value: Any) -> str:
    """Format a stored parameter value for display."""
    parameter = PARAMETERS[key]
    if parameter.kind in (ParameterKind.BALLOT, ParameterKind.VOTER_GROUPS):
        words = ballot_words if parameter.kind == ParameterKind.BALLOT else groups_words
        return words(READ[parameter.kind](value))
    if parameter.kind in _WORDS_BY_KIND:
        return _WORDS_BY_KIND[parameter.kind](value)
    if parameter.kind in (ParameterKind.ONE_OF, ParameterKind.SOME_OF):
        chosen = value if isinstance(value, list) else [value]
        return join_words(parameter.choices.get(name, name) for name in chosen) or _("none")
    return str(value or parameter.nothing or _("not stated"))


def words_in(parameters: Mapping[str, Mapping[str, Any]], key: str, value: Any) -> str:
    """Format a value for the pages of a plan with these parameters: nothing in it is about a stage that it lacks."""
    return words_for(key, retained_in(value, Rules.of(parameters)) if key == "retention" else value)


def _working_days(days: list[int]) -> str:
    return _("on working day %(days)s") % {"days": join_words(days)} if days else _("no reminder")


def _retention(value: dict[str, int]) -> str:
    """The longest period first, each with what is kept for so long."""
    kept_for: dict[int, list[str]] = {}
    for key, years in sorted(value.items(), key=lambda item: (item[1] > 0, -item[1])):
        kept_for.setdefault(years, []).append(RETAINED[key])
    periods = {years: _("%(years)s years") % {"years": years} if years else _("permanent") for years in kept_for}
    return join_clauses(labelled(periods[years], join_words(titles)) for years, titles in kept_for.items())


def _poor_votes(facts: Mapping[str, Any]) -> str:
    share, base = share_words(Fraction(facts["share"])), base_words(facts["base"])
    return _("%(when)s %(share)s of %(base)s") % {"when": POOR_WHEN[facts["op"]], "share": share, "base": base}


def reporting_level_word(level: str) -> str:
    return str(PARAMETERS["reporting_level"].choices.get(level, ""))


def _coverage(coverage: Coverage) -> str:
    years, share = {"years": coverage.every_years}, share_words(coverage.share_a_year or Fraction(0))
    share = _("at least %s") % share if coverage.at_least else share
    of_level = (
        _(" (the share is of this level: %s)") % level if (level := reporting_level_word(coverage.share_level)) else ""
    )
    if not (coverage.every_years or coverage.once_a_term) and coverage.share_a_year:
        return _("%(share)s of the deputies per year") % {"share": share} + of_level
    if not coverage.every_years:
        words = _("every deputy once a term") if coverage.once_a_term else _("not stated")
    elif coverage.once_a_term:
        words = _("every deputy once a term, and within %(years)s years") % years
    else:
        words = _("every deputy once within %(years)s years") % years
    if coverage.due_level:
        words += _(" (only at this level: %s)") % reporting_level_word(coverage.due_level)
    if coverage.share_a_year:
        a_year = _(", %(share)s of each group per year") if coverage.every_years else _(", %(share)s per year")
        words += a_year % {"share": share} + of_level
    return words


_WORDS_BY_KIND: dict[ParameterKind, Callable[[Any], str]] = {
    ParameterKind.SWITCH: lambda value: _("yes") if value else _("no"),
    ParameterKind.SHARE: lambda share: share_words(Fraction(share)) if share else _("not stated"),
    ParameterKind.GRADES: join_words,
    ParameterKind.THRESHOLD: lambda facts: threshold_words(Threshold.of(facts)),
    ParameterKind.GRADING: lambda facts: (
        rule_words(GradingRule.of(facts)) if facts else _("No grade: vote counts only")
    ),
    ParameterKind.WARNINGS: lambda rows: warnings_words([ResultWarning.of(each) for each in rows]) or _("none"),
    ParameterKind.POOR_VOTES: _poor_votes,
    ParameterKind.COVERAGE: lambda facts: _coverage(Coverage.of(facts)),
    ParameterKind.RETENTION: _retention,
    ParameterKind.WORKING_DAYS: _working_days,
}
