"""Reference amounts that the operator enters for a legal act, such as the yearly monthly calculation index (MCI).

They are stored apart from the editions of the regulation, so they also apply to cases that are already running.
"""

from collections.abc import Iterable
from datetime import date

from shared.contracts.commission import ApplicationDecided
from shared.contracts.intake import FigureSet
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.figures import OperatorEnteredReferenceAmounts, ReferenceAmount


def build_subject_id_for_reference_amounts(act: str) -> str:
    return f"figures:{act}"


async def load_entered_reference_amounts(work: UnitOfWork, act: str) -> OperatorEnteredReferenceAmounts:
    """Return the reference amounts (such as the monthly calculation index) that the operator entered for a legal act.

    They are keyed by code, then by the date from which each value applies.
    """
    return collect_reference_amounts(await work.load_events(build_subject_id_for_reference_amounts(act)))


def collect_reference_amounts(rows: Iterable[EventRow]) -> OperatorEnteredReferenceAmounts:
    """Return the reference amounts (such as the monthly calculation index) recorded in a legal act's `FigureSet` events.

    A later entry replaces an earlier one.
    """
    figures: dict[str, dict[date, ReferenceAmount]] = {}
    for row in sorted(rows, key=lambda row: row.version):
        entry = FigureSet.model_validate_json(row.data)
        figures.setdefault(entry.figure, {})[entry.since] = ReferenceAmount.model_validate(entry, from_attributes=True)
    return figures


def collect_reference_amounts_known_at_vote(
    rows: Iterable[EventRow], case_rows: Iterable[EventRow]
) -> OperatorEnteredReferenceAmounts:
    """Return the amounts that had been entered when the case's last vote was recorded, which its members saw."""
    recorded_at = max(row.at for row in case_rows if row.type == ApplicationDecided.name())
    return collect_reference_amounts(row for row in rows if row.at <= recorded_at)
