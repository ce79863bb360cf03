"""Demo of the evaluation of one state body through the public API, from importing a sample spreadsheet to approving the
scores.
"""

import asyncio
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any
from uuid import uuid4
from zoneinfo import ZoneInfo

from reglament.client.client import PATIENCE, Client
from reglament.client.connection import NotServing, opened
from reglament.demo.clock_reservation import reserve_demo_clock
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from reglament.examples.loading import UnknownExampleCase
from services.scoring.sheet.edition import ScoringRulesEdition, load_installed_scoring_rules_editions
from shared.procedure.basics import RegulationModel
from shared.procedure.editions import find_all_legal_act_folders, read_legal_act_code
from shared.texts.bundled_yaml import load_bundled_yaml

SCORING_API_PATH = "/api/scoring/v1"
EXAMPLES_FOLDER = "examples"
DEMO_STATE_BODY_NAME = {
    "kk": "Облыстың денсаулық сақтау басқармасы",
    "ru": "Управление здравоохранения области",
    "en": "Health department",
}
ProgressCallback = Callable[[str], None]


class ExpectedEvaluationRow(RegulationModel):
    outcome: str
    points: int


class ExpectedEvaluationSheet(RegulationModel):
    """The scores that a sample spreadsheet must produce on the evaluation sheet. They were calculated by hand."""

    period: int
    rows: dict[str, ExpectedEvaluationRow]
    total: int
    max: int


@dataclass(frozen=True)
class SampleEvaluation:
    """A sample spreadsheet of reported data for one part of the evaluation sheet, together with the expected scores."""

    edition: ScoringRulesEdition
    part: str
    table: Path
    expect: ExpectedEvaluationSheet

    @property
    def code(self) -> str:
        return f"{self.edition.evaluation.act.code}/{self.part}"


def load_sample_evaluations() -> dict[str, SampleEvaluation]:
    """Return all sample evaluations, keyed by code. Raises InvalidRegulation if their files are invalid."""
    editions_by_act = {edition.evaluation.act.code: edition for edition in load_installed_scoring_rules_editions()}
    tables = {
        table: code
        for folder in find_all_legal_act_folders()
        if (code := read_legal_act_code(folder)) in editions_by_act
        for table in _list_sample_spreadsheets(folder)
    }
    found = [
        SampleEvaluation(editions_by_act[code], table.stem, table, _load_expected_evaluation_sheet(table))
        for table, code in tables.items()
    ]
    return {sample.code: sample for sample in found}


def _list_sample_spreadsheets(folder: Path) -> list[Path]:
    return [path for path in sorted((folder / EXAMPLES_FOLDER).glob("*")) if path.suffix in (".csv", ".xlsx")]


def _load_expected_evaluation_sheet(table: Path) -> ExpectedEvaluationSheet:
    return ExpectedEvaluationSheet.model_validate(load_bundled_yaml(table.with_suffix(".yaml")))


def compare_scores_with_expected(result: dict[str, Any], sample: SampleEvaluation) -> list[str]:
    """Return the differences between the computed evaluation sheet and the expected one, which was calculated by
    hand.
    """
    actual = {row["number"]: (row["outcome"], row["points"]) for row in result["sheet"]["rows"]}
    expected_rows = {number: (row.outcome, row.points) for number, row in sample.expect.rows.items()}
    rows = sorted(n for n in actual.keys() | expected_rows.keys() if actual.get(n) != expected_rows.get(n))
    found = [f"row {n}: {actual.get(n)}, expected {expected_rows.get(n)}" for n in rows]
    sums = [(name, result["sheet"][name], getattr(sample.expect, name)) for name in ("total", "max")]
    return found + [
        f"{name} {actual_value}, expected {expected}"
        for name, actual_value, expected in sums
        if actual_value != expected
    ]


def find_sample_evaluation(code: str) -> SampleEvaluation | None:
    """Return the sample evaluation with this code, or None if the code does not belong to a legal act on evaluating
    state bodies.

    Raises UnknownExampleCase if the act has no sample for the requested part of the evaluation sheet.
    """
    found = load_sample_evaluations()
    acts = {sample.partition("/")[0] for sample in found}
    if code in found:
        return found[code]
    if code.partition("/")[0] in acts:
        raise UnknownExampleCase(f"there is no sample evaluation {code}; available: {', '.join(sorted(found))}")
    return None


