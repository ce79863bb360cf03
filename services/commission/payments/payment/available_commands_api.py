"""HTTP routes that list the caller's available commands for a provider's payments, one entitlement or one
queued command.
"""

from uuid import UUID

from fastapi import APIRouter, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.handlers import load_confirmation_request
from services.commission.benefits.entitlement.api import EntitlementId, OfficialOrAuditorCaller
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.payout import plan_payout
from services.commission.benefits.entitlement.projections import build_warning_of_open_reviews
from services.commission.payments.payment.api import AWAIT_ENTITLEMENTS_PROJECTION
from services.commission.payments.payment.available_commands import offer_provider_payment_commands
from services.commission.payments.payment.confirmables import CONFIRMABLE_BY_KIND
from services.commission.payments.payment.confirmation_api import BankAccountReaderCaller
from services.commission.payments.payment.confirmation_commands import (
    add_confirmation_commands,
    offer_confirm_and_reject_commands,
)
from services.commission.payments.payment.entitlement_available_commands import offer_entitlement_commands
from services.commission.payments.payment.handlers import find_cases_whose_account_bounced_payment
from services.commission.payments.payment.replaced_lines import list_replaced_lines
from services.commission.payments.payment.schemas import build_payment_totals_response
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["commands"], dependencies=AWAIT_ENTITLEMENTS_PROJECTION)


@router.get(
    "/payments/{provider}/commands", name="of_payments", summary="Commands available to me for this provider's payments"
)
async def list_payment_commands(
    provider: str, request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    payer = await load_payer(work, provider)
    warnings = await build_warning_of_open_reviews(work.store, provider)
    if returned_cases := await find_cases_whose_account_bounced_payment(work, provider, payer.today):
        warnings["returned_cases"] = returned_cases
    offers = offer_provider_payment_commands(
        payer, await build_payment_totals_response(work, payer, language), warnings, language
    )
    commands = await add_confirmation_commands(
        work, caller, provider, offers, lambda queued: not CONFIRMABLE_BY_KIND[queued.kind].concerns_one_case, language
    )
    return await filter_available_commands(request, commands, zone=payer.zone)


@router.get(
    "/entitlements/{entitlement}/commands",
    name="of_one_entitlement",
    summary="Commands available to me for this entitlement",
)
async def list_entitlement_commands(
    entitlement: EntitlementId, request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    case, loaded_entitlement = await load_entitlement_with_case(work, entitlement)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
    chain = await load_chain(work, case, loaded_entitlement)
    payout = await plan_payout(work, case, loaded_entitlement, case.calendar.to_local_date(work.now))
    lines = await list_replaced_lines(work, case.registered.provider, loaded_entitlement)
    offers = offer_entitlement_commands(chain, payout, lines, language)
    commands = await add_confirmation_commands(
        work, caller, case.registered.provider, offers, lambda queued: queued.entitlement == entitlement, language
    )
    return await filter_available_commands(request, commands, case)


@router.get("/confirmations/{confirmation}/commands", summary="Commands available to me for this queued command")
async def list_confirmation_commands(
    confirmation: UUID, request: Request, caller: BankAccountReaderCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    queued = await load_confirmation_request(work, confirmation)
    require_may_read_case_part(caller, CasePart.BANK_ACCOUNTS, CaseAccessScope(queued.proposal.provider))
    return await filter_available_commands(request, await offer_confirm_and_reject_commands(work, queued, language))
