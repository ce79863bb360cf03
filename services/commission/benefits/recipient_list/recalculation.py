"""Brings a list of recipients to a corrected MCI.

An unpaid list is simply paid at the new sum. On a paid list, each person gets a separate `Entitlement` for the difference,
one batch at a time. Nobody's sum falls below what was sent to them.
"""

from collections.abc import Sequence
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.entitlement.chain_changes import ReservationChange
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import total
from services.commission.benefits.entitlement.payee import find_reason_payment_cannot_be_sent, get_payee
from services.commission.benefits.entitlement.rebalancing import add_reservations
from services.commission.benefits.entitlement.updates import (
    adjust_money_reserved_in_budgets,
    load_benefit_recipients,
    reapply_reasons_to_stop_benefit,
)
from services.commission.benefits.recipient_list.handlers import calculate_recipient_list_payment
from services.commission.benefits.recipient_list.refusals import PaidListNotLowered, RecipientListStillBeingProcessed
from services.commission.benefits.recipient_list.shares import (
    CHANGED_SHARES_SQL,
    find_or_build_listed_person_entitlement,
    get_benefit_of_one_person,
    get_budget_of_list,
    load_recipient_list_payment,
)
from services.commission.benefits.recipient_list.unbanked import load_granted_people
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.list_benefits import list_recalculations_of_list
from shared.case.money.recalculations import get_benefit_of_list
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.people import ListRecalculated, PeopleProposed, PeopleRecalculated, part_of
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


async def change_sum_of_list(work: UnitOfWork, case: Case, gives: Giving, by: UUID) -> None:
    """The new sum is due by law, so it may overdraw. Raises RecipientListStillBeingProcessed or PaidListNotLowered."""
    payment = await load_recipient_list_payment(work, case)
    present = get_benefit_of_list(case)
    if payment.paid_at:
        gives = max(gives, payment.get_benefit(case), key=_get_sum)
    if gives == present:
        raise PaidListNotLowered
    added = Decimal(0)
    if not payment.paid_at:
        if (due := await calculate_recipient_list_payment(work, case)) is None:
            raise RecipientListStillBeingProcessed
        added = (_get_sum(gives) - _get_sum(present)) * due.people
    payment.recalculate(gives, f"{added:.2f}", by, work.now)
    work.save_aggregate(payment)
    if budget := get_budget_of_list(case):
        change = ReservationChange(case.application, gives, {}, {budget: added}, may_overdraw=True)
        await adjust_money_reserved_in_budgets(work, change)
    if not payment.paid_at:
        await _recalculate_separate_shares(work, case, gives)


async def when_paid_list_is_recalculated_then_update_next_batch(work: UnitOfWork, row: EventRow) -> None:
    if row.type == PeopleRecalculated.name():
        done = PeopleRecalculated.model_validate_json(row.data)
        await _update_batch(work, await load_case(work, done.application), done.part + 1)
    elif ListRecalculated.model_validate_json(row.data).follows_payment:
        await _update_batch(work, await load_case(work, row.subject or ""), 1)


async def _update_batch(work: UnitOfWork, case: Case, part: int) -> None:
    ordinal = len(list_recalculations_of_list(case))
    subject = part_of(case.application, part)
    rows = (row for row in await work.load_events(subject) if row.type == PeopleRecalculated.name())
    is_done = any(work.parse_event(PeopleRecalculated, row).ordinal == ordinal for row in rows)
    if is_done or part > _count_batches(case):
        return
    people = await load_granted_people(work, case, part)
    await load_benefit_recipients(work, case.registered.provider, [person.mark for person in people])  # in one query
    shares = [await find_or_build_listed_person_entitlement(work, case, part, person) for person in people]
    await _recalculate_shares(work, case, shares, get_benefit_of_list(case))
    done = PeopleRecalculated(happened_at=work.now, application=case.application, part=part, ordinal=ordinal)
    work.record_integration_event(subject, done)


async def _recalculate_shares(work: UnitOfWork, case: Case, shares: Sequence[Entitlement], gives: Giving) -> None:
    """Change the budget once for all of them, so that its stream does not grow with the list."""
    versions = _list_versions_from(case, gives)
    right = {one.key: _choose_version(one, versions) for one in shares}
    outdated = [
        one for one in shares if one.gives != right[one.key] and not get_payee(case, one).is_personal_data_erased
    ]
    reserved = add_reservations(outdated)
    for entitlement in outdated:
        assert entitlement.share
        await work.load_stream_version_before_append(part_of(case.application, entitlement.share.part))
        entitlement.recalculate(right[entitlement.key], None, work.now)
        if find_reason_payment_cannot_be_sent(case, entitlement):
            entitlement.tell_recipient_of_hold(work.now)
        work.save_aggregate(entitlement)
    change = ReservationChange(case.application, gives, reserved, add_reservations(outdated), may_overdraw=True)
    await adjust_money_reserved_in_budgets(work, change)
    for entitlement in outdated:
        await reapply_reasons_to_stop_benefit(work, case, entitlement)


def _list_versions_from(case: Case, gives: Giving) -> list[Giving]:
    """Return one person's new benefit, and then the higher ones that the list has had."""
    decision = case.get_latest_event(ApplicationDetermined)
    earlier = [decision and decision.gives, *(change.gives for change in list_recalculations_of_list(case))]
    higher = sorted((one for one in earlier if one and _get_sum(one) > _get_sum(gives)), key=_get_sum)
    return [get_benefit_of_one_person(one) for one in (gives, *higher)]


def _choose_version(share: Entitlement, versions: Sequence[Giving]) -> Giving:
    """A person keeps what was sent under a higher sum. Money that was sent twice does not count."""
    sent = min(total(share.balance.paid), _get_sum(share.gives))
    return next(one for one in versions if _get_sum(one) >= sent)


def _get_sum(gives: Giving) -> Decimal:
    return Decimal(gives.sum)


async def _recalculate_separate_shares(work: UnitOfWork, case: Case, gives: Giving) -> None:
    batches = [part_of(case.application, part) for part in range(1, _count_batches(case) + 1)]
    rows = await work.store.pool.fetch(CHANGED_SHARES_SQL, batches)
    streams = sorted(Entitlement.create_id(UUID(row["key"])) for row in rows)
    async for chunk in iter_releasing_chunks(work, streams):
        await work.prefetch_events((), chunk)
        shares = [await work.load_aggregate(Entitlement, stream) for stream in chunk]
        await _recalculate_shares(work, case, shares, gives)


def _count_batches(case: Case) -> int:
    listed = case.get_latest_event(PeopleProposed)
    return listed.parts if listed else 0