async def run_sample_evaluation(
    url: str, token: str, sample: SampleEvaluation, on_progress: ProgressCallback
) -> dict[str, Any]:
    """Run a sample evaluation at `url`, using the operator's token to create the demo data.

    Raises Answered if the API returns an error.
    """
    started_at = time.monotonic()
    async with opened(url, 120) as http, reserve_demo_clock(Client(http, token)):
        story = EvaluationScenario(Client(http, token), sample, on_progress)
        result = await story.run_evaluation()
    return {**result, "seconds": round(time.monotonic() - started_at, 2)}


@dataclass
class EvaluationScenario:
    """Demo scenario that evaluates a fictional state body, from the start of the evaluation to its approval."""

    operator: Client
    sample: SampleEvaluation
    on_progress: ProgressCallback

    async def run_evaluation(self) -> dict[str, Any]:
        zone = ZoneInfo(self.sample.edition.evaluation.act.zone)
        day = datetime(self.sample.expect.period + 1, 4, 3, 11, tzinfo=zone)
        await self.operator.put("/api/demonstration/v1/clock", {"now": day.isoformat()})
        body = await self._create_evaluated_state_body()
        authority, evaluated_body = (
            await self._create_user("evaluator"),
            await self._create_user("evaluated-body", body=body["id"]),
        )
        payload = {"body": body["id"], "period": self.sample.expect.period, "part": self.sample.part}
        path = f"{SCORING_API_PATH}/evaluations/{(await authority.command(f'{SCORING_API_PATH}/evaluations', payload))['id']}"
        await self._import_evaluation_spreadsheet(authority, path)
        for actor, step in (
            (authority, "closing"),
            (authority, "computation"),
            (authority, "sending"),
            (evaluated_body, "agreement"),
        ):
            await actor.command(f"{path}/{step}")
            self.on_progress(step)
        digest = (await authority.get(path))["to_sign"]["digest"]
        await authority.command(f"{path}/approval", {"digest": digest})
        self.on_progress("approval")
        return await self._build_evaluation_result(authority, path, body)

    async def _create_evaluated_state_body(self) -> dict[str, Any]:
        """Register a new state body to evaluate.

        Each run gets its own, so that evaluations approved in earlier runs are unaffected.
        """
        number = make_valid_iin_or_bin(f"9{int(uuid4()) % 10**10:010d}")
        payload = {"bin": number, "name": DEMO_STATE_BODY_NAME, "kind": "local-executive-body"}
        return {
            "id": (await self.operator.command(f"{SCORING_API_PATH}/bodies", payload))["id"],
            "bin": number,
            "name": DEMO_STATE_BODY_NAME,
        }

    async def _create_user(self, role: str, **scope: str) -> Client:
        number = make_valid_iin_or_bin(f"8{int(uuid4()) % 10**10:010d}")
        grants = [{"role": role, **scope}]
        account = {
            "number": number,
            "name": "Айгүл Сәрсен",
            "password": DEMO_PASSWORD,
            "language": "en",
            "grants": grants,
        }
        await self.operator.command("/api/intake/v1/accounts", account)
        return await self.operator.log_in(number, DEMO_PASSWORD)

    async def _import_evaluation_spreadsheet(self, authority: Client, path: str) -> None:
        table = await asyncio.to_thread(self.sample.table.read_bytes)
        result = await authority.command(f"{path}/imports", files={"file": (self.sample.table.name, table)})
        self.on_progress(f"import of {result['rows']} organisations, {result['facts']} facts")

    async def _build_evaluation_result(self, authority: Client, path: str, body: dict[str, Any]) -> dict[str, Any]:
        sheet = await authority.get(f"{path}/sheet")
        return {
            "procedure": self.sample.code,
            "period": self.sample.expect.period,
            "body": {"bin": body["bin"], "name": body["name"]},
            "sheet": {name: sheet[name] for name in ("rows", "total", "max")},
            "event": await self._wait_for_approval_event(path.rpartition("/")[2]),
        }

    async def _wait_for_approval_event(self, evaluation: str) -> dict[str, Any]:
        """Wait until the intake service has its copy of the approval event, and return that event."""
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while not (facts := await self._fetch_approval_events(evaluation)):
            if asyncio.get_running_loop().time() > deadline:
                raise NotServing("the approval event has not reached the intake service")
            await asyncio.sleep(0.02)
        last = facts[-1]
        return {name: last[name] for name in ("type", "id", "subject", "version", "data")}

    async def _fetch_approval_events(self, evaluation: str) -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = await self.operator.get(f"/api/intake/v1/facts/{evaluation}")
        return [fact for fact in found if fact["type"] == "EvaluationApproved"]
