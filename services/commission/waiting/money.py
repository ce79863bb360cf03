"""An official's work on money: what is to be paid, and what waits for them as the second official."""

from services.commission.benefits.confirmation.domain import ConfirmationQueue, ConfirmationRequest
from services.commission.benefits.confirmation.handlers import load_confirmation_queue, load_confirmation_request
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.payer import PayingProvider, load_payers
from services.commission.payments.payment.confirmation_api import MAX_LISTED_CONFIRMATION_REQUESTS
from services.commission.payments.payment.confirmation_schemas import build_confirmation_list_item
from services.commission.payments.payment.confirming import ROLES_THAT_CONFIRM_QUEUED_COMMANDS
from services.commission.payments.payment.projections import query_payment_totals
from services.commission.waiting.projections import query_contracts_to_settle
from shared.case.case import Case
from shared.case.excerpts import load_case_excerpts
from shared.case.people.parties import CallerIdentity, is_caller_party_to_case, load_ids_that_make_official_a_party
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language
from shared.web.work_groups import MAX_ITEMS_PER_GROUP, WorkGroup, WorkItem


async def load_money_work(work: UnitOfWork, identity: CallerIdentity, language: Language) -> list[WorkGroup]:
    """Return each paying provider's groups. The cases to which the caller is a party are left out."""
    caller, groups = identity.caller, []
    offices = {grant.provider for grant in caller.grants if grant.role in ROLES_THAT_CONFIRM_QUEUED_COMMANDS}
    payers = (await load_payers(work)).values() if offices else ()
    for payer in (payer for payer in payers if payer.code in offices):
        queue = await load_confirmation_queue(work, payer.code)
        groups.append(await _load_confirmations(work, identity, payer, queue, language))
        if caller.has_role(Role.EXECUTOR, provider=payer.code):
            groups.append(await _load_contracts(work, identity, payer.code, queue))
            groups += await _load_due_benefits(work, payer, queue, language) if payer.pays_benefits else []
    return groups


async def _load_confirmations(
    work: UnitOfWork, identity: CallerIdentity, payer: PayingProvider, queue: ConfirmationQueue, language: Language
) -> WorkGroup:
    ids = list(queue.waiting)[:MAX_LISTED_CONFIRMATION_REQUESTS]
    await work.prefetch_events((), map(ConfirmationRequest.create_id, ids))
    waiting = [await load_confirmation_request(work, id) for id in ids]
    of_others = [request for request in waiting if request.requested_by != identity.caller.account]
    cases = await load_case_excerpts(work, filter(None, (request.proposal.application for request in of_others)))
    own_cases = {id for id, case in cases.items() if await is_caller_party_to_case(work, identity, case)}
    requests = [request for request in of_others if request.proposal.application not in own_cases]
    listed = [
        await build_confirmation_list_item(work, request, payer.zone, language)
        for request in requests[:MAX_ITEMS_PER_GROUP]
    ]
    items = [
        WorkItem(
            id=one.id,
            provider=payer.code,
            application=one.application,
            number=cases[one.application].registered.number if one.application else None,
            name=one.recipient,
            about=one.title,
            author=one.author,
        )
        for one in listed
    ]
    return WorkGroup(kind="confirmation", count=len(requests), items=items)


async def _load_contracts(
    work: UnitOfWork, identity: CallerIdentity, provider: str, queue: ConfirmationQueue
) -> WorkGroup:
    """A contract with an unconfirmed entry waits for a colleague."""
    unconfirmed = {entry.application for entry in queue.waiting.values()}
    party_keys = await load_ids_that_make_official_a_party(work, identity.caller.account)
    contracts = await query_contracts_to_settle(work.store, provider, party_keys)
    rows = [row for row in contracts if row["application"] not in unconfirmed]
    listed = rows[:MAX_ITEMS_PER_GROUP]
    cases = await load_case_excerpts(work, (row["application"] for row in listed))
    items = [_describe_contract(cases[row["application"]], row) for row in listed]
    return WorkGroup(kind="contract", count=len(rows), items=items)


def _describe_contract(case: Case, row: EventRow) -> WorkItem:
    return WorkItem(
        provider=case.registered.provider,
        application=case.application,
        number=case.registered.number,
        name=get_applicant_name(case),
        about=case.corrected_fields.get("project.title", case.registered.project.title),
        sum=f"{row['sum']:.2f}" if row["sum"] else None,
        contract_task=row["task"],
    )


async def _load_due_benefits(
    work: UnitOfWork, payer: PayingProvider, queue: ConfirmationQueue, language: Language
) -> list[WorkGroup]:
    """One pay list pays all that is due, so it is one item however many recipients it has."""
    totals = await query_payment_totals(work.store, payer.code, payer.today)
    office = WorkItem(provider=payer.code, name=getattr(payer.short_title, language))
    groups = []
    if totals["payable"] and not any(entry.kind == "pay-list" for entry in queue.waiting.values()):
        item = office.model_copy(update={"recipients": totals["payable"], "sum": f"{totals['payable_sum']:.2f}"})
        groups.append(WorkGroup(kind="pay-list", count=1, items=[item]))
    if totals["goods"]:
        item = office.model_copy(update={"recipients": totals["goods"]})
        groups.append(WorkGroup(kind="goods", count=1, items=[item]))
    return groups
