"""Write an act's YAML files, and change values in them without losing the author's comments and layout."""

# ruff: noqa: ARG002 (PyYAML passes its dumper arguments that this one does not use)

import json
import math
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from shared.texts import strict_yaml

MAX_YAML_LINE_LENGTH = 130
MAX_INLINE_YAML_LENGTH = 115
"""YAML mappings and lists shorter than this many characters are written on one line."""


class _ReadableYamlDumper(yaml.SafeDumper):
    """A YAML dumper that imitates handwritten files: short values inline, lists indented, no aliases."""

    def represent_mapping(self, tag: str, mapping: Any, flow_style: bool | None = None) -> yaml.MappingNode:
        return super().represent_mapping(tag, mapping, self.default_flow_style or _fits_on_one_line(mapping))

    def represent_sequence(self, tag: str, sequence: Any, flow_style: bool | None = None) -> yaml.SequenceNode:
        return super().represent_sequence(tag, sequence, self.default_flow_style or _fits_on_one_line(sequence))

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: Any) -> bool:
        return True


_ReadableYamlDumper.add_representer(strict_yaml.YamlFloat, yaml.SafeDumper.represent_float)


class _TextEdit(NamedTuple):
    start: int
    end: int
    text: str


def load_yaml_file(path: Path) -> Any:
    """Return a file's data. Aliases become copies, so that changing one value never changes another."""
    return _copy_without_aliases(strict_yaml.load_yaml(path.read_text("utf-8-sig")))


def format_yaml(data: Any) -> str:
    return yaml.dump(data, Dumper=_ReadableYamlDumper, allow_unicode=True, sort_keys=False, width=MAX_YAML_LINE_LENGTH)


def update_yaml_file(path: Path, data: Any) -> None:
    """Write the data to a YAML file, keeping the comments and layout of unchanged entries. Create the file if it is missing."""
    path.parent.mkdir(parents=True, exist_ok=True)
    text = update_yaml_text(path.read_text("utf-8-sig"), data) if path.exists() else format_yaml(data)
    path.write_text(text, encoding="utf-8")


def update_yaml_text(text: str, data: Any) -> str:
    """Return the YAML text changed to hold `data`. Only the entries that differ are rewritten, so comments are kept.

    The result is parsed again as a check. If it does not equal `data`, for example because a changed value has a YAML
    anchor, the whole text is generated from `data` instead.
    """
    edited = text if text.endswith("\n") else f"{text}\n"
    with suppress(yaml.YAMLError, LookupError, ValueError):
        root = yaml.compose(edited, yaml.SafeLoader)
        edits = list(_iter_yaml_text_edits(edited, root, strict_yaml.load_yaml(text), data)) if root else []
        for edit in sorted(edits, key=lambda edit: edit.start)[::-1]:  # equal offsets are reversed too
            edited = edited[: edit.start] + edit.text + edited[edit.end :]
        if strict_yaml.load_yaml(edited) == data:
            return edited
    return format_yaml(data)


def _iter_yaml_text_edits(text: str, node: yaml.Node, old: Any, new: Any) -> Iterator[_TextEdit]:
    if old == new:
        return
    old_entries, new_entries = _index_entries_by_key(old), _index_entries_by_key(new)
    is_comparable = type(old) is type(new) and old_entries and new_entries
    if not is_comparable or (getattr(node, "flow_style", True) and old_entries.keys() != new_entries.keys()):
        yield _TextEdit(node.start_mark.index, _find_node_end_offset(node), _format_as_inline_yaml(new))
        return
    pairs = node.value if isinstance(node, yaml.MappingNode) else [(item, item) for item in node.value]
    for key, (first, value) in zip(old_entries, pairs, strict=True):
        if key in new_entries:
            yield from _iter_yaml_text_edits(text, value, old_entries[key], new_entries[key])
        else:
            yield _TextEdit(text.rfind("\n", 0, first.start_mark.index) + 1, _find_next_line_offset(text, value), "")
    end, indent = _find_next_line_offset(text, node), " " * node.start_mark.column
    for key, entry in new_entries.items():
        if key not in old_entries:
            label = f"{_format_as_inline_yaml(key)}:" if isinstance(new, dict) else "-"
            yield _TextEdit(end, end, f"{indent}{label} {_format_as_inline_yaml(entry)}\n")


def _index_entries_by_key(value: Any) -> dict[Any, Any]:
    """Return the entries of a YAML mapping or list as a dict. A list item's key is its `code`, or its index if it has none."""
    if isinstance(value, list):
        return {item.get("code", i) if isinstance(item, dict) else i: item for i, item in enumerate(value)}
    return value if isinstance(value, dict) else {}


def _find_node_end_offset(node: yaml.Node) -> int:
    """Return the text offset just after a YAML node's last value.

    PyYAML's own end offset for a block cannot be used, because it includes the comments that follow the block.
    """
    if isinstance(node, yaml.ScalarNode) or getattr(node, "flow_style", False):
        return int(node.end_mark.index)
    return _find_node_end_offset(node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1])


def _find_next_line_offset(text: str, node: yaml.Node) -> int:
    return text.index("\n", _find_node_end_offset(node) - 1) + 1


def _format_as_inline_yaml(value: Any) -> str:
    options: dict[str, Any] = {"allow_unicode": True, "sort_keys": False, "default_flow_style": True, "width": math.inf}
    return str(yaml.dump([value], Dumper=_ReadableYamlDumper, **options)).strip()[1:-1]


def _fits_on_one_line(value: Any) -> bool:
    return len(json.dumps(value, ensure_ascii=False, default=str)) < MAX_INLINE_YAML_LENGTH


def _copy_without_aliases(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _copy_without_aliases(entry) for key, entry in value.items()}
    return [*map(_copy_without_aliases, value)] if isinstance(value, list) else value
