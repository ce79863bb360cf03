"""Where something stands in a YAML file, and what YAML would swallow without a word."""

import re
from collections.abc import Iterator, Sequence
from typing import Any

import yaml

KeyPath = Sequence[str | int]
LEADING_ZERO_PATTERN = re.compile("[-+]?0[0-9]+")
"""YAML takes 020 for sixteen, and people for twenty."""


class _Loader(yaml.CSafeLoader):
    """What only looks like a day or a number, 30 February, stays a text, and whoever checks the values says where it stands."""

    def construct_object(self, node: yaml.Node, deep: bool = False) -> Any:
        if "\0" in node.value:  # no database keeps it
            raise yaml.MarkedYAMLError(problem=r"\0", problem_mark=node.start_mark)
        if node.tag.endswith(":int") and LEADING_ZERO_PATTERN.fullmatch(str(node.value)):
            return int(node.value)
        try:
            return super().construct_object(node, deep)
        except ValueError:
            return node.value


def find_line(text: str, loc: KeyPath) -> int | None:
    """The line, from 1, of what `loc` leads to, or of the last thing on the way that is there."""
    node = yaml.compose(text, Loader=yaml.CSafeLoader)
    line = None
    for step in loc:
        child = _find_child(node, step)
        if child is None:
            break
        start_node, node = child
        line = start_node.start_mark.line + 1
    return line or (node.start_mark.line + 1 if node else None)


def find_duplicate_keys(text: str) -> Iterator[tuple[int, str]]:
    """Keys that a mapping has twice, with the line of the second; YAML would take the last in silence."""
    yield from _find_duplicates_in_node(yaml.compose(text, Loader=yaml.CSafeLoader), set())


def load_unique(text: str) -> Any:
    """What the YAML says. Raises yaml.YAMLError, and ValueError when a key is there twice."""
    if duplicate := next(find_duplicate_keys(text), None):
        line, key = duplicate
        raise ValueError(f"line {line}: {key} is there twice; keep one")
    return load(text)


def load(text: str) -> Any:
    """The same, whatever is there twice."""
    return _Loader(text).get_single_data()


def _find_child(node: yaml.Node | None, step: str | int) -> tuple[yaml.Node, yaml.Node] | None:
    """What stands under a key or at a place: where it begins, and its value."""
    if isinstance(node, yaml.MappingNode):
        return next(((key, value) for key, value in node.value if key.value == str(step)), None)
    if isinstance(node, yaml.SequenceNode) and isinstance(step, int) and step < len(node.value):
        return node.value[step], node.value[step]
    return None


def _find_duplicates_in_node(node: yaml.Node | None, visited: set[yaml.Node]) -> Iterator[tuple[int, str]]:
    """`known`: what was looked through, since one part may stand in many places."""
    if node is None or node in visited:
        return
    visited.add(node)
    if isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from _find_duplicates_in_node(item, visited)
    if isinstance(node, yaml.MappingNode):
        seen = set()
        for key, value in node.value:
            if str(key.value) in seen:
                yield key.start_mark.line + 1, str(key.value)
            seen.add(str(key.value))
            yield from _find_duplicates_in_node(value, visited)
