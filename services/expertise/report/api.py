"""HTTP routes with which officials file and correct reports on an application."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter

from services.expertise.access import API_PREFIX
from services.expertise.report import corrections, handlers, inquiry_letters
from services.expertise.report.commands import (
    ComputeHouseholdIncome,
    CorrectHouseholdIncome,
    CorrectOfficialReport,
    RecordDocumentsForwarded,
    RecordMissingDocumentInquiry,
    SubmitOfficialReport,
    WriteInquiryLetter,
)
from shared.identity.roles import OFFICIAL_ROLES
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_for_roles

router = APIRouter(prefix=API_PREFIX + "/applications/{application}", tags=["reports"])


@router.post("/reports", name="file", status_code=201, summary="File a report with findings")
async def file_report(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: SubmitOfficialReport,
) -> CommandAcceptedResponse:
    return await by.execute(handlers.file_report, application, command, by.document_issuer)


@router.post("/passed-papers", name="pass_on", status_code=201, summary="Pass the documents on to the next office")
async def forward_documents(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: RecordDocumentsForwarded,
) -> CommandAcceptedResponse:
    return await by.execute(handlers.forward_documents, application, command)


@router.post(
    "/inquiries", name="inquire", status_code=201, summary="Record whether a missing document was requested elsewhere"
)
async def record_missing_document_request(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: RecordMissingDocumentInquiry,
) -> CommandAcceptedResponse:
    return await by.execute(handlers.record_missing_document_request, application, command)


@router.post("/inquiries/letters", status_code=201, summary="Write a letter that asks another body for information")
async def write_inquiry_letter(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: WriteInquiryLetter,
) -> CommandAcceptedResponse:
    """The case's first letter also completes the inquiry step. The response's `id` numbers the case's letters from 1."""
    return await by.execute(inquiry_letters.write_inquiry_letter, application, command, by.document_issuer)


@router.post("/income", name="compute_income", status_code=201, summary="Calculate the household's income per head")
async def compute_household_income(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: ComputeHouseholdIncome,
) -> CommandAcceptedResponse:
    return await by.execute(handlers.compute_income, application, command, by.document_issuer)


@router.post("/reports/corrections", status_code=201, summary="Correct a report, until the application is decided")
async def correct_report(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: CorrectOfficialReport,
) -> CommandAcceptedResponse:
    return await by.execute(corrections.correct_report, application, command, by.document_issuer)


@router.post(
    "/income/corrections",
    name="correct_income",
    status_code=201,
    summary="Recalculate the income, until the application is decided",
)
async def correct_household_income(
    application: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)],
    command: CorrectHouseholdIncome,
) -> CommandAcceptedResponse:
    return await by.execute(corrections.correct_income, application, command, by.document_issuer)
