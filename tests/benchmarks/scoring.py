"""Benchmark: count the sheet of a million organisations from the read model, compared with one SQL aggregate."""

import gc
import json
import time
from collections.abc import Awaitable, Iterator, Mapping
from ctypes import CDLL
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from uuid import UUID, uuid4

import asyncpg

from services.scoring.evaluation.counting import (
    SheetWithOrganisationCounts,
    compute_sheet_from_read_model,
    open_read_snapshot,
)
from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.figures import ComputedEvaluationScores
from services.scoring.evaluation.handlers import MAX_ORGANISATIONS_PER_SIGNED_ROW
from services.scoring.organisation.projections import (
    ORGANISATIONS_PROJECTION,
    hash_all_reported_data,
    hash_organisation,
    require_read_model_up_to_date,
)
from services.scoring.organisation.standings import encode_criterion_results
from services.scoring.sheet.compute import assess_organisations
from services.scoring.sheet.edition import ScoringRulesEdition, find_scoring_rules_for_period
from services.scoring.sheet.facts import StateBodyReportedData
from shared.kernel.store.event_store import EventStore
from tests.benchmarks.framework import Goal, Metric, Report, RoundRunner, RunOptions, run_alternating_rounds
from tests.benchmarks.postgres import create_empty_store, server
from tests.scoring.builders import PERIOD
from tests.scoring.reference.random_bodies import generate_bodies

PART = "state-enterprises"
SEED = 47
RANDOM_BODY_COUNT = 12_000
INSERT_BATCH_SIZE = 50_000
SHEET_METRIC = "the sheet, random facts"
FIGURES_METRIC = "the text to be signed"
RARE_FAILURE_METRIC = "the sheet, one in 10,000 organisations decides a row"
ALL_DISTINCT_METRIC = "the sheet, all organisations differ"
PEAK_MEMORY_PREFIX = "extra peak memory: "
CLEAR_REFS_FILE = Path("/proc/self/clear_refs")
PROCESS_STATUS_FILE = Path("/proc/self/status")
BASELINE_GROUP_SQL = (
    "select count(*), sum(n) from (select standings, count(*) as n from views.organisations"
    " where evaluation = $1 and left_out is null group by standings) g"
)
BASELINE_HASH_SQL = (
    "select sha256(convert_to(string_agg(digest, '' order by bin), 'UTF8')) from views.organisations"
    " where evaluation = $1 and left_out is null"
)
SEED_ORGANISATIONS_SQL = """insert into
views.organisations(subject, evaluation, bin, name, region, version, facts, digest, standings)
  select 'organisation:' || $1::uuid || ':' || lpad(g::text, 12, '0'), $1, lpad(g::text, 12, '0'), 'Ұйым ' || g, 'KZ-10', 2, 12,
    encode(sha256(convert_to(s.digest || g, 'UTF8')), 'hex'), s.standings
  from generate_series($2::int, $3::int) g
    join unnest($4::text[], $5::text[]) with ordinality s(standings, digest, n) on s.n = 1 + g % cardinality($4::text[])"""
SEED_EVENTS_SQL = """insert into events(id, stream, version, type, data, meta, at)
  select gen_random_uuid(), 'organisation:' || $1::uuid || ':' || lpad(g::text, 12, '0'), v, 'organisation.enrolled', '{}', '{}',
    now() from generate_series($2::int, $3::int) g, generate_series(1, 2) v"""


def generate_random_standings(edition: ScoringRulesEdition) -> Iterator[tuple[str, str]]:
    """Yield (standings, digest of facts) for random organisations that have no missing facts."""
    for part, body in generate_bodies(SEED, RANDOM_BODY_COUNT):
        facts = StateBodyReportedData.model_validate_json(json.dumps(body))
        result = assess_organisations(edition, PART, facts) if part == PART else {}
        for organisation in facts.organisations:
            verdicts = [row[organisation.bin] for row in result.values() if organisation.bin in row]
            if verdicts and not any(verdict.lacks for verdict in verdicts):
                yield encode_criterion_results(verdicts), hash_organisation(organisation)


async def seed_organisations(store: EventStore, evaluation: UUID, wanted: int, samples: list[tuple[str, str]]) -> None:
    """Insert `wanted` read model records, and empty events with the streams and versions that they are checked
    against.
    """
    standings, digests = [w[0] for w in samples], [w[1] for w in samples]
    connection = await asyncpg.connect(store.dsn, user="postgres", command_timeout=1800)
    try:
        for first in range(1, wanted + 1, INSERT_BATCH_SIZE):
            span = first, min(first + INSERT_BATCH_SIZE - 1, wanted)
            await connection.execute(SEED_ORGANISATIONS_SQL, evaluation, *span, standings, digests)
            await connection.execute(SEED_EVENTS_SQL, evaluation, *span)
        await connection.execute("set transaction_timeout = 0")
        await connection.execute("vacuum analyze")
        await connection.execute("checkpoint")
    finally:
        await connection.close()


