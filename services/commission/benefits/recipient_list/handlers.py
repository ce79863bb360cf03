"""Command handlers that pay an approved list of benefit recipients, or record that the bank returned one person's
payment.
"""

from decimal import Decimal
from functools import partial
from typing import NamedTuple
from uuid import UUID, uuid4

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import (
    get_confirming_official,
    queue_if_effective,
)
from services.commission.benefits.confirmation.unconfirmed_grants import require_grant_confirmed
from services.commission.benefits.entitlement.commands import RecordPaymentReturnedByBank
from services.commission.benefits.entitlement.confirmables import RETURN
from services.commission.benefits.entitlement.four_eyes import queue_on_entitlement
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    authorize_caller_as_executor,
)
from services.commission.benefits.entitlement.updates import (
    load_benefit_recipients,
    notify_recipient_if_payment_is_on_hold,
)
from services.commission.benefits.recipient_list.commands import PayListedRecipients, RecordRecipientPaymentReturned
from services.commission.benefits.recipient_list.domain import GrantedRecipientBatch
from services.commission.benefits.recipient_list.refusals import (
    PersonNotPaidThroughRecipientList,
    RecipientListStillBeingProcessed,
    UnbankedRuleRequired,
)
from services.commission.benefits.recipient_list.shares import (
    find_or_build_listed_person_entitlement,
    load_listed_person_entitlement,
    load_recipient_list_payment,
)
from services.commission.benefits.recipient_list.unbanked import (
    find_people_whose_account_bounced_payment,
    find_unbanked_people,
)
from services.commission.duties import require_not_barred_from_paying_case
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.list_benefits import list_recalculations_of_list
from shared.case.money.payment_status import is_granted_in_kind
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.people import ListedPerson, PeopleProposed, UnbankedPeopleRule
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

PAYMENT_STEP_KIND = "pay"

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/lists/{application}", tags=["lists"])


class RecipientListAmountsDue(NamedTuple):
    """What is due to a list of recipients: the number of `people`, and the sum for `each` of them.

    `unbanked` maps each person without a bank account to their batch number. `returned` lists, with their batch
    numbers, the people from whose account the bank has returned another payment.
    """

    people: int
    each: Decimal
    unbanked: dict[UUID, int]
    returned: list[tuple[int, ListedPerson]]

    def calculate_total(self, people: int) -> str:
        return f"{self.each * people:.2f}"

    def resolve_rule_for_people_without_account(self, chosen: UnbankedPeopleRule | None) -> UnbankedPeopleRule | None:
        """Their money stays due if an earlier release queued the payment without a choice."""
        return chosen or ("stay-due" if self.unbanked else None)


@router.command(
    "/payment", "Pay the list and finalise its table for the bank", roles=OFFICIAL_ROLES, status_code=201, name="pay"
)
async def queue_list_payment(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: PayListedRecipients
) -> str:
    """Queue the payment of an approved list of recipients for a second official."""
    case = await load_case(work, application)
    pay = partial(pay_approved_recipient_list, acting=acting, application=application, command=command)
    provider = case.registered.provider
    proposal = Proposal(
        provider=provider,
        kind="list-payment",
        target=f"list:{application}",
        application=application,
        list_recalculations=len(list_recalculations_of_list(case)),
    )
    body = Personal(person=case.person, text=command.model_dump_json())
    await queue_if_effective(work, pay, ConfirmationRequest(uuid4(), proposal, body, None, acting.account, work.now))
    return str(application)


async def pay_approved_recipient_list(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: PayListedRecipients
) -> str:
    """Record the payment of an approved list of benefit recipients.

    Raises RecipientListStillBeingProcessed, or another error if the payment step is not open for the caller.
    """
    at, case = command.resolve_action_time(work), await load_case(work, application)
    step = case.get_current_step(PAYMENT_STEP_KIND)
    if get_confirming_official(acting):
        case.require_open_step(step.code, None, at, work.now)
    else:
        case.require_open_step(step.code, acting.caller, at, work.now)
        await acting.set_event_actor_for_procedure_step(work, case, step, at)
    await require_not_barred_from_paying_case(work, case, acting.account)
    await require_grant_confirmed(work, case)
    if (due := await calculate_recipient_list_payment(work, case)) is None:
        raise RecipientListStillBeingProcessed
    if due.unbanked and command.unbanked is None and not get_confirming_official(acting):
        raise UnbankedRuleRequired(people=len(due.unbanked))
    rule, payment = (
        due.resolve_rule_for_people_without_account(command.unbanked),
        await load_recipient_list_payment(work, case),
    )
    held = due.unbanked if rule == "stay-due" else {}
    for part, person in due.returned:  # Before the list counts as paid, so that these shares are created unpaid.
        share = await find_or_build_listed_person_entitlement(work, case, part, person)
        share.hold_for_returned_account(work.now)
        await notify_recipient_if_payment_is_on_hold(work, case, share)
    held_count, held_parts = len(held) + len(due.returned), tuple(sorted(set(held.values())))
    people, returned = due.people - held_count, tuple(person.person for _, person in due.returned)
    payment.pay_recipient_list(
        people,
        due.calculate_total(people),
        acting.account,
        at,
        rule,
        held_count,
        held_parts,
        returned,
        can_be_taken=True,
    )
    work.save_aggregate(payment)
    return str(application)


async def calculate_recipient_list_payment(work: UnitOfWork, case: Case) -> RecipientListAmountsDue | None:
    """Return what is due to the people on a list of benefit recipients.

    Return None until every batch of the list has been granted.
    """
    listed = case.get_latest_event(PeopleProposed)
    last_part = (
        await work.find_aggregate(
            GrantedRecipientBatch, GrantedRecipientBatch.create_id(case.application, listed.parts)
        )
        if listed
        else None
    )
    if last_part is None or case.get_latest_event(ApplicationDetermined) is None:
        return None
    payment = await load_recipient_list_payment(work, case)
    people = last_part.so_far - len(payment.withheld)
    each = Decimal(payment.get_benefit(case).sum)
    if is_granted_in_kind(case):
        return RecipientListAmountsDue(people, each, {}, [])
    unbanked, returned = (
        await find_unbanked_people(work, case),
        await find_people_whose_account_bounced_payment(work, case),
    )
    return RecipientListAmountsDue(people, each, unbanked, returned)


@router.command(
    "/sent-back",
    "Record that the bank sent back a person's payment",
    roles=[Role.EXECUTOR],
    status_code=201,
    name="send_back",
)
async def record_list_payment_returned_by_bank(
    work: UnitOfWork, acting: ActorContext, secret: bytes, application: UUID, command: RecordRecipientPaymentReturned
) -> str:
    """Record that the bank sent back one person's payment, and return the key of the entitlement that is due again.

    Raises PersonNotPaidThroughRecipientList.
    """
    provider, mark = (
        (await load_case(work, application)).registered.provider,
        compute_person_pseudonym(secret, command.number),
    )
    authorize_caller_as_executor(work, acting, provider)
    recipient = (await load_benefit_recipients(work, provider, [mark]))[mark]
    membership = next((membership for membership in recipient.lists if membership.application == application), None)
    if membership is None:
        raise PersonNotPaidThroughRecipientList
    case, share = await load_listed_person_entitlement(work, membership, mark)
    if get_payee(case, share).is_personal_data_erased or not share.paid_months:
        raise PersonNotPaidThroughRecipientList
    work.save_aggregate(share)
    returned = RecordPaymentReturnedByBank(month=share.paid_months[0], reason=command.reason, sent_on=command.sent_on)
    return await queue_on_entitlement(work, acting, RETURN, share.key, returned)
