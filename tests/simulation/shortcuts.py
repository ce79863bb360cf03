"""Counts the shortcuts that a pay run takes, so that a set of histories can show that it has tested them."""

from collections import Counter
from collections.abc import Callable, Iterable
from itertools import pairwise

from services.commission.payments.journal.steady import post_steady_payments
from services.intake.agencies.feed.fold import append_steady_payments
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.shortcut import take_shortcuts


def build_counting_replacements(counts: Counter[str]) -> dict[str, Callable]:
    """Return what to patch, by its import path."""
    adopt_events, load_snapshots = UnitOfWork.adopt_events, UnitOfWork._load_stored_snapshots

    async def count_rows(store, view, update, steady):
        taken = await take_shortcuts(store, view, update, steady)
        counts[view] += len(taken.subjects)
        return taken

    async def count_entries(*arguments):
        posted = await post_steady_payments(*arguments)
        counts["journal"] += len(posted)
        return posted

    def count_feed(steady):
        counts["feed"] += 1
        return append_steady_payments(steady)

    async def count_cases(work, rows_by_subject):
        counts[f"part of a case for {work.actor.role}"] += len(rows_by_subject)
        await adopt_events(work, rows_by_subject)

    async def count_snapshots(work, streams):
        snapshots = await load_snapshots(work, streams)
        counts.update(f"snapshot of {stream.partition(':')[0]} for {work.actor.role}" for stream in snapshots)
        return snapshots

    return {
        "shared.kernel.projections.runner.take_shortcuts": count_rows,
        "services.commission.payments.journal.subscription.post_steady_payments": count_entries,
        "services.intake.agencies.feed.building.append_steady_payments": count_feed,
        "shared.kernel.commands.unit_of_work.UnitOfWork.adopt_events": count_cases,
        "shared.kernel.commands.unit_of_work.UnitOfWork._load_stored_snapshots": count_snapshots,
    }


def list_moves_between_pay_lists(names: Iterable[str]) -> set[str]:
    moves = list(names)
    lists = [place for place, name in enumerate(moves) if name == "draw-pay-list"]
    return {name for start, end in pairwise(lists) for name in moves[start + 1 : end]}