def make_round_runners(
    store: EventStore, edition: ScoringRulesEdition, bodies: Mapping[str, tuple[Evaluation, int]]
) -> tuple[RoundRunner, RoundRunner]:
    main_evaluation, wanted = bodies[SHEET_METRIC]

    async def run_baseline() -> dict[str, float]:
        grouped = {
            name: await time_awaitable(store.pool.fetch(BASELINE_GROUP_SQL, e.evaluation))
            for name, (e, _) in bodies.items()
        }
        hashed = await time_awaitable(store.pool.fetch(BASELINE_HASH_SQL, main_evaluation.evaluation))
        rates = {name: count / grouped[name] for name, (_, count) in bodies.items()}
        return {**rates, FIGURES_METRIC: wanted / (grouped[SHEET_METRIC] + hashed)}

    async def run_product() -> dict[str, float]:
        rates: dict[str, float] = {}
        for name, (evaluation, count) in bodies.items():
            before = reset_peak_memory()
            rates[name] = count / await time_awaitable(count_live_sheet(store, edition, evaluation))
            rates[PEAK_MEMORY_PREFIX + name] = read_memory_megabytes("VmHWM") - before
        before = reset_peak_memory()
        rates[FIGURES_METRIC] = wanted / await time_awaitable(compute_signed_figures(store, edition, main_evaluation))
        return {**rates, PEAK_MEMORY_PREFIX + FIGURES_METRIC: read_memory_megabytes("VmHWM") - before}

    return run_baseline, run_product


async def count_live_sheet(
    store: EventStore, edition: ScoringRulesEdition, evaluation: Evaluation
) -> SheetWithOrganisationCounts:
    """Count the sheet as a read request does."""
    async with open_read_snapshot(store.pool) as connection:
        return await compute_sheet_from_read_model(connection, edition, evaluation)


async def compute_signed_figures(
    store: EventStore, edition: ScoringRulesEdition, evaluation: Evaluation
) -> ComputedEvaluationScores:
    """Compute the figures as the computation command does."""
    async with open_read_snapshot(store.pool) as connection:
        await require_read_model_up_to_date(connection, evaluation.evaluation)
        result = await compute_sheet_from_read_model(connection, edition, evaluation, MAX_ORGANISATIONS_PER_SIGNED_ROW)
        return result.to_signable_scores(await hash_all_reported_data(connection, evaluation.evaluation))


async def time_awaitable(work: Awaitable[object]) -> float:
    started_at = time.perf_counter()
    await work
    return time.perf_counter() - started_at


def reset_peak_memory() -> float:
    """Release unused memory, reset the peak counter, and return the current resident megabytes."""
    gc.collect()
    CDLL(None).malloc_trim(0)
    CLEAR_REFS_FILE.write_text("5")
    return read_memory_megabytes("VmRSS")


def read_memory_megabytes(field_name: str) -> float:
    """Return one memory figure of this process: VmRSS (current) or VmHWM (peak since the last reset)."""
    line = next(line for line in PROCESS_STATUS_FILE.read_text().splitlines() if line.startswith(f"{field_name}:"))
    return int(line.split()[1]) / 1024


def make_rare_failure_standings() -> list[tuple[str, str]]:
    """Return standings in which one organisation in 10,000 fails every row."""
    passing = "+" + "+." + "+.." * 10
    return [*[(passing, "0" * 64)] * 9_999, ("-" + "+." + "-.." * 10, "0" * 64)]


def make_distinct_standings(count: int) -> list[tuple[str, str]]:
    """Return random standings, so that hardly any two organisations are alike."""
    rng = Random(SEED)

    def make_standings() -> str:
        return "".join(rng.choice("+-o") + ("." if row else rng.choice("+-o")) + rng.choice("a.") for row in range(11))

    return [(make_standings(), "0" * 64) for _ in range(count)]


async def measure(scale: RunOptions) -> Report:
    wanted, fewer, edition = (
        scale.pick_int(1_000_000, 20_000),
        scale.pick_int(200_000, 20_000),
        find_scoring_rules_for_period(PERIOD),
    )
    samples = list(generate_random_standings(edition))
    datasets = {
        SHEET_METRIC: (wanted, samples),
        RARE_FAILURE_METRIC: (fewer, make_rare_failure_standings()),
        ALL_DISTINCT_METRIC: (fewer, make_distinct_standings(fewer)),
    }
    lines = [
        Metric(name, "organisations/s", Goal(0.1, 0.5) if name == SHEET_METRIC else Goal())
        for name in (*datasets, FIGURES_METRIC)
    ]
    lines += [Metric(PEAK_MEMORY_PREFIX + name, "MB") for name in (*datasets, FIGURES_METRIC)]
    with server() as postgres:
        store = await create_empty_store(postgres, "scoring")
        await store.pool.execute(
            ORGANISATIONS_PROJECTION.table_ddl.format(table="views.organisations", name="organisations")
        )
        bodies = {name: (make_evaluation(edition), count) for name, (count, _) in datasets.items()}
        for name, (evaluation, count) in bodies.items():
            await seed_organisations(store, evaluation.evaluation, count, datasets[name][1])
            assert (await count_live_sheet(store, edition, evaluation)).organisations == count
        await run_alternating_rounds(scale.rounds, lines, *make_round_runners(store, edition, bodies))
        await store.close()
    return Report(
        f"The evaluation sheet of {wanted:,} organisations",
        f"`{BASELINE_GROUP_SQL}`. For the text to be signed, also `{BASELINE_HASH_SQL}`.",
        "Scoring builds the sheet from the read model, with reasons in three languages and the first hundred "
        "organisations that decided each row. For the text to be signed, it lists the first thousand, checks that "
        "the read model is up to date, and calculates one digest of all facts.",
        lines,
        [
            f"Random facts gave {len({standings for standings, _ in samples}):,} different combinations of verdicts in the "
            f"{len(edition.get_scored_rows(PART))} rows of {PART}. The two extreme cases use state bodies with {fewer:,} "
            "organisations.",
        ],
    )


def make_evaluation(edition: ScoringRulesEdition) -> Evaluation:
    kind = edition.get_sheet_part(PART).kind
    return Evaluation(uuid4(), uuid4(), "", PERIOD, PART, kind, edition.digest, datetime.now(UTC))
