"""Local rules for handling suggestions: deadlines and reply categories, each with its source. Pure.

A period is None if no local rule sets it, in which case there is no deadline.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

SAYS_DONE = re.compile(r"(?:已经?|^)(?:得到|基本|部分|全部)*(?:解决|办成|采纳|落实)")


@dataclass(frozen=True, slots=True)
class AnswerClass:
    """A reply category. Letters mean different things in different localities, so the wording is stored too."""

    key: str
    words: str
    letter: str = ""
    needs_date: bool = False  # requires a promise with a due date

    @property
    def is_done(self) -> bool:
        """Whether its words say that the problem has been solved. The page of the rules shows which do."""
        return not self.needs_date and SAYS_DONE.search(self.words) is not None

    def __str__(self) -> str:
        return f"{self.letter}　{self.words}" if self.letter else self.words


# The policy areas used by 常州 in its 2025 report.
FIELDS = ("财政经济", "农业农村", "社会建设", "教科文卫", "环资城建", "监察司法", "其他")


@dataclass(frozen=True, slots=True)
class Rules:
    """Days are working days, months are calendar months."""

    key: str
    name: str
    hand_over_days: int | None = None  # from submission
    return_days: int | None = None  # from assignment, for a unit to return a suggestion outside its remit
    co_opinion_months: int | None = None  # from assignment, for supporting units to comment
    reply_months: int = 3  # from assignment
    longer_months: int = 3  # the maximum extension the office can grant
    feedback_days: int | None = None  # from the reply, for deputies to rate it
    again_months: int | None = None  # from the decision to handle it again; None: as `reply_months`
    motion_months: int | None = None  # from the end of the session, to report on a motion reviewed afterwards
    delegation_motions: bool = False  # whether a delegation may raise a motion, too
    classes: tuple[AnswerClass, ...] = ()
    fields: tuple[str, ...] = FIELDS  # policy areas for statistics
    basis: Mapping[str, str] = field(default_factory=dict)  # parameter → its source
    lead_decides: bool = False  # whether the lead deputy's rating closes a joint suggestion

    def class_of(self, key: str) -> AnswerClass | None:
        return next((one for one in self.classes if one.key == key), None)


WAITING_DAYS = 15  # working days that co-signers' ratings are awaited where no rule says. Ours, after 北京 art. 23

# Signatures needed for a motion (地方组织法 art. 22), in towns and at all other levels.
MOTION_SIGNERS = {"town": 5}
MOST_MOTION_SIGNERS = 10


def motion_signers(level: str) -> int:
    return MOTION_SIGNERS.get(level, MOST_MOTION_SIGNERS)


# the parameters that an office may set, in the order of the procedure
PERIODS = (
    "hand_over_days",
    "return_days",
    "co_opinion_months",
    "reply_months",
    "longer_months",
    "feedback_days",
    "again_months",
    "motion_months",
)
