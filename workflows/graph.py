"""What the arrows of a flow say: the order of its nodes, which come before which, and which run once in each round."""

from functools import cache
from graphlib import TopologicalSorter
from typing import Any

from viewflow.workflow import Node, flow

from evaluation.cycle.plan.states import Stage


def _sources(node: Node) -> list[Node]:
    return [edge.src for edge in node._incoming()]  # noqa: SLF001 - how the engine's nodes tell their arrows


@cache
def nodes_in_order(definition: Any) -> tuple[Node, ...]:
    """Each after those that lead to it; on parallel branches in the usual order of the stages. Raises CycleError."""
    sorter = TopologicalSorter({node: _sources(node) for node in definition.instance.nodes()})
    sorter.prepare()
    ordered: list[Node] = []
    ready: list[Node] = []
    while sorter.is_active():
        first, *ready = sorted([*ready, *sorter.get_ready()], key=_usual_place)
        ordered.append(first)
        sorter.done(first)
    return tuple(ordered)


def _usual_place(node: Node) -> tuple[int, str]:
    stage = getattr(node, "stage", None)
    return Stage.values.index(stage) if stage else -1, node.name


@cache
def nodes_before(node: Node) -> frozenset[str]:
    """The names of all nodes from which arrows lead to this one."""
    return frozenset(name for source in _sources(node) for name in (source.name, *nodes_before(source)))


@cache
def _open_splits(node: Node) -> tuple[Node, ...]:
    """The splits whose branches have not met again when the process is at this node, the outermost first."""
    for source in _sources(node):
        splits = _open_splits(source)
        if isinstance(source, flow.Split) or getattr(source, "makes_rounds", False):
            splits = (*splits, source)
        return splits[:-1] if isinstance(node, flow.Join) else splits
    return ()


def runs_in_rounds(node: Node) -> bool:
    splits = _open_splits(node)
    return bool(splits) and getattr(splits[0], "makes_rounds", False)
