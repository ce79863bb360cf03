"""The route at which the SMS gateway reports deliveries."""

import hmac
from datetime import UTC, datetime
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from fastapi.responses import PlainTextResponse

from services.notification.mail.domain import MessageDelivery
from services.notification.mail.metrics import CHANNEL_COUNTERS
from services.notification.sms.refusals import UnknownSms
from services.notification.sms.rules import SmsFailureReason
from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node

REPORTS_PATH = "/api/notification/v1/sms-reports"
ReportStatus = Literal["1", "2", "16"]
FAILURE_BY_STATUS: dict[ReportStatus, SmsFailureReason] = {"2": "undeliverable", "16": "rejected"}

router = APIRouter(tags=["notices"], dependencies=[Depends(allow_anyone)])


def build_report_url(base_url: str, secret: bytes, message: UUID) -> str:
    """Kannel replaces `%d` with the report's status."""
    return f"{base_url}{REPORTS_PATH}?message={message}&digest={_compute_digest(secret, message)}&status=%d"


@router.get(REPORTS_PATH, summary="Take the SMS gateway's delivery report", response_class=PlainTextResponse)
async def take_sms_report(
    request: Request,
    message: Annotated[UUID, Query(description="The id of the message in the cabinet")],
    digest: Annotated[str, Query(pattern="^[0-9a-f]{64}$", description="Proves that Reglament gave out this URL")],
    status: Annotated[ReportStatus, Query(description="1: delivered; 2: undeliverable; 16: rejected by the provider")],
) -> str:
    """Kannel gets this URL with each SMS, and calls it only with GET. A repeated report changes nothing."""
    if not hmac.compare_digest(digest, _compute_digest(request.app.state.secret, message)):
        raise UnknownSms
    failure = FAILURE_BY_STATUS.get(status)

    async def record_sms_report(work: UnitOfWork) -> str:
        delivery = await work.find_aggregate(MessageDelivery, MessageDelivery.create_id(message, "sms"))
        if delivery is None:
            raise UnknownSms
        await work.load_stream_version_before_append(str(delivery.subject))
        earlier_outcome = delivery.outcome
        delivery.record_report(failure, datetime.now(UTC))
        work.save_aggregate(delivery)
        return "repeated" if delivery.outcome == earlier_outcome else "new"

    if (await get_service_node(request).execute_command(record_sms_report, SYSTEM_ACTOR)).result == "new":
        CHANNEL_COUNTERS["sms", "refused" if failure else "delivered"].inc()
    return "OK"


def _compute_digest(secret: bytes, message: UUID) -> str:
    return compute_keyed_digest(secret, "sms-report", MessageDelivery.create_id(message, "sms"))
