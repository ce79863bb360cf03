"""Routes each domain event to the publisher of its aggregate.

Membership changes of a commission or council are not published. They go to the security log.
"""

from collections.abc import Iterable
from typing import Any

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.publish import entitlement_event_to_integration_events
from services.commission.benefits.recipient_list.domain import GrantedRecipientBatch, RecipientListPayment
from services.commission.benefits.recipient_list.publish import (
    recipient_list_event_to_integration_events as publish_people_event,
)
from services.commission.body.domain import DecidingBody
from services.commission.body.security_entries import record_membership_change_in_security_log
from services.commission.contract.domain import GrantContract
from services.commission.contract.publish import contract_event_to_integration_events
from services.commission.decisions.determination.domain import OfficialDecision
from services.commission.decisions.determination.publish import (
    decision_event_to_integration_events as publish_determination_event,
)
from services.commission.decisions.result.domain import ResultDocuments
from services.commission.decisions.result.publish import result_event_to_integration_events as publish_result_event
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.publish import sitting_event_to_integration_events
from shared.contracts.common import PublicFact
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def translate_to_integration_events(
    event: DomainEvent, aggregate: Any, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    """Return the integration events for a domain event that is being saved.

    The cases concerned must already be loaded.
    """
    match aggregate:
        case Sitting():
            return sitting_event_to_integration_events(event, aggregate, work)
        case OfficialDecision():
            return publish_determination_event(event, aggregate, work)
        case Entitlement():
            return entitlement_event_to_integration_events(event, aggregate, work)
        case GrantedRecipientBatch() | RecipientListPayment():
            return publish_people_event(event, aggregate, work)
        case GrantContract():
            return contract_event_to_integration_events(event, aggregate, work)
        case ResultDocuments():
            return publish_result_event(event, aggregate, work)
        case DecidingBody():
            record_membership_change_in_security_log(event, aggregate, work)
            return ()
        case _:
            return ()
