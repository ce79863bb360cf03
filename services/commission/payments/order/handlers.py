"""Records that a treasury has read a payment order, and records its reports of paid and returned payments."""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import NamedTuple
from uuid import uuid4

from services.commission.benefits.confirmation.handlers import close_duplicate_confirmation_requests
from services.commission.benefits.entitlement.commands import RecordPaymentReturnedByBank
from services.commission.benefits.entitlement.confirmables import RETURN
from services.commission.benefits.entitlement.four_eyes import build_entitlement_request
from services.commission.benefits.entitlement.payment_handlers import wrap_reference
from services.commission.benefits.entitlement.publish import build_payment_confirmed_event
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.entitlement.returns import make_returned_payments_due_again
from services.commission.benefits.entitlement.updates import get_payee_pseudonym, save_entitlement_and_budget_on_exit
from services.commission.benefits.entitlement.values import BankReport
from services.commission.benefits.recipient_list.takers import derive_key_of_lines, take_order
from services.commission.payments.order.contracts import ContractOrderLineSource, record_report_on_contract
from services.commission.payments.order.lines import (
    BenefitPaymentReference,
    PaymentOrder,
    PaymentOrderLine,
    PaymentOrderLoader,
    load_reported_payment_outcomes,
)
from services.commission.payments.order.pay_lists import PayListOrderLineSource
from services.commission.payments.outcome import refusals
from services.commission.payments.outcome.commands import LineOutcome, ReportOutcomes
from services.commission.payments.outcome.domain import PaymentOutcomes
from shared.case.settled_payments import load_cases_to_confirm_payments
from shared.contracts.disclosures import DisclosedPerson, PaymentOrderRead
from shared.identity.agencies import AgencyIdentity
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused, raise_combined_request_errors
from shared.web.agency_readings import record_names_disclosed_to_agency
from shared.web.commands import ActorContext

MAX_LINE_ERRORS_IN_RESPONSE = 20


class PaymentOutcomeToRecord(NamedTuple):
    """A treasury's report on one payment, together with the data that is needed to record the report.

    `outcomes` holds the earlier reports. `benefit` is the benefit that was paid, or None if the line pays a contract.
    """

    report: LineOutcome
    line: PaymentOrderLine
    outcomes: PaymentOutcomes
    benefit: BenefitPaymentReference | None


def get_calling_payer_agency(caller: Caller) -> AgencyIdentity:
    """Return the outside agency, such as a treasury, that makes this request. Only agencies can have the role `payer`."""
    assert caller.agency
    return caller.agency


async def record_payment_order_read(
    work: UnitOfWork, caller: Caller, order: PaymentOrder, route: str, people: Sequence[DisclosedPerson]
) -> str:
    """Record that an agency has read these people's lines of a payment order, and return who has the order.

    The people can then see who received their data, and the agency is told if their data is later erased.
    """
    if isinstance(source := order.source, ContractOrderLineSource):
        taker = await take_order(work, source.line.case.application, source.order_number, "treasury")
        if taker != "treasury" or not people:
            return taker
    for procedure in sorted(order.procedures_to_take):
        await take_order(work, derive_key_of_lines(order.path, procedure), 1, "treasury")
    agency = get_calling_payer_agency(caller)
    read = PaymentOrderRead(
        happened_at=work.now,
        account=caller.account,
        agency=agency.name,
        title=agency.title,
        ground=agency.ground,
        route=route,
        people=tuple(people),
    )
    work.record_integration_event(f"reading:{uuid4()}", read)
    await record_names_disclosed_to_agency(work, agency.name, people)
    return "treasury"


