"""Who is due, who is here, and whether that is enough. Pure: no Django, no clock.

Every page and every paper of a meeting takes its figures from here.
"""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass

from voting.count.rules import Threshold


@dataclass(frozen=True, slots=True)
class Person:
    """One line of the list. `here`: signed in, and for whoever votes, in time for the vote."""

    votes: bool
    reports: bool
    staff: bool = False
    here: bool = False
    on_leave: bool = False


@dataclass(frozen=True, slots=True)
class Attendance:
    """应到 is whoever is entitled to vote, on leave or not. A member who reports is both due and reporting."""

    due: int
    present: int
    leave: int
    reporting: int
    reporting_present: int
    reporting_due: int  # of those reporting, how many vote as well
    guests: int  # 列席: neither vote nor report nor work here
    guests_present: int
    staff: int

    @property
    def missing(self) -> int:
        return self.due - self.present - self.leave

    def enough(self, quorum: Threshold) -> bool:
        """Whether those who vote are numerous enough (house default: more than half of all members)."""
        return quorum.met(self.present, self.due)


def count_people(people: Iterable[Person]) -> Attendance:
    """The figures of a list."""
    found: Counter[str] = Counter()
    for person in people:
        guest = not (person.votes or person.reports or person.staff)
        found += Counter(
            due=person.votes,
            present=person.votes and person.here,
            leave=person.votes and person.on_leave and not person.here,
            reporting=person.reports,
            reporting_present=person.reports and person.here,
            reporting_due=person.reports and person.votes,
            guests=guest,
            guests_present=guest and person.here,
            staff=person.staff,
        )
    return Attendance(**{name: found[name] for name in Attendance.__slots__})
