"""Where an app registers its papers: in its `catalogue.py`, which is imported when Django starts.

A source is a function that yields the papers that can be made now. Lists show sources by rising `order`.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from math import inf
from operator import attrgetter
from typing import NamedTuple, cast

from documents.bundle import Folder
from documents.facts import KINDS, Paper
from documents.papers import file_name
from documents.registry import Registry, dotted_path
from documents.vocabulary import DEPUTY, NAME_OF_PAPER, reword
from evaluation.cycle.plan import hooks
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.steps import steps_of


@dataclass(frozen=True, slots=True)
class Entry:
    """A paper that can be made now. `key` names it in addresses; `facts` is called when it is wanted."""

    key: str
    kind: str
    about: str
    facts: Callable[[], Paper]
    assessment: Assessment | None = None
    meeting_code: str = ""
    subjects: str = DEPUTY
    occasion: str = ""  # in the file's name, where another plan has a paper about the same subject

    @property
    def title(self) -> str:
        is_further = self.kind in {"rectify_notice", "rectify_plan"} and self.key.count("-") > 1
        return "补充" * is_further + reword(KINDS[self.kind].name, self.subjects, NAME_OF_PAPER)

    def file_name(self, paper: Paper) -> str:
        """The name under which it is filed: of several meetings or visits each has its own."""
        name = file_name(paper)
        number = self.key.rpartition("-")[2]
        tail = f"（{self.about}）" if self.meeting_code else number if number.isdecimal() else ""
        return name.replace(".docx", f"{f'（{self.occasion}）' if self.occasion else ''}{tail}.docx")

    @property
    def has_sections(self) -> bool:
        """Whether the office may type parts of it."""
        facts = KINDS[self.kind].facts
        return facts.tells_substance or facts.sections is not Paper.sections

    @property
    def folder(self) -> Folder:
        return KINDS[self.kind].folder

    @property
    def retention(self) -> str:
        return KINDS[self.kind].retention


class Offer(NamedTuple):
    """A paper about one deputy or meeting. `suffix`, such as "-2", tells several of one kind apart."""

    kind: str
    make: Callable[[], Paper]
    suffix: str = ""


@dataclass(frozen=True, slots=True)
class PaperSource[Row, Yielded]:
    """A function that yields the papers about one row, with its place in the list and the stage that it needs."""

    papers: Callable[[Row], Iterable[Yielded]]
    order: int
    stage: str
    kinds: Collection[str]


class Sources[Row, Yielded]:
    """The registered sources of the papers about one kind of row."""

    def __init__(self, registry: Registry[PaperSource[Row, Yielded]]) -> None:
        self._registry = registry

    def register(
        self, *, order: int, stage: str = "", kinds: Collection[str] = ()
    ) -> Callable[[Callable[[Row], Iterable[Yielded]]], Callable[[Row], Iterable[Yielded]]]:
        """`stage`: the source is asked only about plans that have a step of it.

        `kinds`: all that it may yield. It is then not asked when another kind is looked for.
        """

        def add(source: Callable[[Row], Iterable[Yielded]]) -> Callable[[Row], Iterable[Yielded]]:
            self._registry[dotted_path(source)] = PaperSource(source, order, stage, kinds)
            return source

        return add

    def papers(self, row: Row, *, before: float = inf, kinds: Collection[str] = ()) -> Iterator[Yielded]:
        """`before`: ask only the sources with a lower order. `kinds`: only those that may yield one of these."""
        plan = row if isinstance(row, Plan) else cast("Assessment", row).plan
        sources = sorted(
            (source for source in self._registry.values() if source.order < before), key=attrgetter("order")
        )
        stages = {step.stage for step in steps_of(plan)} if any(source.stage for source in sources) else set()
        for source in sources:
            may_yield = not (kinds and source.kinds) or any(kind in source.kinds for kind in kinds)
            if may_yield and (not source.stage or source.stage in stages):
                yield from source.papers(row)


plan_papers = Sources(hooks.PLAN_PAPERS)
deputy_papers = Sources(hooks.DEPUTY_PAPERS)  # asked only about those who take part
deferred_papers = Sources(hooks.DEFERRED_PAPERS)
departed_papers = Sources(hooks.DEPARTED_PAPERS)  # of whoever left the list, for whatever reason
meeting_papers = Sources(hooks.MEETING_PAPERS)


def ready_made(paper: Paper) -> Callable[[], Paper]:
    """For a source that has made its paper already."""
    return lambda: paper
