"""Command handlers for correcting documents: an official requests corrections, and the applicant submits them online or
at the counter.
"""

from collections.abc import Collection
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import submission
from services.intake.cases.application.commands import (
    RequestDocumentCorrections,
    SubmitCorrectedDocuments,
    SubmittedDocumentInput,
)
from services.intake.cases.application.domain import Application
from services.intake.cases.application.handlers import (
    authorize_applicant_request,
    authorize_official,
    load_current_case,
    require_running_case,
    save_application,
)
from services.intake.cases.application.refusals import (
    CorrectionDeadlinePassed,
    CorrectionRequestLimitReached,
    NoOpenCorrectionRequest,
)
from services.intake.cases.application.registration import StoredFiledDocument
from shared.calendar.deadline import compute_applicant_deadline
from shared.case import corrections
from shared.case.case import Case
from shared.case.delivery.guard import find_end_of_time_to_reply
from shared.case.delivery.requests import find_request_for_corrections
from shared.case.refusals import OperationNotAllowedByProcedure
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.procedure.time_limit_changes import DocumentCorrectionRule
from shared.refusal import raise_combined_request_errors
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/correction-requests",
    "Request corrected documents; time limits are paused",
    roles=OFFICIAL_ROLES,
    name="ask_for_corrections",
)
async def request_document_corrections(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: RequestDocumentCorrections
) -> str:
    """Ask the applicant to correct documents.

    Raise OperationNotAllowedByProcedure if the procedure allows no corrections, or CorrectionRequestLimitReached if the
    limit of requests is reached. Raise UnknownDocuments, or a refusal if the step is not open.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    at, rules = command.at or work.now, _get_document_correction_rules_or_refuse(case)
    caller.require_service_provider_role(rules.role, provider=case.registered.provider)
    case.require_open_step(rules.during, None, at, work.now)
    if len(corrections.list_correction_requests(case)) >= rules.times:
        raise CorrectionRequestLimitReached(times=rules.times, paragraph=rules.paragraph)
    raise_combined_request_errors(submission.check_unknown_documents(command.documents, case.edition))
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    await authorize_official(work, caller, case, rules.role, at)
    until = compute_applicant_deadline(at, rules.term, case.calendar).at
    application.request_document_corrections(command.documents, command.reasons, at, until)
    return save_application(work, application)


@router.command(
    "/{application}/corrected-documents",
    "Submit the corrected documents",
    roles=[Role.APPLICANT, Role.CHANCELLERY],
    name="correct_package",
)
async def accept_corrected_documents(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: SubmitCorrectedDocuments
) -> str:
    """Accept the applicant's corrected documents.

    Raise NoOpenCorrectionRequest, CorrectionDeadlinePassed, or a refusal about the documents.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    channel, at = authorize_applicant_request(work, caller, case, command.at)
    require_running_case(case, at, work.now)
    pending, rules = (
        corrections.find_unanswered_correction_request(case),
        _get_document_correction_rules_or_refuse(case),
    )
    if pending is None:
        raise NoOpenCorrectionRequest
    request, request_event = pending
    case.require_step_time_not_too_early(request.at, at, case.get_step_action(rules.during))
    still_open = find_request_for_corrections(case)
    until = find_end_of_time_to_reply(still_open) if still_open else request_event.until
    if until and at > until:
        raise CorrectionDeadlinePassed(until=case.format_local_time(until), paragraph=rules.paragraph)
    filed = await validate_submitted_documents(work, case, request_event.documents, command.documents)
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.record_corrected_documents(request.id, filed, channel, at)
    return save_application(work, application)


async def validate_submitted_documents(
    work: UnitOfWork, case: Case, required_codes: Collection[str], submitted: Collection[SubmittedDocumentInput]
) -> tuple[StoredFiledDocument, ...]:
    """Check the submitted documents against the required codes and return them with their scans' metadata.

    Only a clerk can compare a copy with its original, so an applicant's own `compared` is ignored. Raise a refusal if a
    document is unknown, missing or not uploaded.
    """
    if work.actor and work.actor.role == Role.APPLICANT:
        submitted = [document.model_copy(update={"compared": False}) for document in submitted]
    stored_scans = await documents.find_document_metadata_by_digest(
        work.store.pool, case.person, [digest for d in submitted for digest in d.digests]
    )
    codes = [d.code for d in submitted]
    raise_combined_request_errors(
        (
            *submission.check_unknown_documents(codes, case.edition),
            *submission.check_missing_documents(required_codes, codes, case.edition),
        )
    )
    return submission.build_filed_documents(submitted, stored_scans, case.edition)


def _get_document_correction_rules_or_refuse(case: Case) -> DocumentCorrectionRule:
    if case.procedure.corrections is None:
        raise OperationNotAllowedByProcedure(what="corrections")
    return case.procedure.corrections
