"""How many must attend. The law refuses, the office's own rule asks for a decision, our default does neither."""

from fractions import Fraction

from documents.facts.parties import Electorate
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.parties import session_presidium, voters_of
from evaluation.cycle.plan.states import Source
from voting.count.rules import Threshold

OF_A_SESSION = Threshold(">=", Fraction(2, 3), "due")  # 地方组织法 art. 14
OF_A_COMMITTEE = Threshold(">", Fraction(1, 2), "due")  # 地方组织法, on the meetings of a standing committee
A_BODY = frozenset({Electorate.COMMITTEE, Electorate.PRESIDIUM})  # a town's presidium is held to the committee's rule


def statutory_quorum(plan: Plan, rules: Rules, title: str) -> Threshold | None:
    """Of the meeting of this name, in all its halls together."""
    if session_presidium(plan.congress, rules, title):
        return OF_A_SESSION
    is_weighted = any(group.weight for group in rules.voter_groups)  # then no one body decides by its votes
    return OF_A_COMMITTEE if not is_weighted and voters_of(plan.congress, rules).kind in A_BODY else None


def fewest_by_law(plan: Plan, rules: Rules, title: str, due: int) -> int:
    quorum = statutory_quorum(plan, rules, title)
    return quorum.fewest(due) if quorum else 0


def fewest_by_rule(plan: Plan, rules: Rules, due: int, electorate: int = 0) -> int:
    """What the scheme or the office has laid down; 0 if neither has."""
    is_own = plan.parameters["quorum"]["source"] != Source.DEFAULT
    return max(rules.quorum.fewest(due) if is_own else 0, rules.fewest_voters(electorate))


def has_halls(rules: Rules) -> bool:
    """One body votes in several places, so that no single hall has a quorum."""
    return bool(rules.voter_groups) and not rules.voter_groups[0].weight
