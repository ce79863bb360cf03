"""Budgets, granted benefits and their recipients."""

from services.commission.benefits.confirmation import domain as confirmation_domain
from services.commission.benefits.entitlement import api as entitlement_api
from services.commission.benefits.entitlement import domain as entitlement_domain
from services.commission.benefits.entitlement import event_names as entitlement_event_names
from services.commission.benefits.entitlement import indexation_queue, spending
from services.commission.benefits.entitlement.publish import entitlement_event_to_integration_events
from services.commission.benefits.grant_budget import api as grant_budget_api
from services.commission.benefits.grant_budget import call_budget
from services.commission.benefits.grant_budget import handlers as grant_budget_handlers
from services.commission.benefits.recipient_list import api as recipient_list_api
from services.commission.benefits.recipient_list import domain as recipient_list_domain
from services.commission.benefits.recipient_list import handlers as recipient_list_handlers
from services.commission.benefits.recipient_list import takers
from services.commission.benefits.recipient_list.publish import recipient_list_event_to_integration_events
from services.commission.benefits.stop import api as stop_api
from services.commission.benefits.stop import handlers as stop_handlers
from shared.web.area import Area

AREA = Area(
    routers=(
        grant_budget_api.router,
        entitlement_api.router,
        entitlement_api.entitlement_router,
        grant_budget_handlers.router,
        recipient_list_api.router,
        recipient_list_handlers.router,
        stop_api.router,
        stop_api.entitlement_router,
        stop_handlers.router,
    ),
    event_classes=(
        call_budget.EVENT_CLASSES_BY_STORED_NAME,
        entitlement_event_names.EVENT_CLASSES_BY_STORED_NAME,
        indexation_queue.EVENT_CLASSES_BY_STORED_NAME,
        spending.EVENT_CLASSES_BY_STORED_NAME,
        recipient_list_domain.EVENT_CLASSES_BY_STORED_NAME,
        takers.EVENT_CLASSES_BY_STORED_NAME,
        confirmation_domain.EVENT_CLASSES_BY_STORED_NAME,
    ),
    publishers={
        entitlement_domain.Entitlement: entitlement_event_to_integration_events,
        recipient_list_domain.GrantedRecipientBatch: recipient_list_event_to_integration_events,
        recipient_list_domain.RecipientListPayment: recipient_list_event_to_integration_events,
    },
)
