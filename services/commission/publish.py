"""Routes each domain event to the publisher of its aggregate. Changes to a body's membership are not published."""

from collections.abc import Iterable
from typing import Any

from services.commission.contract.domain import Contract
from services.commission.contract.publish import publish as of_contract
from services.commission.determination.domain import Determination
from services.commission.determination.publish import publish as of_determination
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.publish import publish as of_entitlement
from services.commission.people.domain import GrantedPart, ListPayment
from services.commission.people.publish import publish as of_people
from services.commission.result.domain import Result
from services.commission.result.publish import publish as of_result
from services.commission.sitting.domain import Sitting
from services.commission.sitting.publish import publish as of_sitting
from shared.contracts.common import PublicFact
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def publish(event: DomainEvent, aggregate: Any, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    """Return the integration events for a domain event that is being saved.

    The cases concerned must already be loaded.
    """
    match aggregate:
        case Sitting():
            return of_sitting(event, aggregate, work)
        case Determination():
            return of_determination(event, aggregate, work)
        case Entitlement():
            return of_entitlement(event, aggregate, work)
        case GrantedPart() | ListPayment():
            return of_people(event, aggregate, work)
        case Contract():
            return of_contract(event, aggregate, work)
        case Result():
            return of_result(event, aggregate, work)
        case _:
            return ()
