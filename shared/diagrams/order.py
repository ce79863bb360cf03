"""Finds the main path through a flow chart, and sorts the chart's nodes into reading order."""

from collections.abc import Sequence

from shared.diagrams.model import SUCCESSFUL_END_NODE_KINDS, Edge, Node


def find_main_path(nodes: Sequence[Node], edges: Sequence[Edge]) -> set[str]:
    """Return the codes of the nodes on the main path: the shortest path from the start to the farthest successful end."""
    targets = {edge.target for edge in edges}
    reached = [next((node.code for node in nodes if node.code not in targets), nodes[0].code)]
    ways = {reached[0]: {reached[0]}}
    for code in reached:
        for edge in edges:
            if edge.source == code and edge.target not in ways:
                ways[edge.target] = ways[code] | {edge.target}
                reached.append(edge.target)
    results = [ways[node.code] for node in nodes if node.kind in SUCCESSFUL_END_NODE_KINDS and node.code in ways]
    return max(results or ways.values(), key=len)


def sort_nodes_in_reading_order(nodes: Sequence[Node], edges: Sequence[Edge]) -> list[Node]:
    """Sort a flow chart's nodes into reading order.

    Each node follows the nodes that lead to it. A side branch is finished before the main path continues.
    """
    main_line = find_main_path(nodes, edges)
    sources = {node.code: {edge.source for edge in edges if edge.target == node.code} for node in nodes}
    position: dict[str, int] = {}

    def get_sort_key(node: Node) -> tuple[bool, int]:
        return node.code in main_line, -max((position.get(code, -1) for code in sources[node.code]), default=-1)

    while waiting := [node for node in nodes if node.code not in position]:
        ready = [node for node in waiting if sources[node.code] <= position.keys()]
        position[min(ready or waiting[:1], key=get_sort_key).code] = len(position)  # in a loop, no node is ready
    return sorted(nodes, key=lambda node: position[node.code])
