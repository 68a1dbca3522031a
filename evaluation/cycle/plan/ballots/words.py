"""A ballot and its rules in words."""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import assert_never

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext, pgettext_lazy

from evaluation.base.core.rounding import percent_text
from evaluation.base.core.wording import join_words
from evaluation.cycle.plan.kinds import BASES, VoterGroup
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import SubjectKind
from voting.count.kinds import BallotSpec
from voting.count.rules import Base, Threshold
from voting.count.scoring import Band, Exact, decimal_text

# -- Shares and thresholds in words.


DECIMALS = 4  # of a percentage; a share that needs more is written as a fraction


def base_words(base: Base) -> str:
    """The label for a share's base (denominator)."""
    return str(BASES[base])


def share_words(share: Fraction) -> str:
    """A share exactly, as an office says it: one half, two thirds, 80%, 2/7."""
    named = {Fraction(1, 2): _("half"), Fraction(2, 3): _("two thirds"), Fraction(1, 3): _("one third")}
    if share in named:
        return named[share]
    if (share * 100 * 10**DECIMALS).denominator == 1:
        return percent_text(share, 1, DECIMALS)
    return _("%(part)s/%(whole)s") % {"part": share.numerator, "whole": share.denominator}


def threshold_words(threshold: Threshold) -> str:
    """E.g. “more than one half of the ballots returned”; says whether exactly the share is enough."""
    facts = {"share": share_words(threshold.share), "base": base_words(threshold.base)}
    if threshold.op == ">":
        return _("more than %(share)s of %(base)s") % facts
    return _("at least %(share)s of %(base)s") % facts


# -- A plan's ballot in words: what it is, how it is marked, and how the result follows. Papers activate zh-hans.


KIND_NAMES = {
    "grade": gettext_lazy("One grade each"),
    "criteria": gettext_lazy("Grades on several criteria"),
    "score": pgettext_lazy("kind of ballot", "Scores"),
    "for_against": gettext_lazy("For or against"),
    "choose": gettext_lazy("Choose some of them"),
}


def is_decision(subjects: str, spec: BallotSpec) -> bool:
    """票决: projects are chosen or voted for, and nobody's work is rated."""
    return subjects == SubjectKind.MATTER and spec.is_election


def number_text(number: Exact) -> str:
    return decimal_text(number, 4).rstrip("0").rstrip(".")


def ballot_words(spec: BallotSpec) -> str:
    """The kind, its criteria and its rules, for a list of rules."""
    name = str(KIND_NAMES[spec.kind])
    listed = _("%(what)s: %(message)s") % {"what": name, "message": _criteria(spec)} if spec.criteria else name
    return _sentences([listed, *_rules(spec)]) if any(_rules(spec)) else listed


def groups_words(groups: Sequence[VoterGroup]) -> str:
    if not groups:
        return _("All vote in one hall")
    if not groups[0].weight:
        return _("The ballots of %s are counted together") % join_words(group.name for group in groups)
    whole = sum(group.weight for group in groups)
    shares = join_words(f"{group.name}{number_text(group.weight * 100 / whole)}%" for group in groups)
    return _("Each group votes separately, and their means are weighted: %s") % shares


def how_to_mark(rules: Rules) -> str:
    """What voters are told, on the ballot and by the chair."""
    spec, blank_abstains = rules.ballot, rules.blank_is == "abstain"
    sentences = [_what_to_mark(spec) % {"criteria": _criteria(spec), "grades": join_words(rules.scale)}]
    if spec.most_choices:
        sentences.append(_("A ballot with more than %s votes in favour is invalid") % spec.most_choices)
    if spec.kind == "criteria":
        spoilt = _("the whole ballot") if rules.void_scope == "ballot" else _("that criterion")
        sentences.append(
            _("An unmarked criterion is an abstention") if blank_abstains else _("An unmarked criterion is invalid")
        )
        sentences.append(_("Several marks for one criterion make %s invalid") % spoilt)
    elif spec.kind != "choose":
        sentences.append(_("A blank row is an abstention") if blank_abstains else _("A blank row is invalid"))
        wrong = _("A row with a missing or too high score") if spec.is_scored else _("A row with several marks")
        whole = rules.void_scope == "ballot"
        sentences.append((_("%s makes the whole ballot invalid") if whole else _("%s is invalid")) % wrong)
    return _sentences([*sentences, *_void_rules(spec)])


