"""Grant contracts."""

from services.commission.contract import api, domain, handlers
from services.commission.contract.publish import contract_event_to_integration_events
from shared.web.area import Area

AREA = Area(
    routers=(api.router, handlers.router),
    event_classes=(domain.EVENT_CLASSES_BY_STORED_NAME,),
    publishers={domain.GrantContract: contract_event_to_integration_events},
)
