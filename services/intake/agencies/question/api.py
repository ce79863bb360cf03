"""Routes to read and answer the questions that an executor has put to other agencies."""

from functools import partial
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.agencies.agency.access import CurrentAgency, require_agency_permission
from services.intake.agencies.question import commands, handlers
from services.intake.agencies.question.schemas import CaseQuestionsResponse
from services.intake.cases.application.answers import build_fee_response, describe_questions_asked_of_agencies
from services.intake.cases.application.queries_api import CallerAllowedToReadCases, load_case_with_access_check
from shared.documents.issuing import DocumentIssuer
from shared.eds.command_signer import CommandSignatureRecorder
from shared.identity.agencies import AGENCIES_API_PREFIX, AgencyRight
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import EventActor
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.documents import issues_specimens
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["questions"])
answers_router = APIRouter(prefix=AGENCIES_API_PREFIX, tags=["questions"])


@router.get(
    "/{application}/questions",
    summary="List the questions to other agencies, with their answers",
    dependencies=[Depends(ReadYourWrites())],
)
async def list_case_questions(
    request: Request, application: UUID, caller: CallerAllowedToReadCases, language: RequestLanguage
) -> CaseQuestionsResponse:
    case = await load_case_with_access_check(request, application, caller)
    return CaseQuestionsResponse(
        items=describe_questions_asked_of_agencies(case, language), fee=build_fee_response(case)
    )


@answers_router.post(
    "/cases/{application}/questions/{asked}/answer",
    summary="Answer a question",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def answer_question(
    request: Request, application: UUID, asked: UUID, agency: CurrentAgency, command: commands.AnswerQuestion
) -> CommandAcceptedResponse:
    """Record an agency's answer to a question. The `answer` field of the event `question.asked` gives this route's path.

    Repeating the same answer changes nothing, so the request needs no idempotency key.
    """
    require_agency_permission(agency, AgencyRight.ANSWERS)
    issuer = DocumentIssuer(
        CommandSignatureRecorder(request.app.state.notary, request.app.state.secret), issues_specimens(request)
    )
    handler = partial(
        handlers.answer_question, agency=agency, application=application, asked=asked, command=command, issuer=issuer
    )
    result = await get_service_node(request).execute_command(handler, EventActor(agency.account, Role.AGENCY))
    return CommandAcceptedResponse(id=result.result, after=result.token)
