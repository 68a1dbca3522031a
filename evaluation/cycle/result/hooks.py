"""What results ask of their papers and of higher apps."""

from typing import TYPE_CHECKING

from documents.registry import Registry

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence
    from datetime import date, datetime
    from typing import Any

    from django.db.models import QuerySet

    from evaluation.cycle.meeting.models import Meeting
    from evaluation.cycle.plan.models import Assessment
    from evaluation.cycle.result.models import Result
    from evaluation.cycle.result.raised.gathering import Raised
    from evaluation.cycle.result.telling.deliveries import Deliveries

# Whether a subject owes a plan of rectification. The arguments are the subject, a day, and whether the result is poor.
OWES_PLAN: Registry[Callable[[Assessment, date | None, bool], bool]] = Registry()

# What `Handover.facts` stores. The arguments are the result and the number of its letter.
FACTS_TO_KEEP: Registry[Callable[[Result, int], dict[str, Any]]] = Registry()

# The office's wording of what was raised about a subject, by the words that were raised.
OFFICE_WORDINGS: Registry[Callable[[Assessment], Mapping[str, str]]] = Registry()

# The topic of the matter that holds each of these public entries of a plan, by the entry's key.
TOPICS_OF_MATTERS: Registry[Callable[[int, Sequence[Raised]], Mapping[str, str]]] = Registry()

# The unit to which each of these public entries about a subject was handed over, by the entry's key.
UNITS_IN_CHARGE: Registry[Callable[[Assessment, Sequence[Raised]], Mapping[str, str]]] = Registry()

# Whether one of these results of a meeting was given out after this moment.
GIVEN_OUT: Registry[Callable[[Meeting, QuerySet[Result], datetime], bool]] = Registry()

# The titles of the papers that tell of these results of a meeting, were made after this moment, and were downloaded.
DOWNLOADED: Registry[Callable[[Meeting, QuerySet[Result], datetime], list[str]]] = Registry()

# By `Plan.process`: how a process delivers its results, if it does so formally.
DELIVERIES: Registry[Deliveries] = Registry()
