"""An answer of the released program beside today's: what changed or is gone, where, in words."""

import json
import re
from collections.abc import Collection, Iterator
from pathlib import Path
from typing import Any

from tests.released.releases import optional_list

HERE = Path(__file__).parent
LOOKED_AT = ("application/pdf", "application/vnd.", "text/html", "image/")
"""Of these only that they come is compared, not how they look."""
PASSING = re.compile(r"\.(correlation|cursor)$")
"""Differs from one request to the next."""
STAMP = re.compile(r"^DTSTAMP:.*\n?", re.MULTILINE)
WORDS = re.compile(
    r"because|\.role_name$|\.status\.title$|\.messages\[\d+\]\.(title|text)$|^\[2\]\.(title|detail|fix)$"
)
"""Said anew at each reading, and free to be said better."""


def corrected() -> list[re.Pattern[str]]:
    """The differences that a mended fault makes, as `corrected.txt` names them, each with its reason."""
    lines = [line for line in (HERE / "corrected.txt").read_text().splitlines() if line and not line.startswith("#")]
    reasons = {pattern.strip(): reason.strip() for pattern, _, reason in (line.partition(" # ") for line in lines)}
    assert all(reasons.values()), "a line of corrected.txt has no reason"
    return [re.compile(pattern) for pattern in reasons]


def uncorrected(release: Path, place: str, found: list[str]) -> list[str]:
    """Return the differences that `corrected.txt` does not explain. Corrections older than the release explain nothing."""
    older = optional_list(release / "corrected-before.json")
    patterns = [pattern for pattern in corrected() if pattern.pattern not in older]
    told = (f"{place} {one}" for one in found)
    return [one for one in told if not any(pattern.search(one) for pattern in patterns)]


def is_reworded(was: Any, now: Any, at: str, translated: Collection[str]) -> bool:
    """Return True for two texts in a field that the program translates, and whose wording may therefore change.

    `translated` names such fields by the last two parts of their path: `[2].open[0].why` is `open.why`.
    """
    field = ".".join(re.sub(r"\[\d+\]", "", at).split(".")[-2:])
    return isinstance(was, str) and isinstance(now, str) and field in translated


def differences(was: Any, now: Any, at: str = "", translated: Collection[str] = ()) -> Iterator[str]:
    """Each value that isn't as it was. What was added is fine: keys, rows with names of their own, lines of a calendar."""
    if was == now or PASSING.search(at) or WORDS.search(at) or is_reworded(was, now, at, translated):
        return
    if isinstance(was, dict) and isinstance(now, dict):
        yield from (f"{at}.{key} is gone; was {_short(was[key])}" for key in was.keys() - now.keys())
        for key in was.keys() & now.keys():
            yield from differences(was[key], now[key], f"{at}.{key}", translated)
    elif isinstance(was, list) and isinstance(now, list) and len(was) == len(now := _known(was, now)):
        for place, (before, today) in enumerate(zip(was, now, strict=True)):
            yield from differences(before, today, f"{at}[{place}]", translated)
    elif not _lines_added(was, now):
        yield f"{at}: was {_short(was)}, is {_short(now)}"


def _known(was: list[Any], now: list[Any]) -> list[Any]:
    """Of today's rows those that there were, where rows have names."""
    names = [_name(row) for row in was]
    return now if None in names else [row for row in now if _name(row) in names]


def _name(row: Any) -> Any:
    return (
        next((row[key] for key in ("code", "id", "application") if key in row), None) if isinstance(row, dict) else None
    )


def _lines_added(was: Any, now: Any) -> bool:
    if not (isinstance(was, str) and isinstance(now, str) and was.startswith("BEGIN:VCALENDAR")):
        return False
    return set(STAMP.sub("", was).splitlines()) <= set(now.splitlines())


def _short(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) < 160 else f"{text[:157]}…"
