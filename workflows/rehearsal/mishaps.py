"""What can go wrong in a rehearsed year, and whom it meets. `incidents.py` and `meeting_day.py` play it."""

import json
from collections import Counter
from dataclasses import dataclass, field
from enum import StrEnum
from random import Random
from typing import TYPE_CHECKING, cast

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from evaluation.base.roster.states import GroupRole
from workflows.rehearsal import names

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from evaluation.base.roster.models import Mandate
    from evaluation.cycle.plan.models import Assessment

ALL = "all"


class Mishap(StrEnum):
    """In the order of the year."""

    LATE_START = "late_start"
    PAPER_REPORT = "paper_report"
    RESIGNED = "resigned"
    WRITTEN = "written"
    MOVED = "moved"
    LOST_SLIP = "lost_slip"
    TALLY_BY_HAND = "tally_by_hand"
    PAPER_OBJECTION = "paper_objection"
    FINAL_VERSION = "final_version"
    NAME_CORRECTED = "name_corrected"
    RECTIFICATION_NEXT_YEAR = "rectification_next_year"


# in the order in which they are drawn: first those for whom the fewest people fit
PERSONAL = (
    Mishap.RESIGNED,
    Mishap.NAME_CORRECTED,
    Mishap.WRITTEN,
    Mishap.PAPER_REPORT,
    Mishap.PAPER_OBJECTION,
    Mishap.RECTIFICATION_NEXT_YEAR,
)


class UnknownMishap(Refusal):
    code = "rehearsal.unknown_mishap"
    status = 422
    what = _("There is no mishap “%(key)s”.")
    now = _("Give “all”, or some of these with commas between them: %(keys)s.")


class TooFewDeputies(Refusal):
    code = "rehearsal.too_few_deputies"
    status = 422
    what = _("The roster is too small for these mishaps: they need %(needed)s deputies, and %(count)s can report.")
    why = _("Each mishap meets another deputy, and a deputy who resigns must leave somebody on the agenda.")
    now = _("Choose fewer mishaps, or use a larger roster.")


class TooFewVoters(Refusal):
    code = "rehearsal.too_few_voters"
    status = 422
    what = _("The roster is too small for these mishaps: they need %(needed)s voters at a meeting, not %(count)s.")
    why = _("A secret vote needs enough ballots, on phones and on paper, even if a slip is lost.")
    now = _("Choose fewer mishaps, or use a larger roster.")


def parse_mishaps(text: str) -> frozenset[Mishap]:
    """Read `all` or `KEY,KEY`. Raises UnknownMishap."""
    keys = [key.strip() for key in text.replace("，", ",").split(",")]
    chosen: set[Mishap] = set()
    for key in list(filter(None, keys)) or [text]:
        if key != ALL and key not in list(Mishap):
            raise UnknownMishap(key=key, keys=", ".join(Mishap))
        chosen |= set(Mishap) if key == ALL else {Mishap(key)}
    return frozenset(chosen)


@dataclass
class Mishaps:
    """The mishaps of one year. They have a `chance` of their own, so that a plain year draws what it always drew.

    deputies  the key of the assessment that a mishap meets
    rounds    the group whose meeting it meets; None where there are no groups
    happened  the rows of mishaps.json, each written once its mishap is played
    """

    keys: frozenset[Mishap] = frozenset()
    chance: Random = field(default_factory=Random)
    deputies: dict[Mishap, int] = field(default_factory=dict)
    rounds: dict[Mishap, int | None] = field(default_factory=dict)
    new_spelling: str = ""
    happened: dict[Mishap, dict[str, str | None]] = field(default_factory=dict)

    @classmethod
    def seeded(cls, keys: Collection[Mishap], seed: int) -> Mishaps:
        return cls(frozenset(keys), Random(f"mishaps {seed}"))  # noqa: S311 - who is met; never a secret

    def __contains__(self, mishap: Mishap) -> bool:
        return mishap in self.keys

    @property
    def deputies_needed(self) -> int:
        personal = len(self.keys.intersection(PERSONAL))
        return max(personal, 2) if Mishap.RESIGNED in self else personal

    def meets(self, mishap: Mishap, assessment: Assessment | None) -> bool:
        return assessment is not None and self.deputies.get(mishap) == assessment.pk

    def meets_round(self, mishap: Mishap, group_id: int | None) -> bool:
        return mishap in self.rounds and self.rounds[mishap] == group_id

    def is_held_on_paper(self, group_id: int | None) -> bool:
        """Slips exist only at a meeting held in the product: with a lost one, just its paper is counted by hand."""
        return self.meets_round(Mishap.TALLY_BY_HAND, group_id) and Mishap.LOST_SLIP not in self

    def draw(self, assessments: Sequence[Assessment], halls: Mapping[int | None, int], roster: Sequence[str]) -> None:
        """Decide whom each mishap meets. Raises TooFewDeputies.

        halls   by round, how many may vote
        roster  everybody's name, once for each person
        """
        too_few = TooFewDeputies(needed=self.deputies_needed, count=len(assessments))
        free = self.chance.sample(list(assessments), len(assessments))
        # a reader of the papers must be able to tell who is meant, and a round needs its leader
        free.sort(key=lambda about: (_is_ambiguous(about, roster), mandate_of(about).group_role == GroupRole.LEADER))
        sizes = Counter(about.group_id if about.group_id in halls else None for about in assessments)
        for mishap in filter(self.__contains__, PERSONAL):
            fitting = (about for about in free if mishap != Mishap.RESIGNED or sizes.get(about.group_id, len(free)) > 1)
            if (met := next(fitting, None)) is None:
                raise too_few
            free.remove(met)
            self.deputies[mishap] = met.pk
            if mishap == Mishap.NAME_CORRECTED:
                self.new_spelling = names.respelt(met.subject.plain_name, roster)
        largest = [group for group, voters in halls.items() if voters == max(halls.values())]
        counted, moved = self.chance.choice(largest), self.chance.choice(list(halls))
        rounds = {Mishap.MOVED: moved, Mishap.LOST_SLIP: counted, Mishap.TALLY_BY_HAND: counted}
        self.rounds = {mishap: group for mishap, group in rounds.items() if mishap in self}

    def note(self, mishap: Mishap, person: str | None = None, **more: str) -> None:
        self.happened[mishap] = {"mishap": mishap.value, "person": person, **more}

    def as_json(self) -> str:
        rows = [self.happened[mishap] for mishap in Mishap if mishap in self.happened]
        return json.dumps(rows, ensure_ascii=False, indent=2) + "\n"


def mandate_of(assessment: Assessment) -> Mandate:
    """A rehearsed year is played by the deputies of a roster."""
    return cast("Mandate", assessment.mandate)


def _is_ambiguous(assessment: Assessment, roster: Sequence[str]) -> bool:
    name = assessment.subject.plain_name
    return sum(name in other for other in roster) > 1
