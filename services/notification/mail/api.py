"""HTTP routes that report whether an applicant can be notified on their personal account page and by e-mail."""

from uuid import UUID

from fastapi import APIRouter, Request

from services.notification.cabinet.access import ApplicantCaller, SummaryReaderCaller
from services.notification.cabinet.api import load_case_for_official, load_own_case
from services.notification.mail.contact import load_applicant_contact
from services.notification.mail.deliver import NO_ADDRESS_FAILURE_REASON
from services.notification.mail.result_rules import get_result_mail_state, list_case_events_of_type
from services.notification.mail.schemas import NoticeChannelsResponse
from shared.case.case import Case
from shared.case.people.notice_channels import can_notify_applicant_online
from shared.contracts.notification import NoticeDelivered, NoticeNotDelivered
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import get_service_node

router = APIRouter(prefix="/api/cabinet/v1", tags=["cabinet"])
officials_router = APIRouter(prefix="/api/notification/v1", tags=["applications"])


@router.get("/applications/{application}/channels", summary="How messages about my application reach me")
async def read_my_notice_channels(
    request: Request, application: UUID, caller: ApplicantCaller
) -> NoticeChannelsResponse:
    return await _find_notice_channels(request, await load_own_case(request, application, caller))


@officials_router.get("/applications/{application}/channels", summary="How messages reach an applicant of my provider")
async def read_notice_channels(
    request: Request, application: UUID, caller: SummaryReaderCaller
) -> NoticeChannelsResponse:
    return await _find_notice_channels(request, await load_case_for_official(request, application, caller))


async def _find_notice_channels(request: Request, case: Case) -> NoticeChannelsResponse:
    node = get_service_node(request)
    work = await node.begin_unit_of_work()
    return NoticeChannelsResponse(
        cabinet=await can_notify_applicant_online(work, case),
        email="mail" in node.loops and await _does_email_work(work, case),
        result_by_email=get_result_mail_state(case, work.now),
    )


async def _does_email_work(work: UnitOfWork, case: Case) -> bool:
    """Judge the address by the last e-mail that was sent. A corrected address gets one at once."""
    refusals = (
        e
        for e in case.events.values()
        if isinstance(e.body, NoticeNotDelivered) and e.body.reason != NO_ADDRESS_FAILURE_REASON
    )
    last = max((*refusals, *list_case_events_of_type(case, NoticeDelivered)), key=lambda e: e.version, default=None)
    is_refused = last is not None and isinstance(last.body, NoticeNotDelivered)
    return not is_refused and bool((await load_applicant_contact(work, case)).email)
