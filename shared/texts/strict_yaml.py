"""YAML helpers: find the line of a key path, and catch mistakes that PyYAML would silently accept."""

from collections.abc import Iterator, Sequence
from typing import Any, cast

import yaml

YamlKeyPath = Sequence[str | int]
HANDWRITTEN_FILE_VALIDATION_CONTEXT = object()
"""The pydantic validation context of a file that a person wrote. It enables checks that stored data need not pass."""
MAX_NESTING_LEVELS = 50
NESTING_PROBLEM = f"nested more than {MAX_NESTING_LEVELS} levels deep"


class YamlNestedTooDeeply(yaml.MarkedYAMLError):
    """Lists and mappings are nested more than MAX_NESTING_LEVELS deep, or one contains itself through an alias."""


class YamlFloat(float):
    """A float that keeps its original YAML text, because the author of `150.000` may have meant 150 000."""

    written: str


class _LenientYamlLoader(yaml.CSafeLoader):
    """A YAML loader that keeps invalid dates and numbers, such as 30 February, as strings.

    Validation can then report them with their position.
    """

    def construct_object(self, node: yaml.Node, deep: bool = False) -> Any:
        """Override PyYAML's conversion of a node, to reject NUL and to read numbers as their author meant them."""
        if "\0" in node.value:  # PostgreSQL cannot store NUL characters.
            raise yaml.MarkedYAMLError(problem=r"\0", problem_mark=node.start_mark)
        try:
            if node.tag.endswith(":int") and isinstance(node, yaml.ScalarNode):
                return int(node.value)  # YAML itself reads 020 as 16 and 18:30 as 1110, which no author means.
            if node.tag.endswith(":float") and isinstance(node, yaml.ScalarNode):
                number = YamlFloat(node.value)
                number.written = node.value
                return number
            return super().construct_object(node, deep)
        except ValueError, LookupError, AttributeError:  # PyYAML raises these for a value that does not fit its tag.
            return node.value


def find_line_of_key_path(text: str, loc: YamlKeyPath) -> int | None:
    """Return the 1-based line number of the key path `loc`, or of its deepest part that exists."""
    node = yaml.compose(text, Loader=yaml.CSafeLoader)
    line = None
    for step in loc:
        child = _find_child_node(node, step)
        if child is None:
            break
        start_node, node = child
        line = start_node.start_mark.line + 1
    return line or (node.start_mark.line + 1 if node else None)


def find_duplicate_keys(text: str) -> Iterator[tuple[int, str]]:
    """Yield the line and name of each repeated key in a mapping. PyYAML would silently keep the last value.

    Raises YamlNestedTooDeeply or another yaml.YAMLError.
    """
    try:
        _require_shallow_nesting(text)
    except yaml.scanner.ScannerError as error:
        if error.problem == "exceeded maximum nesting depth":  # The scanner reads ahead, up to a limit of its own.
            raise YamlNestedTooDeeply(problem=NESTING_PROBLEM, problem_mark=error.problem_mark) from None
        raise
    yield from _find_duplicate_keys_in_yaml_node(yaml.compose(text, Loader=yaml.CSafeLoader), set())


def load_yaml(text: str) -> Any:
    """Parse YAML without checking for repeated keys or deep nesting. `find_duplicate_keys` checks both."""
    return _LenientYamlLoader(text).get_single_data()


def _require_shallow_nesting(text: str) -> None:
    """Raise YamlNestedTooDeeply if the YAML is nested too deeply, which could overflow the parser's stack.

    An alias counts with the depth of the value that it refers to.
    """
    levels_by_anchor: dict[str | None, int] = {}
    anchors: list[str | None] = []
    levels_inside = [0]  # The deepest nesting found so far in the document and in each open list or mapping.
    for event in yaml.parse(text, Loader=yaml.CSafeLoader):
        if isinstance(event, yaml.CollectionStartEvent):
            anchors.append(event.anchor)
            levels_inside.append(0)
            levels_by_anchor[event.anchor] = MAX_NESTING_LEVELS
        elif isinstance(event, yaml.CollectionEndEvent):
            levels = levels_by_anchor[anchors.pop()] = levels_inside.pop() + 1
            levels_inside[-1] = max(levels_inside[-1], levels)
        elif isinstance(event, yaml.AliasEvent):
            levels_inside[-1] = max(levels_inside[-1], levels_by_anchor.get(event.anchor, 0))
        if len(anchors) + levels_inside[-1] > MAX_NESTING_LEVELS:
            raise YamlNestedTooDeeply(problem=NESTING_PROBLEM, problem_mark=cast("yaml.Mark", event.start_mark))


def _find_child_node(node: yaml.Node | None, step: str | int) -> tuple[yaml.Node, yaml.Node] | None:
    """Find a child of a YAML node by key or list index.

    Return the node where that entry starts, and the node of its value.
    """
    if isinstance(node, yaml.MappingNode):
        return next(((key, value) for key, value in node.value if _is_same_key(key.value, step)), None)
    if isinstance(node, yaml.SequenceNode) and isinstance(step, int) and step < len(node.value):
        return node.value[step], node.value[step]
    return None


def _is_same_key(written: object, step: str | int) -> bool:
    return written == str(step) or (isinstance(step, int) and str(written).lstrip("0") == str(step))


def _find_duplicate_keys_in_yaml_node(node: yaml.Node | None, visited: set[yaml.Node]) -> Iterator[tuple[int, str]]:
    """Yield the repeated keys below this node. `visited` prevents repeats, because YAML aliases share nodes."""
    if node is None or node in visited:
        return
    visited.add(node)
    if isinstance(node, yaml.SequenceNode):
        for item in node.value:
            yield from _find_duplicate_keys_in_yaml_node(item, visited)
    if isinstance(node, yaml.MappingNode):
        seen = set()
        for key, value in node.value:
            if str(key.value) in seen:
                yield key.start_mark.line + 1, str(key.value)
            seen.add(str(key.value))
            yield from _find_duplicate_keys_in_yaml_node(value, visited)
