"""An official's decision and the documents of its result."""

from services.commission.decisions.determination import api as determination_api
from services.commission.decisions.determination import domain as determination_domain
from services.commission.decisions.determination import explanation_api, hearing, referral
from services.commission.decisions.determination.publish import decision_event_to_integration_events
from services.commission.decisions.recalculation import api as recalculation_api
from services.commission.decisions.recalculation import handlers as recalculation_handlers
from services.commission.decisions.reduction import handlers as reduction_handlers
from services.commission.decisions.result import api as result_api
from services.commission.decisions.result import domain as result_domain
from services.commission.decisions.result import handlers as result_handlers
from services.commission.decisions.result.publish import result_event_to_integration_events
from services.commission.decisions.review import api as review_api
from services.commission.decisions.review import domain as review_domain
from services.commission.decisions.review import handlers as review_handlers
from shared.web.area import Area

AREA = Area(
    routers=(
        determination_api.router,
        explanation_api.router,
        hearing.router,
        referral.router,
        recalculation_handlers.router,
        recalculation_api.router,
        review_api.router,
        review_handlers.router,
        reduction_handlers.router,
        result_api.router,
        result_handlers.router,
    ),
    event_classes=(
        determination_domain.EVENT_CLASSES_BY_STORED_NAME,
        result_domain.EVENT_CLASSES_BY_STORED_NAME,
        review_domain.EVENT_CLASSES_BY_STORED_NAME,
    ),
    publishers={
        determination_domain.OfficialDecision: decision_event_to_integration_events,
        result_domain.ResultDocuments: result_event_to_integration_events,
    },
)
