"""A rule, its words, its verdict and the simulator always say the same; a rule that nobody can mean is refused."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import pairwise
from math import lcm

import pytest
from django.utils.translation import override
from hypothesis import given, settings
from hypothesis import strategies as st

from evaluation.cycle.plan.ballots.contradictions import contradiction
from evaluation.cycle.plan.ballots.simulation import Trial, Votes
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.wording import rule_words
from voting.count.rules import BASES, GradingRule, GradingStep, Operator, Threshold, grade

SCALE = ("优秀", "称职", "基本称职", "不称职")
CLAUSE = re.compile(r"((?:“\w+”)+)票(?:合计)?(超过|达到)(\D+?)(半数|三分之[一二]|[\d.]+%|\d+分之\d+)的，评定为“(\w+)”")
BASE_NAMES = {
    "收回票数": "returned",
    "对该代表的有效票数": "valid",
    "对该代表作出评价的票数": "marks",
    "实到人数": "present",
    "应到人数": "due",
    "全体组成人员": "due",
}


def rules_over(scale: Sequence[str], shares: st.SearchStrategy[Fraction]) -> st.SearchStrategy[GradingRule]:
    """Each grade but the last by the votes for any number of the best grades."""
    places = range(len(scale) - 1)
    conditions = st.tuples(
        *(st.tuples(st.integers(1, len(scale) - 1), st.sampled_from([">", ">="]), shares) for _ in places)
    )
    return st.builds(
        lambda base, found: GradingRule(
            base,
            tuple(
                GradingStep(scale[place], tuple(scale[:best]), Threshold(op, share, base))
                for place, (best, op, share) in zip(places, found, strict=True)
            ),
            scale[-1],
        ),
        st.sampled_from(BASES),
        conditions,
    )


def read_share(words: str) -> Fraction:
    named = {"半数": Fraction(1, 2), "三分之一": Fraction(1, 3), "三分之二": Fraction(2, 3)}
    if words in named:
        return named[words]
    if words.endswith("%"):
        return Fraction(words[:-1]) / 100
    whole, part = words.split("分之")
    return Fraction(int(part), int(whole))


def graded_by_hand(sentence: str, counts: Mapping[str, int], of: Mapping[str, int]) -> str:
    """Somebody who knows nothing but the sentence on the paper."""
    *clauses, rest = sentence.rstrip("。").split("；")
    for clause in clauses:
        found = CLAUSE.fullmatch(clause)
        assert found, clause
        names, verb, base, share, given_grade = found.groups()
        votes, needed = (
            sum(counts[name] for name in re.findall(r"“(\w+)”", names)),
            read_share(share) * of[BASE_NAMES[base]],
        )
        if of[BASE_NAMES[base]] and (votes > needed or (verb == "达到" and votes == needed)):
            return given_grade
    return rest.removeprefix("其余评定为“").removesuffix("”")


anything = st.fractions(0, 1, max_denominator=200)


def tried(rule: GradingRule, votes: Votes) -> Trial:
    return Trial(votes, replace(Rules.of(presets()["town"].parameters), grading=rule))


@pytest.mark.slow
@given(rules_over(SCALE, anything), st.lists(st.integers(0, 9), min_size=7, max_size=7))
def test_words_verdict_and_simulator_say_the_same(rule: GradingRule, numbers: list[int]) -> None:
    *marks, blank, invalid, away = numbers
    counts, cast = dict(zip(SCALE, marks, strict=True)), sum(marks) + blank + invalid
    of = {"returned": cast, "valid": cast - invalid, "marks": sum(marks), "present": cast, "due": cast + away}
    verdict = tried(rule, Votes(counts, blank, invalid, cast + away)).verdict
    assert verdict is not None
    with override("zh-hans"):
        assert verdict.grade == graded_by_hand(rule_words(rule), counts, of)


@pytest.mark.slow
@given(rules_over(SCALE, anything), st.lists(st.integers(0, 9), min_size=6, max_size=6))
def test_the_simulator_names_the_fewest_votes_that_change_the_grade(rule: GradingRule, numbers: list[int]) -> None:
    *marks, blank, away = numbers
    trial = tried(rule, Votes(dict(zip(SCALE, marks, strict=True)), blank, 0, sum(marks) + blank + away))
    now = SCALE.index(trial.verdict_of(trial.votes))
    for change in trial.changes:
        moved = (trial.votes.moved(count, change.givers, change.taker) for count in range(change.count + 1))
        *fewer, steps = (SCALE.index(trial.verdict_of(votes)) - now for votes in moved)
        assert steps == SCALE.index(change.grade) - now != 0
        assert not any(fewer_steps * steps > 0 for fewer_steps in fewer), "fewer votes would have done"


def divisions(ballots: int, among: int) -> Iterator[tuple[int, ...]]:
    if among == 1:
        yield (ballots,)
        return
    for first in range(ballots + 1):
        for rest in divisions(ballots - first, among - 1):
            yield (first, *rest)


def can_be_meant(rule: GradingRule, scale: Sequence[str]) -> bool:
    """By trying every count: each grade is given to somebody, and one vote never passes over a grade.

    Only the share of the worst grade's own votes may.
    """
    ballots = 2 * lcm(*(step.threshold.share.denominator for step in rule.steps))
    given_grades: dict[tuple[int, ...], int] = {}
    for *marks, abstained in divisions(ballots, len(scale) + 1):
        if not abstained or rule.base != "marks":  # of few marks every vote is a large share
            counts = dict(zip(scale, marks, strict=True))
            given_grades[tuple(marks)] = scale.index(grade(counts, {rule.base: ballots}, rule).grade)
    if set(given_grades.values()) != set(range(len(scale))):
        return False
    for found, place in given_grades.items():
        for better, worse in pairwise(range(len(scale))):
            moved = tuple(n + (at == worse) - (at == better) for at, n in enumerate(found))
            fall = given_grades[moved] - place if found[better] else 0
            own_share = any(
                step.counts == (scale[-1],) and step.threshold.met(moved[-1], ballots) for step in rule.steps
            )
            if fall < 0 or (fall > 1 and not own_share):
                return False
    return True


few = st.sampled_from([Fraction(0), Fraction(1), *(Fraction(a, b) for b in (2, 3, 4) for a in range(1, b))])


@pytest.mark.slow
@settings(max_examples=60)
@given(rules_over(SCALE[1:], few))
def test_exactly_the_rules_that_contradict_themselves_are_refused(rule: GradingRule) -> None:
    scale = SCALE[1:]
    found = contradiction(rule, scale)
    assert (found is None) == can_be_meant(rule, scale)
    if found:
        assert found.given != found.grade


@settings(max_examples=60)
@given(rules_over(SCALE[1:], few), st.sampled_from([">", ">="]), few, st.sampled_from(SCALE[2:]))
def test_a_rule_that_tests_the_worst_grade_first_is_refused_only_if_it_contradicts_itself(
    rule: GradingRule, op: Operator, share: Fraction, rest: str
) -> None:
    """Of the marks, since a grade that only abstentions bring about is refused as well."""
    scale = SCALE[1:]
    worst = GradingStep(scale[-1], scale[-1:], Threshold(op, share, "marks"))
    rule = GradingRule("marks", (worst, *rule.steps[: scale.index(rest)]), rest)
    assert contradiction(rule, scale) is None or not can_be_meant(rule, scale)
