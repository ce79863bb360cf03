"""Applications, from a draft or the counter to the end of the check."""

from services.intake.cases.application import api as application_api
from services.intake.cases.application import (
    correction_requests,
    documents_api,
    later_documents,
    package,
    queries_api,
    registering,
    representatives,
)
from services.intake.cases.application import domain as application_domain
from services.intake.cases.application import handlers as application_handlers
from services.intake.cases.application.publish import application_event_to_integration_events
from services.intake.cases.conversation import api as conversation_api
from services.intake.cases.conversation import domain as conversation_domain
from services.intake.cases.conversation import handlers as conversation_handlers
from services.intake.cases.conversation.publish import conversation_event_to_integration_events
from services.intake.cases.draft import api as draft_api
from services.intake.cases.draft import available_commands_api as draft_available_commands_api
from services.intake.cases.draft import handlers as draft_handlers
from services.intake.cases.incomplete import api as incomplete_api
from services.intake.cases.incomplete import domain as incomplete_domain
from services.intake.cases.incomplete import handlers as incomplete_handlers
from services.intake.cases.mistake import annulment, removal
from services.intake.cases.obligation import api as obligation_api
from services.intake.cases.obligation import handlers as obligation_handlers
from services.intake.cases.recipient_list import api as recipient_list_api
from services.intake.cases.recipient_list import domain as recipient_list_domain
from services.intake.cases.recipient_list import handlers as recipient_list_handlers
from services.intake.cases.recipient_list.publish import recipient_event_to_integration_events
from services.intake.cases.takeover import api as takeover_api
from services.intake.cases.takeover import domain as takeover_domain
from services.intake.cases.takeover import handlers as takeover_handlers
from services.intake.cases.takeover import reversals as takeover_reversals
from services.intake.cases.takeover.projections import HOUSEHOLDS_PROJECTION
from services.intake.cases.takeover.publish import publish_import, publish_spending
from services.intake.cases.takeover.table import api as takeover_table_api
from shared.web.area import Area

AREA = Area(
    routers=(
        obligation_api.router,
        obligation_handlers.router,
        registering.router,
        application_handlers.router,
        application_api.router,
        application_api.uploads_router,
        correction_requests.router,
        documents_api.router,
        documents_api.verification_router,
        later_documents.router,
        queries_api.router,
        representatives.router,
        conversation_api.router,
        conversation_handlers.router,
        draft_api.router,
        draft_available_commands_api.router,
        draft_handlers.router,
        incomplete_api.router,
        incomplete_handlers.router,
        annulment.router,
        removal.router,
        recipient_list_api.router,
        recipient_list_handlers.router,
        takeover_api.router,
        takeover_handlers.router,
        takeover_reversals.router,
        takeover_table_api.router,
    ),
    event_classes=(
        application_domain.EVENT_CLASSES_BY_STORED_NAME,
        package.EVENT_CLASSES_BY_STORED_NAME,
        conversation_domain.EVENT_CLASSES_BY_STORED_NAME,
        incomplete_domain.EVENT_CLASSES_BY_STORED_NAME,
        recipient_list_domain.EVENT_CLASSES_BY_STORED_NAME,
        takeover_domain.EVENT_CLASSES_BY_STORED_NAME,
    ),
    publishers={
        application_domain.Application: application_event_to_integration_events,
        conversation_domain.Conversation: conversation_event_to_integration_events,
        recipient_list_domain.BenefitRecipientList: recipient_event_to_integration_events,
        recipient_list_domain.RecipientListBatch: recipient_event_to_integration_events,
        takeover_domain.Import: publish_import,
        takeover_domain.Spending: publish_spending,
    },
    projections=(HOUSEHOLDS_PROJECTION,),
    document_finders=documents_api.VERIFIABLE_DOCUMENT_LOADERS | incomplete_api.VERIFIABLE_DOCUMENT_LOADERS,
)
