"""Hearings, complaints, revocations, demands and the cases that follow a cancelled refusal."""

from services.intake.cases.application import own_cases_api, received_complaints
from services.intake.disputes.complaint import api as complaint_api
from services.intake.disputes.complaint import documents as complaint_documents
from services.intake.disputes.complaint import domain as complaint_domain
from services.intake.disputes.complaint import handlers as complaint_handlers
from services.intake.disputes.complaint.publish import complaint_event_to_integration_events
from services.intake.disputes.demand import api as demand_api
from services.intake.disputes.demand import handlers as demand_handlers
from services.intake.disputes.demand.documents import find_demand_by_code
from services.intake.disputes.hearing import handlers as hearing_handlers
from services.intake.disputes.revocation import api as revocation_api
from services.intake.disputes.revocation import documents as revocation_documents
from services.intake.disputes.revocation import handlers as revocation_handlers
from services.intake.disputes.revocation.announcement import find_announcement_by_code
from services.intake.disputes.successor import handlers as successor_handlers
from shared.case.disputes.revocation import GRANT_ANNOUNCEMENT_KIND, REVOCATION_DOCUMENT_KIND
from shared.case.money.demands import DEMAND_DOCUMENT_KIND
from shared.web.area import Area

AREA = Area(
    routers=(
        hearing_handlers.router,
        complaint_api.router,
        own_cases_api.router,
        complaint_handlers.router,
        successor_handlers.router,
        revocation_handlers.router,
        revocation_api.router,
        demand_handlers.router,
        demand_api.router,
    ),
    event_classes=(complaint_domain.EVENT_CLASSES_BY_STORED_NAME, received_complaints.EVENT_CLASSES_BY_STORED_NAME),
    publishers={complaint_domain.Complaint: complaint_event_to_integration_events},
    document_finders={
        **complaint_documents.VERIFIABLE_DOCUMENT_LOADERS,
        DEMAND_DOCUMENT_KIND: find_demand_by_code,
        GRANT_ANNOUNCEMENT_KIND: find_announcement_by_code,
        REVOCATION_DOCUMENT_KIND: revocation_documents.find_revocation_by_code,
    },
)