def _what_to_mark(spec: BallotSpec) -> str:
    match spec.kind:
        case "grade" | "for_against":
            return _("Choose one of these in each row: %(grades)s")
        case "criteria":
            return _("Give each name one grade for each of %(criteria)s. The grades are %(grades)s")
        case "score":
            return _("Give each name a whole number for each of %(criteria)s")
        case "choose":
            return _("Tick those you are in favour of, and leave the others blank")
        case _:
            assert_never(spec.kind)


def how_counted(rules: Rules) -> str:
    """How scores, ranks and seats follow; empty for a plain vote."""
    groups = [groups_words(rules.voter_groups)] if rules.voter_groups else []
    sentences = [
        *groups,
        *_scoring(rules.ballot),
        *_veto(rules.ballot),
        *_placing(rules.ballot, graded=rules.grading is not None),
    ]
    return _sentences(sentences)


def _criteria(spec: BallotSpec) -> str:
    if spec.is_scored:
        words = _("%(name)s (out of %(most)s)")
        return join_words(words % {"name": each.name, "most": each.maximum} for each in spec.criteria)
    return join_words(spec.marked_names)


def _rules(spec: BallotSpec) -> list[str]:
    limit = [_("A ballot with more than %s votes in favour is invalid") % spec.choices] if spec.choices else []
    return [*_void_rules(spec), *limit, *_scoring(spec), *_veto(spec), *_placing(spec, graded=False)]


def _void_rules(spec: BallotSpec) -> Iterator[str]:
    if spec.void_all_full:
        yield _("A ballot that gives everyone full marks is invalid")
    if spec.void_all_same:
        yield _("A ballot that gives everyone the same total is invalid")


def _scoring(spec: BallotSpec) -> Iterator[str]:
    if spec.points:
        yield _("The grades are worth %s points, best first, and the score is their mean") % join_words(spec.points)
    if spec.is_scored and len(spec.criteria) > 1:
        yield (
            _("On each ballot the criteria are averaged") if spec.averaged else _("On each ballot the criteria add up")
        )
    if spec.trim:
        yield _("The %(count)s highest and %(count)s lowest are dropped") % {"count": spec.trim}
    if spec.is_scored:
        yield _("The score is the mean of the ballots that count")
    if spec.bands:
        yield pgettext("between clauses", ", ").join(map(_band, spec.bands))


def _veto(spec: BallotSpec) -> Iterator[str]:
    if spec.veto:
        yield _("“%(name)s” has a veto: if its worst grade gets %(threshold)s, the result is the worst grade") % {
            "name": spec.veto.criterion,
            "threshold": threshold_words(spec.veto.threshold),
        }
    if spec.veto and spec.seats:
        yield _("Whoever is vetoed is not named among the first")


def _band(band: Band) -> str:
    edges = {"grade": band.grade, "start": number_text(band.start or 0), "below": number_text(band.below or 0)}
    if band.below is None:
        return _("%(start)s or more is “%(grade)s”") % edges
    if not band.start:
        return _("below %(below)s is “%(grade)s”") % edges
    return _("%(start)s to below %(below)s is “%(grade)s”") % edges


def _placing(spec: BallotSpec, *, graded: bool) -> Iterator[str]:
    if spec.majority:
        yield _("Votes in favour must be %s") % threshold_words(spec.majority)
    if spec.has_ranks and not spec.has_score and not spec.is_election:
        by_grade = _("Ranks follow the grade, then its share of the votes")
        yield by_grade if graded else _("Ranks follow the share of votes for the best grade")
    if spec.seats:
        yield (_("The %s with most votes are chosen") if spec.is_election else _("The first %s are named")) % spec.seats
    if spec.last:
        yield _("The last %s are named") % spec.last
    if spec.seats or spec.last:
        yield _("A tie for these places stays open until a run-off decides it")
        yield _("A run-off goes by the number of votes, and requires no share of them")


def _sentences(sentences: Sequence[str]) -> str:
    return "".join(pgettext("one of several sentences", "%s. ") % sentence for sentence in sentences).strip()
