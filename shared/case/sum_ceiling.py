"""Converts a procedure's ceiling on the requested sum (`asks`) to tenge, and refuses a sum above it."""

from datetime import datetime
from decimal import Decimal

from shared.case.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.refusal import Refused


class SumAboveCeiling(Refused):
    """The sum is more than the procedure lets anybody request. `most` is in tenge."""

    status = 422
    param_names = ("most",)


async def load_max_requestable_sum(work: UnitOfWork, edition: RegulationEdition, at: datetime) -> Decimal | None:
    """Return the procedure's ceiling in tenge at this time, or None if it has none. Raises ReferenceAmountNotSet."""
    if (asks := edition.procedure.asks) is None:
        return None
    entered = await load_entered_reference_amounts(work, edition.act.code) if asks.mci else None
    return asks.to_tenge(edition.provider_calendar.to_local_date(at), entered)


async def require_sum_within_ceiling(
    work: UnitOfWork, edition: RegulationEdition, at: datetime, amount: Decimal, field: str
) -> None:
    """Raise SumAboveCeiling for the request's `field` if the amount is above the ceiling. Raises ReferenceAmountNotSet."""
    asks, most = edition.procedure.asks, await load_max_requestable_sum(work, edition, at)
    if asks and most is not None and amount > most:
        raise SumAboveCeiling(most=f"{most:.2f}", paragraph=asks.paragraph).attach_to_field(field)
