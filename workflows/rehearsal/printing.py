"""The papers that the rehearsed office prints. The archive holds no letter or script that nobody printed."""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.letters.issuing import make_draft
from evaluation.cycle.plan.papers.registry import Entry
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.cycle.plan.models import Plan


def print_papers(world: World, plan: Plan, offered: Iterable[Entry], *kinds: str) -> None:
    drafts = [make_draft(world.congress, entry) for entry in offered if entry.kind in kinds]
    keep_printed(plan, drafts, world.organiser)
