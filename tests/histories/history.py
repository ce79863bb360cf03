"""Loads the committed case histories: the events of one case, and the progress expected after some of them.

The expected progress was worked out by hand from the act's text. No program generates it.
"""

import json
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from pathlib import Path
from typing import Any
from uuid import UUID

from shared.case.events import CaseEvent
from shared.case.progress import CaseProgress, OpenStep
from shared.contracts.common import CaseFact
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import PublishedEdition, load_all_editions

HISTORIES_DIR = Path(__file__).parent


@dataclass(frozen=True)
class History:
    procedure: str
    branch: str
    events: tuple[CaseEvent, ...]
    expected: tuple[dict[str, Any], ...]

    @property
    def edition(self) -> RegulationEdition:
        return load_editions()[self.procedure].edition

    def __str__(self) -> str:
        return f"{self.procedure}/{self.branch}"


@lru_cache
def load_editions() -> dict[str, PublishedEdition]:
    return load_all_editions()


@lru_cache
def load_all_histories() -> tuple[History, ...]:
    return tuple(read_history_file(path) for path in sorted(HISTORIES_DIR.glob("*/*/*.json")))


def load_history(name: str) -> History:
    """Load one history by its name, `act/procedure/branch`."""
    return read_history_file(HISTORIES_DIR / f"{name}.json")


def read_history_file(path: Path) -> History:
    data = json.loads(path.read_text())
    return History(
        procedure=path.parent.relative_to(HISTORIES_DIR).as_posix(),
        branch=path.stem,
        events=tuple(_parse_event(event) for event in data["facts"]),
        expected=tuple(data["expected"]),
    )


def _parse_event(data: dict[str, Any]) -> CaseEvent:
    body = CaseFact.model_validate(data["data"])
    return CaseEvent(UUID(data["id"]), data["source"], data["version"], data["name"], body)


def progress_to_json(progress: CaseProgress) -> dict[str, Any]:
    """Convert a case's progress to the form that the history files use."""
    ended = progress.ended
    return {
        "done": [f"{c.step.code}.{c.outcome}" for c in progress.done],
        "open": [_open_step_to_json(o) for o in progress.open_steps],
        "reopened": list(progress.reopened),
        "ended": ended and {"outcome": ended.outcome, "by": str(ended.ending_event.id)},
        "custodian": progress.custodian,
        "later": sorted(str(f.id) for f in progress.late_events),
        "waiting": {str(i): [str(w) for w in waited] for i, waited in progress.missing_dependencies.items()},
    }


def _open_step_to_json(step: OpenStep) -> dict[str, Any]:
    return {"step": step.step.code, "missing": list(step.missing_parts), "since": _format_instant(step.since)}


def _format_instant(at: datetime | None) -> str | None:
    return f"{at:%Y-%m-%dT%H:%M:%SZ}" if at else None
