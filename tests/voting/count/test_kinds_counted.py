"""The pure rules of all kinds of ballot: against a second count, at their edges, and as totals of a recorded tally."""

from contextlib import nullcontext
from dataclasses import replace
from fractions import Fraction
from random import Random, randrange

import pytest
from django.utils import translation

from tests.voting.hall import GRADES
from tests.voting.kinds import BANDS, PARTS, RULES
from tests.voting.recount_kinds import recount
from voting.count import totals as checks
from voting.count.counting import TOO_MANY_CHOICES
from voting.count.kinds import CHOSEN_OR_NOT, FOR_AGAINST, KINDS, BallotRuleError, BallotSpec, Criterion
from voting.count.marks import mistakes_in, score_marks
from voting.count.outcomes import ScoreCount, decide, subject_counts, together, weigh
from voting.count.rules import ABSTAIN, INVALID, bases_of, count
from voting.count.scoring import Band, decimal_text, fill_last, fill_seats, score_texts
from voting.count.totals import SheetTotals, TotalsRow, TotalsRules, check_totals, choice_row, decide_totals
from voting.errors import InvalidRules
from voting.specs import VoteRules

FIVE = tuple(Criterion(name, 20) for name in "德能勤绩廉")
GONGSHU = BallotSpec(
    kind="score",
    criteria=tuple(Criterion(name, 100) for name in "甲乙丙丁"),
    averaged=True,
    trim=5,
    void_all_full=True,
    void_all_same=True,
)


def counted(rules, ballots):
    columns = zip(*(rules.judge(marks).codes for marks in ballots), strict=True)
    lines = [count(column, rules.codes_on_line(number)) for number, column in enumerate(columns, start=1)]
    return subject_counts(rules.ballot, lines, [bases_of(n, due=len(ballots), present=len(ballots)) for n in lines])


def any_rules(dice, kind):
    spec, grades, coin = {"seats": dice.randint(1, 2), "last": dice.randint(0, 1)}, GRADES, (True, False)
    criteria = tuple(Criterion(name, dice.randint(1, 3)) for name in "德能勤"[: dice.randint(1, 3)])
    if kind == "score":
        grades = ()
        spec |= {name: dice.choice(coin) for name in ("averaged", "void_all_full", "void_all_same")}
        spec |= {"criteria": criteria, "trim": dice.randint(0, 3)}
    elif kind in ("grade", "criteria"):
        spec |= {"points": (100, 60, 0)} | (
            {"criteria": criteria, "overall": dice.choice(coin)} if kind != "grade" else {}
        )
    else:
        grades, spec["choices"] = FOR_AGAINST if kind == "for_against" else CHOSEN_OR_NOT, dice.randint(0, 3)
    return VoteRules(
        grades=grades,
        ballot=BallotSpec(kind=kind, **spec),
        blank_is=dice.choice(["abstain", "invalid"]),
        void_scope=dice.choice(["row", "row", "ballot"]),
    )


def any_ballot(dice, rules):
    spec = rules.ballot
    if spec.kind == "choose":
        return [[dice.choice([*[0, "-"] * 8, "x"])] for _ in range(3)]
    tops = spec.maxima if spec.is_scored else [len(rules.grades) - 1] * len(spec.marked_names)
    options = [[*range(top + 1)] * 12 + ["-", "x"] + [top + 1] * spec.is_scored for top in tops]
    return [["-"] * len(tops) if dice.random() < 0.1 else [dice.choice(own) for own in options] for _ in range(3)]


def as_marks(ballot, spec):
    width = 3 if spec.is_scored else 1
    return "".join(m * width if isinstance(m, str) else str(m).zfill(width) for marks in ballot for m in marks)


