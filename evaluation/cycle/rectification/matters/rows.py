"""What the sheet of matters has a row for: each matter, and a proposal for the loose entries of each topic."""

from collections import defaultdict
from collections.abc import Container, Iterator
from hashlib import sha256

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.matters.queries import Matter, PublicMatters
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.result.raised.gathering import Raised


def matters_to_show(plan: Plan, found: PublicMatters, barred: Container[int]) -> list[Matter]:
    """Return the matters, then the proposals, whose rows are unsaved, and last the matters that have lapsed.

    `barred` has the assessments in which the reader has an interest. What was raised with them is left out.
    """
    own = [matter for matter in found.matters if not any(entry.assessment_id in barred for entry in matter.entries)]
    hidden = {entry.statement for entry in found.unplaced if entry.assessment_id in barred}
    return [
        *own,
        *_proposals(plan, [entry for entry in found.unplaced if entry.statement not in hidden]),
        *found.lapsed,
    ]


def _proposals(plan: Plan, loose: list[Raised]) -> Iterator[Matter]:
    """Yield one for each topic, and one for each opinion that has none."""
    together: dict[str, list[Raised]] = defaultdict(list)
    for entry in loose:
        together[entry.topic or entry.statement].append(entry)
    for entries in together.values():
        yield Matter(PublicMatter(plan=plan, topic=entries[0].topic), tuple(entries))


def key_of(matter: Matter) -> str:
    """Return the key of its row. A proposal that gains or loses an entry is another row, so none is accepted unseen."""
    if matter.row.pk:
        return str(matter.row.pk)
    return "p" + sha256(" ".join(sorted({entry.statement for entry in matter.entries})).encode()).hexdigest()[:12]