async def report_outcomes(
    work: UnitOfWork, acting: ActorContext, load_order: PaymentOrderLoader, command: ReportOutcomes
) -> str:
    """Record which lines of a payment order were paid or returned, and return the order's URL path.

    Raises NotFound, or the combined errors of the refused lines.
    """
    order = await load_order(work, get_calling_payer_agency(acting.caller).procedures)
    acting.set_actor_role(work, Role.PAYER, provider=order.provider)
    places = _map_line_numbers_to_request_indexes(order, command.lines)
    refused: list[Refused] = []
    async for numbers in iter_releasing_chunks(work, list(places)):
        refused += await _record_outcomes(work, acting, order, command, {number: places[number] for number in numbers})
        if len(refused) >= MAX_LINE_ERRORS_IN_RESPONSE:
            break
    raise_combined_request_errors(refused[:MAX_LINE_ERRORS_IN_RESPONSE])
    return order.path


async def _record_outcomes(
    work: UnitOfWork, acting: ActorContext, order: PaymentOrder, command: ReportOutcomes, places: Mapping[int, int]
) -> list[Refused]:
    """Record the lines in `places`, and return the refusals."""
    is_all_paid = all(command.lines[place].outcome == "paid" for place in places.values())
    if is_all_paid and isinstance(order.source, PayListOrderLineSource):
        await load_cases_to_confirm_payments(work, order.source.list_applications(places))
    lines = await order.source.load_lines(list(places))
    outcomes, benefits = await load_reported_payment_outcomes(work, lines), await order.source.load_benefits(lines)
    returned = [line for line in lines if command.lines[places[line.line]].outcome == "returned"]
    await _prefetch_reasons_to_stop_benefits(work, order, returned, benefits)
    refused: list[Refused] = []
    for line in lines:
        place = places[line.line]
        reported = PaymentOutcomeToRecord(command.lines[place], line, outcomes[line.line], benefits.get(line.line))
        try:
            await _record_payment_as_paid_or_returned(work, acting, order, reported)
        except (refusals.OutcomeDateInFuture, refusals.OutcomeDateTooEarly) as refusal:
            refused.append(refusal.attach_to_field(f"/lines/{place}/on"))
        except refusals.PaymentAlreadyReturned as refusal:
            refused.append(refusal.attach_to_field(f"/lines/{place}/outcome"))
    return refused


async def _prefetch_reasons_to_stop_benefits(
    work: UnitOfWork,
    order: PaymentOrder,
    lines: Sequence[PaymentOrderLine],
    benefits: Mapping[int, BenefitPaymentReference],
) -> None:
    """Prefetch, in one query, the recorded reasons (such as death) to stop these payees' benefits.

    Each returned payment is later checked against these reasons.
    """
    marks = (get_payee_pseudonym(line.case, benefits[line.line].entitlement) for line in lines if benefits)
    await work.prefetch_events((), [BenefitRecipient.create_id(order.provider, mark) for mark in marks if mark])


def _map_line_numbers_to_request_indexes(order: PaymentOrder, reports: Sequence[LineOutcome]) -> dict[int, int]:
    """Map each reported line number to its index in the request. Raises UnknownOrderLine or OrderLineReportedTwice."""
    places: dict[int, int] = {}
    refused: list[Refused] = []
    for place, report in enumerate(reports):
        if report.line not in order.line_numbers:
            refused.append(refusals.UnknownOrderLine(line=report.line).attach_to_field(f"/lines/{place}/line"))
        elif reports[places.setdefault(report.line, place)].outcome != report.outcome:
            refused.append(refusals.OrderLineReportedTwice(line=report.line).attach_to_field(f"/lines/{place}/line"))
    raise_combined_request_errors(refused[:MAX_LINE_ERRORS_IN_RESPONSE])
    return places


