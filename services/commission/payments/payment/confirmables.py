"""Lists every kind of request that waits for a second official."""

from typing import Any

from services.commission.benefits.confirmation.confirmable import Confirmable, QueuedCommandDetails
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.entitlement import confirmables as entitlements
from services.commission.benefits.recipient_list.confirmables import LIST_PAYMENT
from services.commission.benefits.stop import confirmables as stops
from services.commission.payments.contract import confirmables as contracts
from services.commission.payments.demand.confirmables import DEMAND_LIFTING
from services.commission.payments.payment.queued_grants import DEPARTURE, RAISE
from services.commission.payments.payment.queued_pay_list import PAY_LIST
from shared.case.loading import load_case
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_official_name
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

CONFIRMABLES: tuple[Confirmable[Any], ...] = (
    *entitlements.CONFIRMABLES,
    *stops.CONFIRMABLES,
    *contracts.CONFIRMABLES,
    DEMAND_LIFTING,
    LIST_PAYMENT,
    PAY_LIST,
    DEPARTURE,
    RAISE,
)
CONFIRMABLE_BY_KIND = {confirmable.kind: confirmable for confirmable in CONFIRMABLES}


def get_confirmable(request: ConfirmationRequest) -> Confirmable[Any]:
    return CONFIRMABLE_BY_KIND[request.proposal.kind]


async def load_author_name(work: UnitOfWork, request: ConfirmationRequest, language: Language) -> str:
    if request.proposal.may_be_from_clerk:
        return get_display_name_for_code("confirmation-authors", "counter-password", language)
    return await load_official_name(work, request.requested_by) or UNKNOWN_NAME_PLACEHOLDER


async def describe_queued_command(
    work: UnitOfWork, request: ConfirmationRequest, language: Language
) -> QueuedCommandDetails:
    confirmable = get_confirmable(request)
    values: QueuedCommandDetails = {
        "change": get_display_name_for_code("confirmations", confirmable.kind, language),
        "author": await load_author_name(work, request, language),
    }
    if request.proposal.application:
        values["case"] = (await load_case(work, request.application)).registered.number
    if request.recipient:
        values["recipient"] = request.recipient.text or UNKNOWN_NAME_PLACEHOLDER
    if await confirmable.is_subject_gone(work, request):
        return values
    return values | await confirmable.describe(work, request, confirmable.parse_command(request), language)
