"""Does the work that the live subscriptions skip, and requires that it changes nothing.

It runs in every audit, because a case's next event would repair what `verify` could have found.
"""

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.snapshot import ENTITLEMENT_SNAPSHOT
from services.commission.payments.journal.entries import Entry
from services.commission.payments.journal.fold import fold_subjects
from services.commission.payments.journal.projections import STORED_ENTRIES_SQL
from services.commission.payments.journal.sources import load_sources
from services.intake.agencies.feed.checking import compare_feed_of_subjects
from shared.case.steady_payments import STEADY_EVENT_NAMES
from shared.contracts.topics import CASE_SERVICES
from shared.kernel.checks.read_models import find_differences
from shared.kernel.checks.snapshots import compare_snapshots_with_events
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projection
from shared.kernel.store.event_store import EventRow
from tests.simulation.violations import require
from tests.simulation.world import World


async def check_skipped_work(world: World) -> None:
    nodes = world.office.system.nodes
    changed = set()
    for service in CASE_SERVICES:
        stored = await nodes[service].store.read_integration_events_for_subjects(c.id for c in world.cases.values())
        rows = [row for row in stored if (service, row.id) not in world.audited_events]
        world.audited_events.update((service, row.id) for row in rows)
        changed.update(row.subject for row in rows)
        await _check_read_models(nodes[service], rows)
        await _check_reactions(nodes[service], rows)
        if service == "intake":
            await _check_feed(nodes[service], rows)
    await _check_snapshots(nodes["commission"], changed)
    alone = [first.id for first, *later in world.chains.values() if first.is_granted and not later]
    if subjects := changed.intersection(alone):
        await _check_kept_entries(nodes["commission"], list(subjects))


async def _check_read_models(node: ServiceNode, rows: list[EventRow]) -> None:
    """A read model has computed a case anew if it woke for the last relevant event."""
    rows = sorted(rows, key=lambda row: row.global_position)
    asleep = []
    subjects = set()
    for projector in node.read_model_projectors:
        newest = {row.subject: row for row in rows if projector.projection.is_relevant(row)}
        if ignored := {subject for subject, row in newest.items() if _may_skip_fold(projector.projection, row)}:
            asleep.append(projector)
            subjects |= ignored
    stale = sorted(view for view, _ in await find_differences(asleep, subjects)) if asleep else []
    require(not stale, "read-model-not-woken", f"an ignored event changes {', '.join(stale)}")


def _may_skip_fold(view: Projection, row: EventRow) -> bool:
    return not view.stream_kind and bool(
        (view.ignores and view.ignores(row)) or (view.on_steady and _may_be_steady(row))
    )


def _may_be_steady(row: EventRow) -> bool:
    return row.type in STEADY_EVENT_NAMES


async def _check_feed(node: ServiceNode, rows: list[EventRow]) -> None:
    if subjects := sorted({row.subject for row in rows if _may_be_steady(row)}):
        problems = await compare_feed_of_subjects(node.store, node.vault, subjects)
        require(not problems, "feed-not-woken", str(problems[:1]))


async def _check_snapshots(node: ServiceNode, changed: set[str]) -> None:
    """Only some states meet a pay list, so every changed benefit also goes through its schema."""
    work = await node.begin_unit_of_work()
    for stream in map(Entitlement.create_id, changed):
        if entitlement := await work.find_aggregate(Entitlement, stream):
            restored = ENTITLEMENT_SNAPSHOT.deserialize(ENTITLEMENT_SNAPSHOT.serialize(entitlement))
            require(vars(restored) == vars(entitlement), "wrong-snapshot", f"{stream} does not fit its schema")
    problems, _ = await compare_snapshots_with_events(node, "", 1000)
    require(not problems, "wrong-snapshot", str(problems[:1]))


async def _check_reactions(node: ServiceNode, rows: list[EventRow]) -> None:
    reacts_to = node.event_handler_runner.reacts_to
    ignored = (row for row in rows if row.type in node.reactions and (_may_be_steady(row) or not reacts_to(row)))
    for row in {(row.subject, node.reactions[row.type]): row for row in ignored}.values():
        work = await node.begin_unit_of_work(cause=row.id)
        await node.reactions[row.type](work, row)
        missing = ", ".join(new.type for new in work.pending_rows)
        require(not missing, "reaction-not-woken", f"{row.type} makes {node.service.name} write {missing}")


async def _check_kept_entries(node: ServiceNode, subjects: list[str]) -> None:
    folded = await fold_subjects(await load_sources(node, node.store.pool, subjects), subjects)
    stored = [Entry(*row[1:]) for row in await node.store.pool.fetch(STORED_ENTRIES_SQL, folded.subjects)]
    posted = [entry for _, entry in folded.iter_entries()]
    require(
        sorted(stored) == sorted(posted), "journal-kept-entry", f"a full replay differs in {set(stored) ^ set(posted)}"
    )