@pytest.mark.parametrize("kind", KINDS)
def test_a_second_count_agrees_on_random_ballots_in_one_hall_and_in_two(kind):
    seed = randrange(10**9)  # noqa: S311
    dice, ties = Random(seed), 0  # noqa: S311
    for _ in range(200):
        rules = any_rules(dice, kind)
        rules.check(3)
        assert VoteRules.from_facts(rules.as_facts()) == rules
        ballots = [any_ballot(dice, rules) for _ in range(dice.randint(2, 14))]
        marks, cut = [as_marks(ballot, rules.ballot) for ballot in ballots], dice.randrange(1, len(ballots))
        halls = [counted(rules, marks[:cut]), counted(rules, marks[cut:])]
        assert together(rules.ballot, halls) == counted(rules, marks), seed
        outcomes = decide(rules.ballot, together(rules.ballot, halls), scale=rules.grades)
        for outcome, (merit, *place) in zip(outcomes, recount(ballots, rules.as_facts()), strict=True):
            own = outcome.count.lines[0].grades[0] if rules.ballot.is_election else outcome.score
            assert (own or 0, [outcome.rank, outcome.chosen, outcome.last]) == (merit or 0, place), seed
            ties += outcome.tied
    assert ties or kind == "criteria"


@pytest.mark.slow
def test_the_totals_of_real_ballots_of_scores_always_pass_and_give_the_same_result(dice):
    for _ in range(300):
        rules = replace(any_rules(dice, "score"), blank_is="abstain", void_scope="row")
        marks = [as_marks(any_ballot(dice, rules), rules.ballot) for _ in range(dice.randint(1, 9))]
        counts, people = counted(rules, marks), dict.fromkeys(("due", "present", "issued", "returned"), len(marks))
        void = sum(not rules.judge(ballot).valid for ballot in marks)
        totals = SheetTotals(**people, invalid=void, scores=tuple(subject.scores for subject in counts))
        assert check_totals(totals, TotalsRules(grades=(), ballot=rules.ballot)) == []
        assert decide_totals(totals, TotalsRules(grades=(), ballot=rules.ballot)) == decide(rules.ballot, counts)


def test_gongshu_voids_full_and_equal_marks_and_drops_five_at_each_end():
    """Scheme F: three judges, fifty colleagues, four parts out of 100. The marks are made up."""
    rules = VoteRules(grades=(), ballot=GONGSHU)
    full, equal = [100] * 12, [90, 80, 90, 80, 85, 85, 85, 85, 80, 90, 80, 90]
    ballots = [full, equal, *([first] * 4 + [80] * 4 + [70, 71, 70, 70] for first in [0] * 5 + [90] * 38 + [100] * 5)]
    marks = list(map(score_marks, ballots))
    assert [rules.judge(ballot).valid for ballot in marks] == [False, False] + [True] * 48
    outcomes = decide(GONGSHU, counted(rules, marks))
    assert [(outcome.score_text, outcome.rank) for outcome in outcomes] == [("90.00", 1), ("80.00", 2), ("70.25", 3)]
    only_full = replace(rules, ballot=replace(GONGSHU, void_all_same=False))
    assert [only_full.judge(score_marks(b)).valid for b in (full, [99, *full[1:]], equal)] == [False, True, True]


@pytest.mark.parametrize(("ballots", "score"), [(9, None), (10, None), (11, 75)])
def test_dropping_needs_one_ballot_more_than_it_drops(ballots, score):
    marks = [score_marks([70 + number] * 4 + [0] * 4) for number in range(ballots)]
    outcome = decide(GONGSHU, counted(VoteRules(grades=(), ballot=GONGSHU), marks))[0]
    assert (outcome.score, outcome.rank) == (score, score and 1)


@pytest.mark.parametrize(
    ("scores", "codes"),
    [
        ([59, 40], (59, 40, 99)),
        ([60, 0], (60, 0, 60)),
        ([61, 0], (INVALID,) * 3),
        ([60, None], (INVALID,) * 3),
        ([None, None], (ABSTAIN,) * 3),
        ([-1, 1000], (INVALID,) * 3),
    ],
)
def test_an_impossible_score_spoils_its_subject_and_no_other(scores, codes):
    assert VoteRules(**RULES["score"]).judge(score_marks([*scores, 1, 2])).codes == (*codes, 1, 2, 3)


