"""Bounds the memory of work on many cases, such as a pay list: they are loaded, decided and released a few at a time."""

from collections.abc import AsyncIterator, Iterator, Sequence

from shared.kernel.commands.unit_of_work import UnitOfWork

MAX_CASES_IN_MEMORY = 25
"""How many cases a unit of work or a subscription's batch works on at once. Their chains come on top."""


def split_into_chunks[ItemT](items: Sequence[ItemT]) -> Iterator[Sequence[ItemT]]:
    return (items[start : start + MAX_CASES_IN_MEMORY] for start in range(0, len(items), MAX_CASES_IN_MEMORY))


async def iter_releasing_chunks[ItemT](work: UnitOfWork, items: Sequence[ItemT]) -> AsyncIterator[Sequence[ItemT]]:
    """Yield the items in chunks, and after each release the cases and aggregates that were loaded for it.

    The work remains one commit with all its version checks. Keep only ids and values beyond a chunk. A later load
    returns a new object, which includes the queued events.
    """
    work.is_bulk, work.item_count = True, max(work.item_count, len(items))
    for chunk in split_into_chunks(items):
        kept = work.list_loaded_names()
        yield chunk
        await work.release_loaded(work.list_loaded_names() - kept)