async def _record_payment_as_paid_or_returned(
    work: UnitOfWork, acting: ActorContext, order: PaymentOrder, reported: PaymentOutcomeToRecord
) -> None:
    """Record that one line of a payment order was paid or returned, unless that is already recorded.

    If the payee's data was erased, the outcome is stored without its reference and reason. It is not refused, because
    that would refuse the other people's lines too.
    """
    report, line, outcomes, benefit = reported
    _require_plausible_payment_outcome_date(work, order, line, report)
    is_erased = line.payee.is_personal_data_erased
    if is_erased:
        report = report.model_copy(update={"reference": None, "reason": None})
    if benefit is None:
        agency = get_calling_payer_agency(acting.caller).title
        await record_report_on_contract(work, line.case, order.path, outcomes, report, agency)
        return
    standing_parts = benefit.entitlement.list_unreturned_monthly_parts_of_payment(benefit.ordinal)
    is_overruled = benefit.was_returned_by_bank(line) if report.outcome == "paid" else bool(standing_parts)
    if outcomes.is_payment_outcome_already_recorded(order.path, report, is_overruled=is_overruled):
        return
    last_outcomes = [earlier.outcome for earlier in outcomes.list_outcomes(order.path)[-1:]]
    outcomes.record_outcome(order.path, report, get_calling_payer_agency(acting.caller).title, work.now)
    if last_outcomes == ["returned"] and report.outcome == "paid" and benefit.was_returned_by_bank(line):
        raise refusals.PaymentAlreadyReturned(line=line.line)
    work.save_aggregate(outcomes)
    if not is_erased:
        await _apply_outcome_to_benefit(work, acting, order, line, benefit, report)


def _require_plausible_payment_outcome_date(
    work: UnitOfWork, order: PaymentOrder, line: PaymentOrderLine, report: LineOutcome
) -> None:
    """Raise an error if a payment's reported date is in the future, or before the payment order was issued.

    The date of issue is taken in UTC, because the agencies' event feed states it in UTC. A demo installation's clock
    may be set back, so the upper limit also allows the system clock's date, and the lower limit allows the demo clock's
    date.
    """
    if report.on > (today := line.case.calendar.to_local_date(max(work.now, datetime.now(UTC)))):
        raise refusals.OutcomeDateInFuture(line=line.line, today=today)
    if report.on < (earliest := min(order.issued_at, work.now).astimezone(UTC).date()):
        raise refusals.OutcomeDateTooEarly(line=line.line, earliest=earliest)


async def _apply_outcome_to_benefit(
    work: UnitOfWork,
    acting: ActorContext,
    order: PaymentOrder,
    line: PaymentOrderLine,
    benefit: BenefitPaymentReference,
    outcome: LineOutcome,
) -> None:
    """Confirm or return a benefit's payment. If it is reported as paid after an executor's return, leave a task."""
    entitlement, ordinal = benefit
    reference = wrap_reference(line.case, entitlement, outcome.reference)
    report = BankReport(on=outcome.on, reference=reference, order=order.path, line=line.line)
    if benefit.was_returned_by_bank(line):
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            answer = entitlement.contradict_return if outcome.outcome == "paid" else entitlement.confirm_return
            answer(ordinal, report, acting.account, work.now)
    elif outcome.outcome == "paid":
        work.record_integration_event(*build_payment_confirmed_event(entitlement, ordinal, report, work.now))
    if outcome.outcome == "returned":
        await _record_returned_benefit_payment(work, acting, line, benefit, outcome.reason or "", report)


async def _record_returned_benefit_payment(
    work: UnitOfWork,
    acting: ActorContext,
    line: PaymentOrderLine,
    benefit: BenefitPaymentReference,
    reason: str,
    report: BankReport,
) -> None:
    """Make a benefit's months due again after the treasury reports their payment as returned.

    Months whose return is already recorded are skipped. No second official confirms this, because the report comes from
    the payer itself. An executor's queued command to record the same return is closed.
    """
    entitlement, ordinal = benefit
    if not (parts := entitlement.list_unreturned_monthly_parts_of_payment(ordinal)):
        return
    await make_returned_payments_due_again(work, line.case, entitlement, parts, reason, acting.account, report)
    for part in parts:
        same = RecordPaymentReturnedByBank(month=part.month, payment=ordinal, reason=reason or "-")
        await close_duplicate_confirmation_requests(
            work, build_entitlement_request(work, RETURN, acting.account, line.case, entitlement, same)
        )
