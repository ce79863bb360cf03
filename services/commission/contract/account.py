"""The account into which a contract is paid. All cases of one application share it."""

from contextlib import suppress
from uuid import UUID

from services.commission.benefits.confirmation.domain import ConfirmationKind, ConfirmationRequest, Proposal
from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.benefits.entitlement.payee import get_applicant_name, get_personal_text_or_empty
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.contract.requisites import ContractDetailsByParty, build_account_target
from shared.case.case import Case
from shared.case.loading import load_case, load_case_with_predecessors
from shared.case.money.payment_details import get_payment_details_filed_with_application
from shared.case.refusals import UnknownApplication
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.procedure.kinds import APPLICANT_PARTY_CODE
from shared.web.commands import Command


def find_account_in_requisites(case: Case, entered: ContractDetailsByParty) -> PaymentDetails | None:
    account = entered.get(APPLICANT_PARTY_CODE, {}).get("account")
    return PaymentDetails(iban=Personal(person=case.person, text=account)) if account else None


def put_account_into_requisites(entered: ContractDetailsByParty, to: PaymentDetails | None) -> ContractDetailsByParty:
    """Return the parties' details with this account as the applicant's, or with none for cash."""
    own = {name: text for name, text in entered.get(APPLICANT_PARTY_CODE, {}).items() if name != "account"}
    own |= {"account": to.iban.text} if to and to.iban and to.iban.text else {}
    others = {party: details for party, details in entered.items() if party != APPLICANT_PARTY_CODE}
    return others | ({APPLICANT_PARTY_CODE: own} if own else {})


async def load_replaced_account(work: UnitOfWork, case: Case) -> PaymentDetails | None:
    """Return the latest details that replaced those of the application, in this case or else in an earlier one.

    Earlier releases stored such an account only in the contract's requisites.
    """
    for one in reversed(await load_case_with_predecessors(work, case)):
        if change := one.get_latest_event(PaymentDetailsChanged):
            return change.payment
        contract = await work.find_aggregate(GrantContract, contract_stream_id(one.application))
        if contract and (entered := find_account_in_requisites(case, contract.entered_requisites)):
            return entered
    return None


async def load_cases_of_application(work: UnitOfWork, case: Case) -> list[Case]:
    """Return this case with the earlier and later ones that have reached this service, oldest first."""
    chain = await load_case_with_predecessors(work, case)
    with suppress(UnknownApplication, EventDependencyMissing):
        while cancellation := find_decision_cancelled_event(chain[-1]):
            chain.append(await load_case(work, cancellation.successor))
    return chain


async def load_latest_account(work: UnitOfWork, case: Case) -> PaymentDetails | None:
    return await load_replaced_account(work, case) or get_payment_details_filed_with_application(case)


async def record_account_change(work: UnitOfWork, case: Case, change: PaymentDetailsChange) -> list[Case]:
    """Publish the change in all cases of the application, and return them."""
    chain, change = (
        await load_cases_of_application(work, case),
        change.model_copy(update={"entered_in": case.application}),
    )
    for one in chain:
        work.record_integration_event(one.subject, PaymentDetailsChanged(**dict(change)))
    return chain


def build_request_to_confirm_account(
    work: UnitOfWork, case: Case, change: PaymentDetailsChange, request: UUID, *, may_be_from_clerk: bool = False
) -> ConfirmationRequest:
    """Build the request that a second official confirms. It replaces any other change of the application's account."""
    iban = get_personal_text_or_empty(change.payment.iban)
    kind: ConfirmationKind = "contract-account" if iban else "contract-cash"
    proposal = Proposal(
        provider=case.registered.provider,
        kind=kind,
        target=build_account_target(case),
        application=case.application,
        is_correction=change.correction is not None,
        may_be_from_clerk=may_be_from_clerk,
    )
    command = SetBankAccount(iban=iban) if iban else ChooseCashPayment()
    return build_confirmation_request(work, case, request, proposal, command, change.by)


def build_confirmation_request(
    work: UnitOfWork, case: Case, request: UUID, proposal: Proposal, command: Command, author: UUID
) -> ConfirmationRequest:
    body, name = (Personal(person=case.person, text=t) for t in (command.model_dump_json(), get_applicant_name(case)))
    return ConfirmationRequest(request, proposal, body, name, author, work.now)
