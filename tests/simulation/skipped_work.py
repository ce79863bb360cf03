"""Does the work that the live subscriptions skip, and requires that it changes nothing.

It runs in every audit, because a case's next event would repair what `verify` could have found.
"""

from services.commission.payments.journal.entries import Entry
from services.commission.payments.journal.fold import fold_subjects
from services.commission.payments.journal.projections import STORED_ENTRIES_SQL
from services.commission.payments.journal.sources import load_sources
from shared.contracts.topics import CASE_SERVICES
from shared.kernel.checks.read_models import find_differences
from shared.kernel.node import ServiceNode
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
    alone = [first.id for first, *later in world.chains.values() if first.is_granted and not later]
    if subjects := changed.intersection(alone):
        await _check_kept_entries(nodes["commission"], list(subjects))


async def _check_read_models(node: ServiceNode, rows: list[EventRow]) -> None:
    """A read model has computed a case anew if it woke for the last relevant event."""
    rows = sorted(rows, key=lambda row: row.global_position)
    asleep = []
    subjects = set()
    for projector in (one for one in node.read_model_projectors if one.projection.ignores):
        newest = {row.subject: row for row in rows if projector.projection.is_relevant(row)}
        if ignored := {subject for subject, row in newest.items() if projector.projection.ignores(row)}:
            asleep.append(projector)
            subjects |= ignored
    stale = sorted(view for view, _ in await find_differences(asleep, subjects)) if asleep else []
    require(not stale, "read-model-not-woken", f"an ignored event changes {', '.join(stale)}")


async def _check_reactions(node: ServiceNode, rows: list[EventRow]) -> None:
    ignored = (row for row in rows if row.type in node.reactions and not node.event_handler_runner.reacts_to(row))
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
