"""An official's work on money: what is to be paid, and what waits for them as the second official."""

from datetime import datetime

from services.commission.benefits.confirmation.domain import ConfirmationQueue, ConfirmationRequest
from services.commission.benefits.confirmation.handlers import load_confirmation_queue, load_confirmation_request
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.payer import PayingProvider, load_payers
from services.commission.payments.demand.projections import query_overdue_demands
from services.commission.payments.payment.confirmation_api import MAX_LISTED_CONFIRMATION_REQUESTS
from services.commission.payments.payment.confirmation_schemas import build_confirmation_list_item
from services.commission.payments.payment.confirming import ROLES_THAT_CONFIRM_QUEUED_COMMANDS
from services.commission.payments.payment.projections import (
    EntitlementCategory,
    query_earliest_payment_deadline,
    query_payment_totals,
)
from services.commission.waiting.pay_lists import list_pay_lists_to_send
from services.commission.waiting.projections import query_contracts_to_settle
from shared.case.case import Case
from shared.case.excerpts import load_case_excerpts
from shared.case.people.parties import (
    PARTY_EVENT_TYPES,
    CallerIdentity,
    is_caller_party_to_case,
    load_ids_that_make_official_a_party,
)
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language
from shared.web.work_groups import MAX_ITEMS_PER_GROUP, WorkGroup, WorkItem, build_work_group


async def load_money_work(work: UnitOfWork, identity: CallerIdentity, language: Language) -> list[WorkGroup]:
    """Return each paying provider's groups. A head also gets what is overdue among the executors'.

    The cases to which the caller is a party are left out.
    """
    caller, groups = identity.caller, []
    offices = {grant.provider for grant in caller.grants if grant.role in ROLES_THAT_CONFIRM_QUEUED_COMMANDS}
    payers = (await load_payers(work)).values() if offices else ()
    for payer in (payer for payer in payers if payer.code in offices):
        queue = await load_confirmation_queue(work, payer.code)
        groups.append(await _load_confirmations(work, identity, payer, queue, language))
        if caller.has_role(Role.EXECUTOR, provider=payer.code):
            groups.append(await _load_contracts(work, identity, payer.code, queue))
            groups += await _load_due_benefits(work, payer, queue, language)
            groups.append(await _load_pay_lists_to_send(work, payer))
            groups.append(await _load_overdue_debts(work, identity, payer))
        elif caller.has_role(Role.HEAD, provider=payer.code):
            of_executors = await _load_due_benefits(work, payer, queue, language)
            of_executors.append(await _load_overdue_debts(work, identity, payer))
            groups += [group.model_copy(update={"is_escalated": True}) for group in of_executors if group.late]
    return groups


async def _load_confirmations(
    work: UnitOfWork, identity: CallerIdentity, payer: PayingProvider, queue: ConfirmationQueue, language: Language
) -> WorkGroup:
    ids = list(queue.waiting)[:MAX_LISTED_CONFIRMATION_REQUESTS]
    await work.prefetch_events((), map(ConfirmationRequest.create_id, ids))
    waiting = [await load_confirmation_request(work, id) for id in ids]
    of_others = [request for request in waiting if not request.may_have_been_sent_by(identity.caller)]
    applications = filter(None, (request.proposal.application for request in of_others))
    cases = await load_case_excerpts(work, applications, PARTY_EVENT_TYPES)
    own_cases = {id for id, case in cases.items() if await is_caller_party_to_case(work, identity, case)}
    requests = [request for request in of_others if request.proposal.application not in own_cases]
    pay_lists = {id for id, entry in queue.waiting.items() if entry.kind == "pay-list"}
    pay_by = await _find_deadline(work, payer, "payable") if pay_lists else None
    listed = [
        await build_confirmation_list_item(work, request, payer.zone, language)
        for request in sorted(requests, key=lambda one: one.proposal.kind != "pay-list")[:MAX_ITEMS_PER_GROUP]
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
            due=pay_by if one.id in pay_lists else None,
        )
        for one in listed
    ]
    return build_work_group("confirmation", items, work.now).model_copy(update={"count": len(requests)})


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
    calls = {row["call"] for row in rows}
    return WorkGroup(kind="contract", count=len(rows), items=items, call=calls.pop() if len(calls) == 1 else None)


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
    if not payer.pays_benefits:
        return []
    totals = await query_payment_totals(work.store, payer.code, payer.today)
    office = WorkItem(provider=payer.code, name=getattr(payer.short_title, language))
    groups = []
    if totals["payable"] and not any(entry.kind == "pay-list" for entry in queue.waiting.values()):
        due = await _find_deadline(work, payer, "payable")
        details = {"recipients": totals["payable"], "sum": f"{totals['payable_sum']:.2f}", "due": due}
        groups.append(build_work_group("pay-list", [office.model_copy(update=details)], work.now))
    if totals["goods"]:
        details = {"recipients": totals["goods"], "due": await _find_deadline(work, payer, "goods")}
        groups.append(build_work_group("goods", [office.model_copy(update=details)], work.now))
    return groups


async def _find_deadline(work: UnitOfWork, payer: PayingProvider, category: EntitlementCategory) -> datetime | None:
    due = await query_earliest_payment_deadline(work.store, payer.code, payer.today, category)
    return due and due.astimezone(payer.zone)


async def _load_pay_lists_to_send(work: UnitOfWork, payer: PayingProvider) -> WorkGroup:
    items = [
        WorkItem(provider=payer.code, pay_list=one.number, recipients=one.people, sum=one.sum or None)
        for one in await list_pay_lists_to_send(work, payer.code)
    ]
    return build_work_group("pay-list-to-send", items, work.now)


async def _load_overdue_debts(work: UnitOfWork, identity: CallerIdentity, payer: PayingProvider) -> WorkGroup:
    party_keys = await load_ids_that_make_official_a_party(work, identity.caller.account)
    rows = await query_overdue_demands(work.store, payer.code, work.now, party_keys, MAX_ITEMS_PER_GROUP)
    cases = await load_case_excerpts(work, (row["application"] for row in rows))
    items = [
        WorkItem(
            provider=payer.code,
            application=row["application"],
            number=cases[row["application"]].registered.number,
            name=get_applicant_name(cases[row["application"]]),
            sum=f"{row['owed']:.2f}",
            due=row["due"].astimezone(payer.zone),
        )
        for row in rows
    ]
    total = rows[0]["total"] if rows else 0
    return WorkGroup(kind="debt", count=total, late=total, items=items)
