"""Load the hand-calculated sheets in `sheets/<part>.yaml`, each with its input facts and expected result."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from services.scoring.sheet.facts import StateBodyReportedData
from tests.scoring.builders import build_organisation_json, nth_bin, parse_facts

SHEETS_FOLDER = Path(__file__).parent / "sheets"
ExpectedRow = tuple[str, int, list[str]]
"""A row's outcome, its points, and the BINs of the organisations that decided it."""


@dataclass(frozen=True)
class WorkedSheet:
    """One hand-calculated sheet. `missing` lists (row, BIN, fact, reason); if it is not empty, `total` is None."""

    part: str
    name: str
    facts: StateBodyReportedData
    rows: dict[str, ExpectedRow]
    assumed: dict[str, int]
    total: int | None
    missing: list[tuple[str, str | None, str, str]]

    def __str__(self) -> str:
        return f"{self.part}: {self.name}"


def load_worked_sheets() -> Iterator[WorkedSheet]:
    for path in sorted(SHEETS_FOLDER.glob("*.yaml")):
        table = json.loads(json.dumps(yaml.safe_load(path.read_text()), default=str))
        for entry in table["sheets"]:
            yield _parse_worked_sheet(table["part"], table["best"], entry)


def _parse_worked_sheet(part: str, best: dict[str, Any], entry: dict[str, Any]) -> WorkedSheet:
    bins = {name: nth_bin(i) for i, name in enumerate(entry["organisations"])}
    body = parse_facts(
        *(build_organisation_json(i, part, **changes) for i, changes in enumerate(entry["organisations"].values()))
    )
    missing = [(row, bins.get(who), fact, reason) for row, who, fact, reason in entry.get("missing", [])]
    rows = {
        number: (outcome, points, list(bins.values()))
        for number, (outcome, points) in best.items()
        if number not in {row for row, *_ in missing}
    }
    rows |= {
        n: (outcome, points, [bins[w] for w in who]) for n, (outcome, points, who) in entry.get("rows", {}).items()
    }
    return WorkedSheet(part, entry["name"], body, rows, entry.get("assumed", {}), entry.get("total"), missing)
