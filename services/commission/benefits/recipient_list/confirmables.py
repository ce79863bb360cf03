"""The payment of a list of recipients waits for a second official."""

from services.commission.benefits.confirmation.confirmable import (
    Confirmable,
    PayeePage,
    QueuedCommandDetails,
)
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.refusals import ConfirmationOutdated
from services.commission.benefits.confirmation.schemas import ConfirmationLineResponse
from services.commission.benefits.entitlement.payee import format_payment_details, get_personal_text_or_empty
from services.commission.benefits.entitlement.projections import build_warning_of_open_reviews
from services.commission.benefits.recipient_list.commands import PayListedRecipients
from services.commission.benefits.recipient_list.handlers import (
    PAYMENT_STEP_KIND,
    calculate_recipient_list_payment,
    pay_approved_recipient_list,
)
from services.commission.benefits.recipient_list.shares import load_recipient_list_payment
from services.commission.benefits.recipient_list.unbanked import load_payable_people
from shared.case.loading import load_case
from shared.case.money.list_benefits import list_recalculations_of_list
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.people import PeopleProposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language


async def _describe_payment(
    work: UnitOfWork, request: ConfirmationRequest, command: PayListedRecipients, language: Language
) -> QueuedCommandDetails:
    case = await load_case(work, request.application)
    if (due := await calculate_recipient_list_payment(work, case)) is None:
        return {}
    rule = due.resolve_rule_for_people_without_account(command.unbanked)
    people = due.people - len(due.returned) - (len(due.unbanked) if rule == "stay-due" else 0)
    values: QueuedCommandDetails = {"recipients": people, "total": due.calculate_total(people)}
    if due.unbanked:
        values["without_account"] = len(due.unbanked)
        values |= {"unbanked": get_choice_titles([rule], language)[rule]} if rule else {}
    values |= {"returned_accounts": len(due.returned)} if due.returned else {}
    values |= await build_warning_of_open_reviews(work.store, case.registered.provider, [case.registered.number])
    return values | ({"dated": case.calendar.to_local_date(command.at)} if command.at else {})


async def _list_payees(work: UnitOfWork, request: ConfirmationRequest, part: int, language: Language) -> PayeePage:
    """Return the payees of one batch of a list of people, and the number of batches."""
    case = await load_case(work, request.application)
    listed, determined = case.get_latest_event(PeopleProposed), case.get_latest_event(ApplicationDetermined)
    if not (listed and determined and determined.gives):
        return [], 0
    each = (await load_recipient_list_payment(work, case)).get_benefit(case).sum
    lines = [
        ConfirmationLineResponse(
            application=case.application,
            name=get_personal_text_or_empty(person.name),
            iin=get_personal_text_or_empty(person.number),
            account=format_payment_details(PaymentDetails(iban=person.account), language),
            sum=each,
        )
        for person in (await load_payable_people(work, case, part) if part <= listed.parts else ())
    ]
    return lines, listed.parts


async def _require_same_sum(work: UnitOfWork, request: ConfirmationRequest, _: PayListedRecipients) -> None:
    case = await load_case(work, request.application)
    if len(list_recalculations_of_list(case)) != request.proposal.list_recalculations:
        raise ConfirmationOutdated


LIST_PAYMENT = Confirmable(
    kind="list-payment",
    command=PayListedRecipients,
    offered_as=("pay-list",),
    run=lambda work, acting, request, command: pay_approved_recipient_list(work, acting, request.application, command),
    require_current=_require_same_sum,
    describe=_describe_payment,
    list_payees=_list_payees,
    step_kind=PAYMENT_STEP_KIND,
)
