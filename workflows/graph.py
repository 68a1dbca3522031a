"""Analyses a flow's graph: the order of its nodes, each node's predecessors, and which nodes run once per round."""

from functools import cache
from graphlib import TopologicalSorter
from typing import Any

from viewflow.workflow import Node, flow


def _sources(node: Node) -> list[Node]:
    return [edge.src for edge in node._incoming()]  # noqa: SLF001 - how the engine's nodes tell their arrows


@cache
def nodes_in_order(definition: Any) -> tuple[Node, ...]:
    """Return the nodes in topological order, parallel steps in the order of the source. A loop raises CycleError."""
    written = list(vars(definition))

    def place(node: Node) -> tuple[bool, int]:
        return hasattr(node, "stage"), written.index(node.name)

    sorter = TopologicalSorter({node: _sources(node) for node in definition.instance.nodes()})
    sorter.prepare()
    ordered: list[Node] = []
    ready: list[Node] = []
    while sorter.is_active():
        first, *ready = sorted([*ready, *sorter.get_ready()], key=place)
        ordered.append(first)
        sorter.done(first)
    return tuple(ordered)


@cache
def nodes_before(node: Node) -> frozenset[str]:
    """Return the names of all nodes that precede this one, directly or indirectly."""
    return frozenset(name for source in _sources(node) for name in (source.name, *nodes_before(source)))


@cache
def _open_splits(node: Node) -> tuple[Node, ...]:
    """Return the splits whose branches are not yet joined at this node, the outermost first."""
    for source in _sources(node):
        splits = _open_splits(source)
        if isinstance(source, flow.Split):
            splits = (*splits, source)
        return splits[:-1] if isinstance(node, flow.Join) else splits
    return ()


def runs_in_rounds(node: Node) -> bool:
    splits = _open_splits(node)
    return bool(splits) and getattr(splits[0], "makes_rounds", False)