def test_groups_are_trimmed_each_for_itself_and_one_without_a_score_leaves_none():
    spec = BallotSpec(kind="score", criteria=(Criterion("得分", 100),), trim=1, bands=BANDS)
    rules = VoteRules(grades=(), ballot=spec)
    deputies = counted(rules, [score_marks([score, 50]) for score in (0, 90, 92, 94, 100)])
    public = counted(rules, [score_marks([score, None]) for score in (10, 80, 81, 85, 86)])
    first, second = weigh(spec, {"代表": deputies, "群众": public}, {"代表": 4, "群众": 1}, k=5)
    assert (first.groups, first.score, first.grade) == ({"代表": 92, "群众": 82}, 90, "优秀")
    assert (second.score, second.rank, second.score_text) == (None, None, "—")


def test_a_printed_score_never_hides_what_decided():
    assert [decimal_text(Fraction(n, 1000)) for n in (85_124, 85_125, 85_135)] == ["85.12", "85.13", "85.14"]
    scores = [Fraction(n, 1000) for n in (89_996, 90_000, 70_001, 70_002, 60_333, 60_333)]
    assert score_texts(scores[:1], [90]) == ["89.996"]
    assert score_texts(scores[2:]) == ["70.001", "70.002", "60.33", "60.33"]


def test_a_tie_is_open_only_where_it_crosses_the_line():
    votes = [9, 7, 7, 3]
    assert [fill_seats(votes, seats) for seats in (1, 2, 3)] == [
        [True, False, False, False],
        [True, None, None, False],
        [True, True, True, False],
    ]
    assert fill_last([*votes, None], 2) == [False, None, None, True, False]


@pytest.mark.parametrize(
    ("spec", "subjects", "said"),
    [
        ({"bands": (Band("优", 90, 100), Band("良", 0, 89))}, 3, "score of 89.5 would get no grade"),
        ({"bands": (Band("优", 80), Band("良", 0, 90))}, 3, "score of 85 would get 优、良"),
        ({"bands": (Band("优", 0, 95),)}, 3, "score of 97.5"),
        ({"bands": (Band("优", 0), Band("特优", 101))}, 3, "no score can fall"),
        ({"criteria": FIVE}, 67, "1 to 66 subjects, not 67"),
        ({"criteria": (*FIVE, FIVE[0])}, 3, "all different"),
        ({"criteria": (Criterion("德", 1000),)}, 3, "from 1 to 999"),
        ({"criteria": (Criterion("德"),)}, 3, "from 1 to 999"),
        ({"seats": 3, "last": 1}, 3, "4 places"),
        ({"void_all_same": True}, 1, "one subject"),
        ({"overall": True}, 3, "does not apply"),
        ({"trim": -1}, 3, "negative"),
    ],
)
def test_rules_that_cannot_be_applied_are_refused_in_words(spec, subjects, said):
    rules = VoteRules(grades=(), ballot=BallotSpec(kind="score", **{"criteria": PARTS, **spec}))
    with translation.override("en"), pytest.raises(InvalidRules) as refusal:
        rules.check(subjects)
    assert said in refusal.value.facts["error"]


def test_the_limits_leave_room_for_37_units_with_five_criteria():
    graded = BallotSpec(kind="criteria", criteria=FIVE, overall=True)
    VoteRules(grades=GRADES, ballot=graded).check(66)
    assert (graded.most_subjects, BallotSpec(kind="score", criteria=FIVE).most_subjects) == (66, 66)


def broken(spec, grades=(), **figures):
    totals = SheetTotals(due=10, present=10, issued=10, returned=10, invalid=0, **figures)
    return [wrong.rule for wrong in check_totals(totals, TotalsRules(grades=grades, ballot=spec))]


