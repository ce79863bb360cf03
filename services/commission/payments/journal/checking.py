"""Checks the journal for `reglament verify`, page by page. An operator reads the results, so they name no sums."""

from collections import Counter
from collections.abc import Awaitable, Callable, Collection, Iterable
from functools import partial

from services.commission.payments.journal import reconciliation
from services.commission.payments.journal.entries import Entry
from services.commission.payments.journal.fold import fold_subjects
from services.commission.payments.journal.projections import (
    DIFFERING_TOTALS_SQL,
    JOURNAL_NAME,
    JOURNAL_TABLES,
    KNOWN_SUBJECTS_SQL,
    STORED_ENTRIES_SQL,
    STORED_SUBJECTS_SQL,
)
from services.commission.payments.journal.snapshot import JournalLagsBehind, open_snapshot
from services.commission.payments.journal.sources import WHOLE_STREAM_KINDS, load_sources, resolve_subjects
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import SELECT_STREAMS_PAGE_SQL
from shared.kernel.subscriptions.held_events import describe_error
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS

StreamCheck = Callable[[ServiceNode, list[str]], Awaitable[list[ConsistencyProblem]]]


async def check_page(
    node: ServiceNode, catch_up: Callable[[], Awaitable[bool]], after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """`after` is the number of a stage and the last name that it checked. Stage 0 checks the stored subjects."""
    number, _, name = after.partition(" ")
    stage = int(number) if number.isascii() and number.isdigit() and len(number) < 3 else 0
    if stage > len(STREAM_CHECKS):
        return [], None
    try:
        if not (after or await catch_up()):
            raise JournalLagsBehind
        if not await JOURNAL_TABLES.exist(node.store):  # A new store has nothing to catch up with.
            return [], None
        problems, last = await (_check_streams(node, stage, name, limit) if stage else _check_rows(node, name, limit))
    except JournalLagsBehind:
        return [ConsistencyProblem("view", JOURNAL_NAME, "the subscription lags behind the event store")], None
    if last:
        return problems, f"{stage} {last}"
    return problems, f"{stage + 1} " if stage < len(STREAM_CHECKS) else None


async def _check_rows(node: ServiceNode, after: str, limit: int) -> tuple[list[ConsistencyProblem], str | None]:
    subjects = [row["subject"] for row in await node.store.pool.fetch(STORED_SUBJECTS_SQL, after, limit)]
    problems = await _compare_entries_with_events(node, subjects)
    for provider, year in () if after else await node.store.pool.fetch(DIFFERING_TOTALS_SQL):
        problems.append(ConsistencyProblem("journal", f"{provider}/{year}", "the totals do not match the entries"))
    return problems, subjects[-1] if len(subjects) == limit else None


async def _check_streams(
    node: ServiceNode, stage: int, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    kind, check, is_large = STREAM_CHECKS[stage - 1]
    limit = 1 if is_large else limit
    rows = await node.store.pool.fetch(SELECT_STREAMS_PAGE_SQL, max(after, f"{kind}:"), limit, f"{kind};")
    streams = [row["subject"] for row in rows]
    try:
        problems = await check(node, streams) if streams else []
    except (JournalLagsBehind, *TRANSIENT_ERRORS):
        raise
    except Exception as error:  # A damaged event must not hide the other results.
        problems = [ConsistencyProblem("journal", streams[0], f"the comparison fails: {describe_error(error)}")]
    return problems, streams[-1] if len(streams) == limit else None


async def _find_missing_entries(node: ServiceNode, streams: list[str], *, is_whole: bool) -> list[ConsistencyProblem]:
    names = streams if is_whole else [stream.partition(":")[2] for stream in streams]
    subjects = {*(await resolve_subjects(node.store.pool, names)).values()}
    checked = {row["subject"] for row in await node.store.pool.fetch(KNOWN_SUBJECTS_SQL, subjects)}
    return await _compare_entries_with_events(node, subjects - checked)


async def _compare_entries_with_events(node: ServiceNode, subjects: Collection[str]) -> list[ConsistencyProblem]:
    if not subjects:
        return []
    async with open_snapshot(node.store) as (connection, outdated):
        sources = await load_sources(node, connection, subjects)
        rows = await connection.fetch(STORED_ENTRIES_SQL, subjects)
    folded = await fold_subjects(sources, subjects)
    stored, computed = _count_entries((row[0], Entry(*row[1:])) for row in rows), _count_entries(folded.iter_entries())
    names = {subject for subject, _ in (stored - computed) + (computed - stored)}.intersection(folded.subjects)
    differing = dict.fromkeys(names - outdated, "the read model does not match its events")
    differing |= {hold.subject: f"the projection fails: {hold.error}" for hold in folded.holds if hold.error}
    return [
        *(ConsistencyProblem("view", f"{JOURNAL_NAME}/{name}", what) for name, what in sorted(differing.items())),
        *(
            ConsistencyProblem("journal", subject, reconciliation.DIFFERS_FROM_REGISTER)
            for subject in folded.subjects
            if subject not in outdated
            and reconciliation.differs_from_register(
                sources, subject, [e for s, e in stored.elements() if s == subject]
            )
        ),
    ]


def _count_entries(entries: Iterable[tuple[str, Entry]]) -> Counter[tuple[str, Entry]]:
    """Leave the typed texts out, because a business's erasure makes them unreadable before the journal hears of it."""
    return Counter((subject, entry._replace(reference=None, reason=None)) for subject, entry in entries)


STREAM_CHECKS: tuple[tuple[str, StreamCheck, bool], ...] = (
    *((kind, partial(_find_missing_entries, is_whole=True), False) for kind in ("budget", *WHOLE_STREAM_KINDS)),
    *(
        (kind, partial(_find_missing_entries, is_whole=False), False)
        for kind in ("entitlement", "contract", "payment-outcomes")
    ),
    ("budget", reconciliation.compare_with_budgets, True),
    ("granted", reconciliation.compare_lists_with_register, False),
    ("pay-list", reconciliation.compare_with_pay_lists, True),
    ("paid-list", reconciliation.compare_with_paid_lists, True),
    ("contract", reconciliation.compare_with_contracts, False),
)
"""The kind of streams that each further stage pages through, its check, and whether one stream fills a page."""
