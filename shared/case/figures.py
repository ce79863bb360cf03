"""Reference amounts that the operator enters for a legal act, such as the yearly monthly calculation index (MCI).

They are stored apart from the editions of the regulation, so they also apply to cases that are already running.
"""

from datetime import date

from shared.contracts.intake import FigureSet
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.figures import OperatorEnteredReferenceAmounts, ReferenceAmount


def make_reference_amounts_event_subject(act: str) -> str:
    return f"figures:{act}"


async def load_entered_reference_amounts(work: UnitOfWork, act: str) -> OperatorEnteredReferenceAmounts:
    """Return the reference amounts (such as the monthly calculation index) that the operator entered for a legal act.

    They are keyed by code, then by the date from which each value applies.
    """
    figures: dict[str, dict[date, ReferenceAmount]] = {}
    for row in sorted(await work.load_events(make_reference_amounts_event_subject(act)), key=lambda row: row.version):
        entry = work.parse_event(FigureSet, row)
        figures.setdefault(entry.figure, {})[entry.since] = ReferenceAmount.model_validate(entry, from_attributes=True)
    return figures
