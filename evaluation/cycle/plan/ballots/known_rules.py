"""Predefined grading rules that an office can select and then customise."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from voting.count.rules import BY_MOST_VOTES, Base, GradingRule, Operator, Threshold


@dataclass(frozen=True, slots=True)
class Condition:
    """For one grade: a share of the votes for the best grade `alone`, or for this grade and all better ones."""

    alone: bool
    op: Operator
    share: str


TO_ASK = Condition(alone=False, op=">", share="")


@dataclass(frozen=True, slots=True)
class KnownRule:
    """`conditions`, best grade first; the last one holds for further grades too where it is `repeated`.

    Without any, the grade with most votes is given.
    `both_ends`: the worst grade needs its own votes, and what is left gets the grade before it.
    `worst_share`: the same, but the worst grade has this share of its own and is tested first.
    """

    title: Promise
    words: Promise
    base: Base
    conditions: tuple[Condition, ...]
    repeated: bool = False
    both_ends: bool = False
    worst_share: str = ""

    def facts(self, scale: Sequence[str]) -> dict[str, Any]:
        """The rule as a plan keeps it; a share is empty where the rule has none for so many grades."""
        if not self.conditions:
            return BY_MOST_VOTES.as_facts()
        steps = [self._step(place, scale) for place in range(len(scale) - 1)]
        if self.worst_share and steps:
            worst = {"grade": scale[-1], "counts": [scale[-1]], "op": ">", "share": self.worst_share}
            return {"base": self.base, "steps": [worst, *steps[:-1]], "otherwise": scale[-2]}
        if self.both_ends and len(steps) > 1:
            worst = {**steps[-1], "grade": scale[-1], "counts": [scale[-1]]}
            return {"base": self.base, "steps": [*steps[:-1], worst], "otherwise": scale[-2]}
        return {"base": self.base, "steps": steps, "otherwise": scale[-1] if scale else ""}

    def _step(self, place: int, scale: Sequence[str]) -> dict[str, Any]:
        known = place < len(self.conditions) or self.repeated
        condition = self.conditions[min(place, len(self.conditions) - 1)] if known else TO_ASK
        counts = list(scale[:1] if condition.alone else scale[: place + 1])
        return {"grade": scale[place], "counts": counts, "op": condition.op, "share": condition.share}


MAJORITY = (Condition(alone=False, op=">", share="1/2"),)
MOST_VOTES = "most_votes"
KNOWN = {
    "majority": KnownRule(
        pgettext_lazy("a known rule", "More than half"),
        _("Based on ballots returned; exactly half is not enough"),
        "returned",
        MAJORITY,
        repeated=True,
    ),
    "both_ends": KnownRule(
        pgettext_lazy("a known rule", "Majority at either end"),
        _("The best and the worst grade each need more than half; the rest lie between"),
        "returned",
        MAJORITY,
        repeated=True,
        both_ends=True,
    ),
    "worst_first": KnownRule(
        pgettext_lazy("a known rule", "Worst grade first"),
        _("Over a third for the worst grade decides; otherwise a better grade needs more than half"),
        "returned",
        MAJORITY,
        repeated=True,
        worst_share="1/3",
    ),
    MOST_VOTES: KnownRule(
        pgettext_lazy("a known rule", "Most votes"),
        _("The grade with most votes; the office decides a tie"),
        "returned",
        (),
    ),
    "zhenhai": KnownRule(
        pgettext_lazy("a known rule", "Majority of all members"),
        _("More than half of all members, present or not"),
        "members",
        MAJORITY,
        repeated=True,
    ),
    "pass_mark": KnownRule(
        pgettext_lazy("a known rule", "Two thirds to pass"),
        _("The votes above the worst grade need two thirds; whoever fails gets the worst grade"),
        "returned",
        (Condition(alone=False, op=">=", share="2/3"),),
        repeated=True,
    ),
    "dawu": KnownRule(
        pgettext_lazy("a known rule", "Eighty per cent"),
        _("The best grade from 80%, the next from 50%"),
        "returned",
        (Condition(alone=True, op=">=", share="4/5"), Condition(alone=True, op=">=", share="1/2")),
    ),
}
VOTES_ONLY, OWN = "votes", "own"
CARDS: dict[str, tuple[Promise, Promise]] = {
    **{key: (rule.title, rule.words) for key, rule in KNOWN.items()},
    VOTES_ONLY: (
        pgettext_lazy("a known rule", "Votes only"),
        _("No grade is given; use if the scheme does not set one"),
    ),
    OWN: (pgettext_lazy("a known rule", "Custom"), _("Enter your own rules clause by clause")),
}


def card_of(rule: dict[str, Any], scale: Sequence[str]) -> str:
    """Which of the cards a plan's rule is."""
    if not rule:
        return VOTES_ONLY
    if not rule["steps"]:
        return MOST_VOTES
    return next((key for key, known in KNOWN.items() if known.facts(scale) == rule), OWN)


def rule_with(threshold: Threshold, scale: Sequence[str]) -> dict[str, Any]:
    """The rule “More than half” with another threshold."""
    condition = Condition(alone=False, op=threshold.op, share=str(threshold.share))
    return replace(KNOWN["majority"], base=threshold.base, conditions=(condition,)).facts(scale)


def own_threshold(rule: dict[str, Any], scale: Sequence[str]) -> Threshold | None:
    """The reverse of `rule_with`; None for a known rule, and for any other."""
    steps = GradingRule.of(rule).steps if card_of(rule, scale) == OWN else ()
    return steps[0].threshold if steps and rule_with(steps[0].threshold, scale) == rule else None
