"""Converts a procedure's ceiling on the requested sum (`asks`) to tenge, and refuses a sum above it."""

from datetime import datetime
from decimal import Decimal

from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.refusal import Refused


class SumAboveCeiling(Refused):
    """The requested sum is rejected, because it exceeds the procedure's maximum. `most` is in tenge."""

    status = 422
    param_names = ("most",)


async def load_max_requestable_sum(work: UnitOfWork, edition: RegulationEdition, at: datetime) -> Decimal | None:
    """Return the most that an applicant may request at this time, in tenge, or None if the procedure sets no maximum.

    Raises ReferenceAmountNotSet.
    """
    if (asks := edition.procedure.asks) is None:
        return None
    entered = await load_entered_reference_amounts(work, edition.act.code) if asks.mci else None
    return asks.to_tenge(edition.provider_calendar.to_local_date(at), entered)


async def require_sum_within_ceiling(
    work: UnitOfWork, edition: RegulationEdition, at: datetime, amount: Decimal, field: str
) -> None:
    """Raise SumAboveCeiling for the request's `field` if the amount exceeds the most that an applicant may request.

    Raises ReferenceAmountNotSet.
    """
    asks, most = edition.procedure.asks, await load_max_requestable_sum(work, edition, at)
    if asks and most is not None and amount > most:
        raise SumAboveCeiling(most=f"{most:.2f}", paragraph=asks.paragraph).attach_to_field(field)
