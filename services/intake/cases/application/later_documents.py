"""Command handlers for documents that a procedure requires after registration, such as a fee receipt or a
certificate.
"""

from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.commands import RecordMissedDocumentDeadline, SubmitRequestedDocuments
from services.intake.cases.application.correction_requests import validate_submitted_documents
from services.intake.cases.application.domain import Application
from services.intake.cases.application.handlers import (
    authorize_applicant_request,
    authorize_official,
    load_current_case,
    save_application,
)
from services.intake.cases.application.refusals import ApplicantDeadlineNotYetPassed
from shared.case.deadlines.total_deadline import BRING_DOCUMENTS_STEP_KIND
from shared.case.delivery.guard import require_time_from_delivery_over
from shared.case.delivery.requests import find_request_for_documents
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/brought-documents",
    "Submit documents that a later step of the procedure requires",
    roles=[Role.APPLICANT, Role.CHANCELLERY],
    name="bring",
)
async def submit_documents(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: SubmitRequestedDocuments
) -> str:
    """Accept the documents that the current step requires from the applicant, online or at the counter.

    Raise NoSuchStep, StepAlreadyCompleted, StepNotOpenYet, or a refusal about the documents.
    """
    case = await load_current_case(work, acting, application_id)
    _, at = authorize_applicant_request(work, acting.caller, case, command.at)
    step = case.get_current_step(BRING_DOCUMENTS_STEP_KIND)
    case.require_open_step(step.code, None, at, work.now)
    filed = await validate_submitted_documents(work, case, step.documents, command.documents)
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.record_follow_up_documents(step.code, filed, at)
    return save_application(work, application)


@router.command(
    "/{application}/missed-documents",
    "Record that the applicant missed the deadline for documents",
    roles=OFFICIAL_ROLES,
    name="record_missed",
)
async def record_documents_not_submitted(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, _: RecordMissedDocumentDeadline
) -> str:
    """Record that the applicant did not submit the required documents in time. An official of the service provider does
    this.

    Raise ApplicantDeadlineNotYetPassed if the deadline has not passed.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    role = build_event_actor(caller, *OFFICIAL_ROLES, provider=case.registered.provider).role
    step = case.get_current_step(BRING_DOCUMENTS_STEP_KIND)
    deadline = case.calculate_deadline(case.require_open_step(step.code, None, work.now, work.now))
    require_time_from_delivery_over(find_request_for_documents(case), work.now)
    if deadline and work.now <= deadline.at:
        raise ApplicantDeadlineNotYetPassed(until=case.format_local_time(deadline.at))
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    await authorize_official(work, caller, case, role, work.now)
    application.record_follow_up_documents(step.code, (), work.now)
    return save_application(work, application)
