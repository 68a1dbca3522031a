"""Whether voters would rate the deputies of a constituency that is not theirs."""

from dataclasses import dataclass

from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting.errors import OtherConstituency
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import rated_on, rules_of


@dataclass(frozen=True, slots=True)
class Constituencies:
    """Those of a meeting.

    of_deputies   the constituencies of the deputies on the ballot; "" stands for one that is not entered
    outsiders     how many voters are of a constituency that has no deputy on the ballot
    unknown       how many voters have no constituency on the roster
    """

    of_deputies: tuple[str, ...] = ()
    outsiders: int = 0
    unknown: int = 0

    @property
    def mixed(self) -> bool:
        return len(self.of_deputies) > 1 or self.outsiders > 0

    @property
    def names(self) -> str:
        return join_words(filter(None, self.of_deputies))


def constituencies_of(meeting: Meeting) -> Constituencies:
    """Empty where a committee evaluates."""
    if rules_of(meeting).evaluators != "voters":
        return Constituencies()
    rated = rated_on(meeting).values_list("assessment__mandate__constituency__name", flat=True)
    names = tuple(dict.fromkeys(name or "" for name in rated))
    voters = list(meeting.attendees.filter(votes=True).values_list("voter__constituency__name", flat=True))
    outsiders = sum(name not in names for name in voters if name) if any(names) else 0
    return Constituencies(names, outsiders, unknown=sum(not name for name in voters))


def other_constituency(meeting: Meeting) -> OtherConstituency | None:
    """Why there can be no ballots yet, where the plan lets voters rate their own deputies only."""
    applies = rules_of(meeting).own_constituency_only and not meeting.practice
    return OtherConstituency() if applies and constituencies_of(meeting).mixed else None
