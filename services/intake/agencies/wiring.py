"""Other agencies, as officials see them. The routes that agencies call belong to `create_agencies_app`."""

from services.intake.agencies.agency import api as agency_api
from services.intake.agencies.agency import domain as agency_domain
from services.intake.agencies.agency import handlers as agency_handlers
from services.intake.agencies.agency.security_entries import record_agency_security_entry
from services.intake.agencies.feed import domain as feed_domain
from services.intake.agencies.question import api as question_api
from services.intake.agencies.question import handlers as question_handlers
from shared.web.area import Area

AREA = Area(
    routers=(agency_api.router, agency_handlers.router, question_api.router, question_handlers.router),
    event_classes=(agency_domain.EVENT_CLASSES_BY_STORED_NAME, feed_domain.EVENT_CLASSES_BY_STORED_NAME),
    security_log_writers={agency_domain.Agency: record_agency_security_entry},
)
