"""A pay list that waits for a second official."""

from typing import NamedTuple

from services.commission.benefits.confirmation.confirmable import (
    Confirmable,
    PayeePage,
    QueuedCommandDetails,
    rely_on_handler,
)
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.refusals import ConfirmationOutdated
from services.commission.benefits.confirmation.schemas import ConfirmationLineResponse
from services.commission.benefits.entitlement.payee import (
    format_payment_details,
    get_payee,
    list_payment_details_changes,
)
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.entitlement.payout import Payout, describe_payouts
from services.commission.benefits.entitlement.projections import build_warning_of_open_reviews
from services.commission.payments.payment.handlers import (
    begin_pay_list,
    find_cases_whose_account_bounced_payment,
    finish_pay_list,
    iter_queued_pay_list_payments,
)
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.commands import ActorContext

PAYEES_PER_PAGE = 100


class _Preview(NamedTuple):
    details: QueuedCommandDetails
    lines: list[ConfirmationLineResponse]


async def _pay_unchanged_lines(work: UnitOfWork, acting: ActorContext, request: ConfirmationRequest, _: None) -> str:
    draft = await begin_pay_list(work, acting, request.proposal.provider)
    async for payment in iter_queued_pay_list_payments(work, request):
        if not payment.is_empty:
            await draft.add_payment(payment)
    if not draft.planned:
        raise ConfirmationOutdated
    return await finish_pay_list(draft, acting)


async def _describe_pay_list(
    work: UnitOfWork, request: ConfirmationRequest, _command: None, language: Language
) -> QueuedCommandDetails:
    if request.state != "waiting":
        return {}
    return (await _get_preview(work, request, language)).details


async def _list_payees(work: UnitOfWork, request: ConfirmationRequest, page: int, language: Language) -> PayeePage:
    lines = (await _get_preview(work, request, language)).lines
    return lines[(page - 1) * PAYEES_PER_PAGE : page * PAYEES_PER_PAGE], -(-len(lines) // PAYEES_PER_PAGE)


async def _get_preview(work: UnitOfWork, request: ConfirmationRequest, language: Language) -> _Preview:
    """The parts of a page share the preview, because its cases are released and each part would load them again."""
    built: dict[str, _Preview] = work.read_scope.built if work.read_scope else {}
    if (key := f"preview of {request.id} in {language}") not in built:
        built[key] = await _load_preview(work, request, language)
    return built[key]


async def _load_preview(work: UnitOfWork, request: ConfirmationRequest, language: Language) -> _Preview:
    drawn = []
    lines = []
    numbers = set()
    async for payment in iter_queued_pay_list_payments(work, request):
        drawn.append(payment.copy_sums())
        lines.append(_build_payee_line(payment, language))
        numbers.add(payment.case.registered.number)
    changed = sum(payment.is_empty for payment in drawn)
    left_off = {"changed_since": changed} if changed else {}
    payer = await load_payer(work, request.proposal.provider)
    returned = numbers.intersection(await find_cases_whose_account_bounced_payment(work, payer.code, payer.today))
    warning = {"returned_cases": tuple(sorted(returned))} if returned else {}
    warning |= await build_warning_of_open_reviews(work.store, payer.code, list(numbers))
    recipients = sum(bool(payment.sums) for payment in drawn)
    return _Preview({"recipients": recipients, **left_off, **describe_payouts(drawn), **warning}, lines)


def _build_payee_line(payment: Payout, language: Language) -> ConfirmationLineResponse:
    case, entitlement = payment.case, payment.entitlement
    payee = get_payee(case, entitlement)
    sent = [one for one in entitlement.sent_payments if one.to]  # An imported payment names no account.
    return ConfirmationLineResponse(
        application=case.application,
        entitlement=entitlement.key,
        name=payee.name,
        iin=payee.number,
        account=format_payment_details(payee.details, language),
        sum=f"{payment.sent:.2f}",
        left_off=payment.is_empty,
        account_changed=sent[-1].to != payee.details if sent else bool(list_payment_details_changes(case, entitlement)),
        repeated=any(earlier.month in payment.sums for earlier in entitlement.returned_payments),
    )


PAY_LIST = Confirmable[None](
    kind="pay-list",
    command=None,
    offered_as=("draw-pay-list",),
    run=_pay_unchanged_lines,
    require_current=rely_on_handler,
    describe=_describe_pay_list,
    list_payees=_list_payees,
    concerns_one_case=False,
)
