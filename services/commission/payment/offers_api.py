"""What the caller may do now about a provider's payments, and about one entitlement, over HTTP."""

from fastapi import APIRouter, Request

from services.commission.access import OF_PROVIDER, PREFIX, must_serve
from services.commission.entitlement.api import Key, Reader
from services.commission.entitlement.payer import payer_of
from services.commission.entitlement.paying import with_case
from services.commission.payment.api import FOLDED
from services.commission.payment.entitlement_offers import of_entitlement
from services.commission.payment.offers import of_payer
from services.commission.payment.shown import payer_shown
from shared.web.language import Spoken
from shared.web.offers import possible
from shared.web.offers.shown import CommandShown
from shared.web.sent import reading

router = APIRouter(prefix=PREFIX, tags=["commands"], dependencies=FOLDED)


@router.get("/payments/{provider}/commands", summary="What I may do now about this provider's payments")
async def of_payments(provider: str, request: Request, caller: Reader, language: Spoken) -> list[CommandShown]:
    must_serve(caller, provider, *OF_PROVIDER)
    work = await reading(request, caller)
    payer = await payer_of(work, provider)
    return await possible(request, of_payer(payer, await payer_shown(work, payer, language), language), zone=payer.zone)


@router.get("/entitlements/{entitlement}/commands", summary="What I may do now with this entitlement")
async def of_one_entitlement(
    entitlement: Key, request: Request, caller: Reader, language: Spoken
) -> list[CommandShown]:
    work = await reading(request, caller)
    case, found = await with_case(work, entitlement)
    must_serve(caller, case.registered.provider, *OF_PROVIDER)
    return await possible(request, of_entitlement(case, found, case.calendar.day_of(work.now), language), case)
