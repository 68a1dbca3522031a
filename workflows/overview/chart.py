"""The process as a drawing: the engine's layout, our own ink."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import QuerySet
from viewflow.workflow import STATUS, chart
from viewflow.workflow.flow import If, Split
from viewflow.workflow.models import Process, Task

SIGNS = 10  # Chinese characters in a line of a box
LINE = 18
GATE = 60  # narrower than this is a gateway or an event, whose words stand beside it
NOW = frozenset({STATUS.NEW, STATUS.ASSIGNED, STATUS.STARTED, STATUS.SCHEDULED})
_layout = cache(chart.calc_layout_data)


@dataclass(frozen=True, slots=True)
class Box:
    """A node: where it stands, its words line by line with their places, and done, now or ""."""

    name: str
    x: int
    y: int
    width: int
    height: int
    shape: str  # task, gate or event
    lines: tuple[tuple[str, int], ...]
    state: str


@dataclass(frozen=True, slots=True)
class Drawing:
    """`top` is where the picture begins: the engine leaves empty rows above it."""

    width: int
    top: int
    height: int
    boxes: tuple[Box, ...]
    paths: tuple[str, ...]


def draw(
    flow: Any, process: Process | None = None, *, tasks: QuerySet[Task] | None = None, without: Collection[str] = ()
) -> Drawing:
    """The chart of a flow; with a process, or its `tasks`, its steps are marked. One query at most.

    `without`: the names of the steps that the plan lacks.
    """
    grid = _layout(flow)
    tasks = process.task_set.all() if process else tasks
    states = {} if tasks is None else _states(tasks)
    branches = [edge for edge in grid.edges if edge.dst.name in without and _is_branch(edge)]
    unseen = {*without, *(edge.src.name for edge in branches if isinstance(edge.src, If))}
    boxes = tuple(_box(cell, states.get(cell.node.name, "")) for cell in grid.cells if cell.node.name not in unseen)
    routes = _routes([edge for edge in grid.edges if edge not in branches], unseen)
    paths = tuple("M" + " L".join(f"{x},{y}" for x, y in points) for points in routes)
    top = min(box.y for box in boxes) - LINE
    bottom = max(box.y + box.height for box in boxes) + LINE * 3
    return Drawing(grid.width, top, bottom - top, boxes, paths)


def _is_branch(edge: Any) -> bool:
    """Whether the process can go on without this arrow."""
    return isinstance(edge.src, Split) or edge.edge_class == "cond_true"


def _routes(edges: list[Any], unseen: Collection[str]) -> Iterator[list[tuple[int, int]]]:
    """Yield the points of each arrow. One that reaches an unseen node goes on to the next that is drawn."""
    leaving = {edge.src.name: edge for edge in edges}
    for first in (edge for edge in edges if edge.src.name not in unseen):
        last, points = first, list(first.segments)
        while last.dst.name in unseen:
            last = leaving[last.dst.name]
            (x, _y), (_next_x, next_y) = points[-1], last.segments[0]
            points += [(x, next_y), *last.segments]
        yield points


def _states(tasks: QuerySet[Task]) -> dict[str, str]:
    """Node name → now if any of its tasks waits, else done if one is over."""
    found: dict[str, set[str]] = defaultdict(set)
    for node, status in tasks.order_by().values_list("flow_task", "status").distinct():
        found[node.name].add(status)
    return {name: "now" if states & NOW else "done" if STATUS.DONE in states else "" for name, states in found.items()}


def _box(cell: Any, state: str) -> Box:
    shape = cell.shape
    small = shape.width < GATE
    kind = "task" if not small else "event" if "circle" in shape.svg else "gate"
    words = str(cell.node.task_title)
    lines = _wrap(words)
    first = shape.height + LINE if small else (shape.height - LINE * (len(lines) - 1)) // 2 + LINE // 3
    placed = tuple((line, first + LINE * number) for number, line in enumerate(lines))
    return Box(cell.node.name, shape.x, shape.y, shape.width, shape.height, kind, placed, state)


def _wrap(words: str) -> list[str]:
    """Chinese breaks anywhere; English between words, a letter being half as wide."""
    if words.isascii():
        lines = [""]
        for word in words.split():
            fits = len(lines[-1]) + len(word) < SIGNS * 2
            lines[-1:] = [f"{lines[-1]} {word}".strip()] if fits else [lines[-1], word]
        return lines
    return [words[start : start + SIGNS] for start in range(0, len(words), SIGNS)]
