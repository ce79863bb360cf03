"""Compares a response of the released version with the current one, and describes what changed or disappeared."""

import json
import re
from collections.abc import Callable, Collection, Iterator
from typing import Any

UNCOMPARED_MEDIA_TYPES = ("application/pdf", "application/vnd.", "text/html", "image/")
"""For these media types, only the status and the type are compared, not the content."""
ANY_VALUE = "(any)"
"""Stands in a recorded response for a value that depends on a running clock, or that the release got wrong."""
VOLATILE_PATH_PATTERN = re.compile(r"\.(correlation|cursor|recovery_codes_left)$")
"""Matches fields whose values differ from one request to the next. The test logs in with a recovery code."""
SUM_PATTERN = re.compile(r"-?\d+\.\d\d")
DTSTAMP_PATTERN = re.compile(r"^DTSTAMP:.*\n?", re.MULTILINE)
PROSE_PATH_PATTERN = re.compile(
    r"because|\.role_name$|\.status\.title$|\.messages\[\d+\]\.(title|text)$|^\[2\]\.(title|detail|fix)$"
)
"""Matches texts that are rendered on each read. Their wording may change between releases."""


def is_reworded(was: Any, now: Any, at: str, translated: Collection[str]) -> bool:
    """Return True for two texts in a field that the program translates, and whose wording may therefore change.

    `translated` names such fields by the last two parts of their path: `[2].open[0].why` is `open.why`.
    """
    field = ".".join(re.sub(r"\[\d+\]", "", at).split(".")[-2:])
    is_text = isinstance(was, str) and not SUM_PATTERN.fullmatch(was)
    return is_text and isinstance(now, str) and now != "" and field in translated


def find_differences(
    old: Any,
    new: Any,
    path: str = "",
    translated: Collection[str] = (),
    is_closed: Callable[[str], bool] | None = None,
) -> Iterator[str]:
    """Yield each changed or removed value. Added keys, named rows and calendar lines are allowed.

    `is_closed` tells whether the list at a path may gain no rows, such as a queue or a payment order. A release that
    names such lists also lets a command's summary (`says`) gain rows.
    """
    if (
        old in (new, ANY_VALUE)
        or VOLATILE_PATH_PATTERN.search(path)
        or PROSE_PATH_PATTERN.search(path)
        or is_reworded(old, new, path, translated)
    ):
        return
    if is_closed and path.endswith(".says") and isinstance(old, list) and len(old) < len(new or ()):
        new = [row for row in new if row["title"] in {one["title"] for one in old}]
    if isinstance(old, dict) and isinstance(new, dict):
        yield from (f"{path}.{key} is gone; was {_abbreviate(old[key])}" for key in old.keys() - new.keys())
        for key in old.keys() & new.keys():
            yield from find_differences(old[key], new[key], f"{path}.{key}", translated, is_closed)
    elif isinstance(old, list) and isinstance(new, list) and len(old) != len(new) and is_closed and is_closed(path):
        yield f"{path}: was {len(old)} rows, is {len(new)}; gone {_name_rows(old, new)}, added {_name_rows(new, old)}"
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new := _filter_to_old_rows(old, new)):
        for index, (before, today) in enumerate(zip(old, new, strict=True)):
            yield from find_differences(before, today, f"{path}[{index}]", translated, is_closed)
    elif not _only_calendar_lines_added(old, new):
        yield f"{path}: was {_abbreviate(old)}, is {_abbreviate(new)}"


def reduce_commands(commands: list[Any], released_names: Collection[str]) -> list[Any]:
    """Return the available commands as they were recorded: sorted, and with only the values of their forms."""
    known = [command for command in commands if command["name"] in released_names]
    return [
        command
        | {"form": {name: _reduce_field(field) for name, field in command["form"].get("properties", {}).items()}}
        for command in sorted(known, key=_row_id)
    ]


def _reduce_field(field: dict[str, Any]) -> dict[str, Any]:
    presets = {key: field[key] for key in ("const", "default") if field.get(key) is not None}
    choices = field.get("enum") or [one["const"] for one in field.get("oneOf", ()) if "const" in one]
    return presets | ({"choices": dict.fromkeys(map(str, choices), True)} if choices else {})


def add_absent_marks(path: str, content: Any, marks: Collection[str]) -> Any:
    """Return an order as it was recorded: with null for each mark that a line lacks, so that gaining one is a change."""
    if not (marks and "/orders/" in path and "items" in content):
        return content
    return content | {"items": [dict.fromkeys(marks) | line for line in content["items"]]}


def remove_absent_marks(path: str, content: Any, marks: Collection[str]) -> Any:
    """Return a recorded order as the release sent it."""
    if not (marks and "/orders/" in path and "items" in content):
        return content
    absent = [(mark, None) for mark in marks]
    return content | {"items": [dict(item for item in line.items() if item not in absent) for line in content["items"]]}


def _name_rows(rows: list[Any], excluded: list[Any]) -> str:
    excluded_names = list(map(_name_row, excluded))
    return _abbreviate([name for name in map(_name_row, rows) if name not in excluded_names])


def _name_row(row: Any) -> Any:
    keys = ("code", "id", "application", "href", "name") if isinstance(row, dict) else ()
    return next((row[key] for key in keys if key in row), _abbreviate(row))


def _filter_to_old_rows(old: list[Any], new: list[Any]) -> list[Any]:
    """Return only the new rows that also exist in the old list, if rows have identifiers."""
    names = [_row_id(row) for row in old]
    return new if None in names else [row for row in new if _row_id(row) in names]


def _row_id(row: Any) -> Any:
    """Return what identifies a row of a list. An available command is identified by its name and address."""
    if not isinstance(row, dict):
        return None
    if {"name", "href", "method"} <= row.keys():
        return row["name"], row["href"]
    if {"provider", "name", "on"} <= row.keys():  # a policy
        return row["provider"], row["name"]
    return next((row[key] for key in ("code", "id", "application") if key in row), None)


def _only_calendar_lines_added(old: Any, new: Any) -> bool:
    if not (isinstance(old, str) and isinstance(new, str) and old.startswith("BEGIN:VCALENDAR")):
        return False
    return set(DTSTAMP_PATTERN.sub("", old).splitlines()) <= set(new.splitlines())


def _abbreviate(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) < 160 else f"{text[:157]}…"
