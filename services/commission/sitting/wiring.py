"""Sittings, their competitions and their protocols."""

from services.commission.sitting import api, convening, handlers, merits_api
from services.commission.sitting.competition import api as competition_api
from services.commission.sitting.competition import exclusion
from services.commission.sitting.competition import handlers as competition_handlers
from services.commission.sitting.hearings import api as hearings_api
from services.commission.sitting.hearings import handlers as hearings_handlers
from services.commission.sitting.model import domain as model_domain
from services.commission.sitting.projections import SITTINGS_PROJECTION
from services.commission.sitting.protocol import api as protocol_api
from services.commission.sitting.protocol import corrections, own_part_api
from services.commission.sitting.protocol import handlers as protocol_handlers
from services.commission.sitting.publish import sitting_event_to_integration_events
from services.commission.sitting.results_table import api as results_table_api
from services.commission.sitting.results_table import handlers as results_table_handlers
from shared.web.area import Area

AREA = Area(
    routers=(
        convening.router,
        handlers.router,
        api.router,
        competition_api.router,
        competition_handlers.router,
        exclusion.router,
        merits_api.router,
        hearings_api.router,
        hearings_handlers.router,
        protocol_api.router,
        corrections.router,
        protocol_handlers.router,
        own_part_api.router,
        results_table_api.router,
        results_table_handlers.router,
    ),
    event_classes=(model_domain.EVENT_CLASSES_BY_STORED_NAME,),
    publishers={model_domain.Sitting: sitting_event_to_integration_events},
    projections=(SITTINGS_PROJECTION,),
)
