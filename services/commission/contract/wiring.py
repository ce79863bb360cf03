"""Grant contracts."""

from services.commission.contract import api, domain, handlers
from services.commission.contract.publish import contract_event_to_integration_events
from services.commission.contract.standard_terms import api as terms_api
from services.commission.contract.standard_terms import domain as terms_domain
from services.commission.contract.standard_terms import handlers as terms_handlers
from shared.web.area import Area

AREA = Area(
    routers=(api.router, handlers.router, terms_api.router, terms_handlers.router),
    event_classes=(domain.EVENT_CLASSES_BY_STORED_NAME, terms_domain.EVENT_CLASSES_BY_STORED_NAME),
    publishers={domain.GrantContract: contract_event_to_integration_events},
)
