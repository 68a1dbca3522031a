"""Prepares a flow's flowchart. Viewflow computes the layout, and our own template draws it."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import QuerySet
from viewflow.workflow import STATUS, chart
from viewflow.workflow.flow import If, Split
from viewflow.workflow.models import Process, Task

CHARACTERS_PER_LINE = 10  # Chinese characters per line in a box
LINE = 18
GATE = 60  # a narrower shape is a gateway or an event, and its label is drawn below it
NOW = frozenset({STATUS.NEW, STATUS.ASSIGNED, STATUS.STARTED, STATUS.SCHEDULED})
_layout = cache(chart.calc_layout_data)


@dataclass(frozen=True, slots=True)
class Box:
    """A node of the flowchart. `lines` holds each line of its label with a y offset. `state` is "done", "now" or ""."""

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
    """A whole flowchart. `top` is the y at which it begins, because viewflow leaves empty rows above it."""

    width: int
    top: int
    height: int
    boxes: tuple[Box, ...]
    paths: tuple[str, ...]


def draw(
    flow: Any, process: Process | None = None, *, tasks: QuerySet[Task] | None = None, without: Collection[str] = ()
) -> Drawing:
    """Return the flowchart of a flow, in at most one query.

    Given a process or its `tasks`, completed and current steps are marked. `without` names steps to leave out.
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
    """Return whether the edge begins a branch, so that the chart stays connected without it."""
    return isinstance(edge.src, Split) or edge.edge_class == "cond_true"


def _routes(edges: list[Any], unseen: Collection[str]) -> Iterator[list[tuple[int, int]]]:
    """Yield the points of each arrow. An arrow to a hidden node is extended to the next visible one."""
    leaving = {edge.src.name: edge for edge in edges}
    for first in (edge for edge in edges if edge.src.name not in unseen):
        last, points = first, list(first.segments)
        while last.dst.name in unseen:
            last = leaving[last.dst.name]
            (x, _y), (_next_x, next_y) = points[-1], last.segments[0]
            points += [(x, next_y), *last.segments]
        yield points


def _states(tasks: QuerySet[Task]) -> dict[str, str]:
    """Return each node's state by name: "now" if any of its tasks is waiting, "done" if one is done, else ""."""
    statuses: dict[str, set[str]] = defaultdict(set)
    for node, status in tasks.order_by().values_list("flow_task", "status").distinct():
        statuses[node.name].add(status)
    return {
        name: "now" if states & NOW else "done" if STATUS.DONE in states else "" for name, states in statuses.items()
    }


def _box(cell: Any, state: str) -> Box:
    shape = cell.shape
    small = shape.width < GATE
    kind = "task" if not small else "event" if "circle" in shape.svg else "gate"
    label = str(cell.node.task_title)
    lines = _wrap(label)
    first = shape.height + LINE if small else (shape.height - LINE * (len(lines) - 1)) // 2 + LINE // 3
    placed = tuple((line, first + LINE * number) for number, line in enumerate(lines))
    return Box(cell.node.name, shape.x, shape.y, shape.width, shape.height, kind, placed, state)


def _wrap(words: str) -> list[str]:
    """Wrap a label into lines. Chinese breaks anywhere; English breaks between words and fits twice as many letters."""
    if words.isascii():
        lines = [""]
        for word in words.split():
            fits = len(lines[-1]) + len(word) < CHARACTERS_PER_LINE * 2
            lines[-1:] = [f"{lines[-1]} {word}".strip()] if fits else [lines[-1], word]
        return lines
    return [words[start : start + CHARACTERS_PER_LINE] for start in range(0, len(words), CHARACTERS_PER_LINE)]