@pytest.mark.parametrize(
    ("changed", "rules"),
    [
        ({}, []),
        ({"valid": 9, "sums": (450, 270)}, ["grades+abstain+invalid=returned"]),
        ({"sums": (600, 200)}, []),
        ({"sums": (601, 200)}, [checks.POINTS_OVER_MAXIMUM]),
        ({"highest": (101,)}, [checks.POINTS_OVER_MAXIMUM]),
        ({"highest": ()}, [checks.DROPPED_MISCOUNTED]),
        ({"sums": (500, 380)}, []),
        ({"sums": (500, 381)}, [checks.DROPPED_IMPOSSIBLE]),
        ({"sums": (420, 300)}, []),
        ({"sums": (419, 300)}, [checks.DROPPED_IMPOSSIBLE]),
        ({"highest": (70,), "lowest": (90,)}, [checks.DROPPED_IMPOSSIBLE]),
        ({"sums": (800,)}, [checks.WRONG_SHAPE]),
    ],
)
def test_recorded_scores_must_be_possible(changed, rules):
    scores = replace(ScoreCount(10, (500, 300), highest=(90,), lowest=(70,)), **changed)
    assert broken(RULES["score"]["ballot"], scores=(scores,)) == rules


def test_recorded_choices_and_criteria_must_be_possible():
    def choices(*votes):
        return broken(RULES["choose"]["ballot"], CHOSEN_OR_NOT, rows=tuple(choice_row(n, returned=10) for n in votes))

    assert [choices(10, 5, last) for last in (4, 5, 6)] == [[], [], [TOO_MANY_CHOICES]]
    assert choices(11, 0, 0) == ["grades+abstain+invalid=returned"]
    sizes = [broken(RULES["criteria"]["ballot"], GRADES, rows=(TotalsRow((8, 2, 0)),) * n) for n in (5, 6)]
    assert sizes == [[checks.WRONG_SHAPE], []]


@pytest.mark.parametrize(
    ("score", "is_held"), [("79.99", False), ("80", True), ("80.01", True), ("89.99", True), ("90", False)]
)
def test_a_band_has_its_start_but_its_end_only_at_the_top(score, is_held):
    assert Band("良", 80, 90).holds(Fraction(score), 100) is is_held
    assert Band("良", 80, 90).holds(Fraction(score), 90) is (score != "79.99")


def scored(*criteria):
    return VoteRules(grades=(), ballot=BallotSpec(kind="score", criteria=criteria))


@pytest.mark.parametrize("past", [-1, 0, 1])
@pytest.mark.parametrize(
    "check",
    [
        pytest.param(lambda past: VoteRules(grades=tuple("优良中"[: 2 - past])).check(), id="fewest grades"),
        pytest.param(lambda past: VoteRules(grades=tuple("ABCDEFGHIJK"[: 10 + past])).check(), id="most grades"),
        pytest.param(lambda past: VoteRules(grades=("好", "差"), k=2 - past).check(), id="smallest group"),
        pytest.param(lambda past: VoteRules(grades=("好", "差"), remark_chars=300 + past).check(), id="comment"),
        pytest.param(lambda past: VoteRules(grades=("好", "差")).check(99 + past), id="subjects"),
        pytest.param(lambda past: scored(Criterion("德", 999 + past)).check(), id="maximum"),
        pytest.param(lambda past: scored(Criterion("德" * (40 + past), 10)).check(), id="name"),
        pytest.param(lambda past: scored(*(Criterion(str(n), 10) for n in range(10 + past))).check(), id="criteria"),
    ],
)
def test_a_rule_may_reach_its_limit(check, past):
    with pytest.raises(InvalidRules) if past > 0 else nullcontext():
        assert check(past) is None


@pytest.mark.parametrize("past", [-1, 0, 1])
def test_a_score_may_be_the_maximum_and_a_group_the_minimum(past):
    spec = BallotSpec(kind="score", criteria=(Criterion("得分", 100),))
    assert len(mistakes_in(spec, score_marks([100 + past]))) == (past > 0)
    group = counted(VoteRules(grades=(), ballot=spec), [score_marks([90, 80])] * (5 - past))
    with pytest.raises(BallotRuleError) if past > 0 else nullcontext():
        assert weigh(spec, {"代表": group}, {"代表": 1}, k=5)[0].score == 90
