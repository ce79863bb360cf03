"""Recalculates provisional months when the figure that they have waited for is entered, or arrives in a file."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from functools import partial
from hashlib import sha256
from uuid import UUID

from pydantic_core import from_json

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import (
    collect_covered_months,
    find_earlier_grants,
    find_kept_months_with_moved_members,
)
from services.commission.benefits.entitlement.indexation_queue import (
    IndexationQueue,
    list_provisional_months,
    load_indexation_queue,
)
from services.commission.benefits.entitlement.payment_handlers import (
    iter_entitlements_with_cases,
)
from services.commission.benefits.entitlement.schedule import (
    CALCULATION_OBSTACLES,
    add_departing_payments,
    calculate_payments,
    create_recalculator,
    replace_schedule,
    select_payable_months,
)
from services.commission.benefits.entitlement.updates import (
    make_change_that_may_cause_debt,
    reapply_reasons_to_stop_benefit,
)
from shared.case.case import Case
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.figures import build_subject_id_for_reference_amounts, collect_reference_amounts
from shared.case.money.payment_status import list_covered_months
from shared.case.money.recalculations import find_household_of_month, list_calculations_in_force
from shared.contracts.calculation import CalculatedPayment, Calculation
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.commands.cache import rotate_cache_generations
from shared.kernel.commands.chunks import split_into_chunks
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.procedure.calculation import calculate_grant
from shared.procedure.figures import OperatorEnteredReferenceAmounts, load_reference_amounts


async def when_figure_is_entered_then_index_benefits(work: UnitOfWork, row: EventRow) -> None:
    await _index_next_benefits(work, (row.subject or "").removeprefix(build_subject_id_for_reference_amounts("")))


async def when_benefit_is_indexed_then_index_next(work: UnitOfWork, row: EventRow) -> None:
    act = (await load_case(work, row.subject or "")).edition.act.code
    await _index_next_benefits(work, act)


def has_batch_in_commit(work: UnitOfWork, queue: Aggregate) -> bool:
    """Return whether one reaction has both advanced the queue and recalculated a benefit, whose event starts the next batch.

    The reactions to several events share one commit, which would grow if each of them took another batch.
    """
    causes = {from_json(row.meta).get("cause") for row in work.pending_rows if row.stream == queue.id}
    changes = (row for row in work.pending_rows if row.type == BenefitRecalculated.name())
    return any(from_json(row.meta).get("cause") in causes for row in changes)


async def index_by_figures_in_files(node: ServiceNode) -> None:
    """A process reads the files of figures only once, so this runs only at its start."""
    acts = {
        edition.act.code
        for edition in await load_regulation_edition_contents(node.store)
        if edition.procedure.gives and any(benefit.indexed for benefit in edition.procedure.gives.what)
    }
    for act in sorted(acts):
        await node.execute_command(partial(_index_waiting_benefits, act=act), SYSTEM_ACTOR)


def compute_digest_of_figure_files() -> str:
    figures = load_reference_amounts()
    values = sorted(f"{code} {day} {one.tenge}" for code in figures for day, one in figures[code].since.items())
    return sha256("\n".join(values).encode()).hexdigest()


async def _index_waiting_benefits(work: UnitOfWork, act: str) -> str:
    queue = await load_indexation_queue(work, act)
    if queue.waiting and (digest := compute_digest_of_figure_files()) != queue.files_digest:
        queue.change_files(digest)
    if queue.waiting:  # This also resumes an indexation whose last event was parked.
        await _index_next_benefits(work, act)
    return act


async def _index_next_benefits(work: UnitOfWork, act: str) -> None:
    """Work from the queue and all stored figures, so that the order and repetition of events do not matter."""
    queue = await load_indexation_queue(work, act)
    if has_batch_in_commit(work, queue):
        return
    rows = await work.load_events(build_subject_id_for_reference_amounts(act))
    if len(rows) > queue.entries:
        queue.count_figures(len(rows))
    entered = collect_reference_amounts(rows)
    for chunk in split_into_chunks(queue.list_outdated_applications()):
        if await _are_all_still_waiting(work, chunk, entered):
            queue.keep_benefits(tuple(chunk))
        elif await _index_chunk(work, queue, chunk, entered):
            break
    work.save_aggregate(queue)


async def _are_all_still_waiting(
    work: UnitOfWork, applications: Sequence[UUID], entered: OperatorEnteredReferenceAmounts
) -> bool:
    """An unrelated figure takes one commit through the whole queue. A rehearsal leaves it no keys or versions to keep."""
    rehearsal = work.begin_rehearsal()
    async for case, entitlement in iter_entitlements_with_cases(rehearsal, applications):
        has_changed, is_waiting = await _index_benefit(rehearsal, case, entitlement, entered)
        if has_changed or not is_waiting:
            return False
    return True


async def _index_chunk(
    work: UnitOfWork, queue: IndexationQueue, applications: Sequence[UUID], entered: OperatorEnteredReferenceAmounts
) -> bool:
    """Return whether any benefit has changed."""
    has_any_changed = False
    async for case, entitlement in iter_entitlements_with_cases(work, applications):
        has_changed, is_waiting = await _index_benefit(work, case, entitlement, entered)
        has_any_changed |= has_changed
        if is_waiting:
            queue.add_benefit(case.application, queue.entries)
        else:
            queue.remove_benefit(case.application)
    rotate_cache_generations()  # No chunk is read again, so earlier ones would only fill the cache.
    return has_any_changed


async def _index_benefit(
    work: UnitOfWork, case: Case, entitlement: Entitlement, entered: OperatorEnteredReferenceAmounts
) -> tuple[bool, bool]:
    """Return whether the benefit has changed, and whether it still waits for a figure.

    A month that cannot be recalculated stays provisional, so that one benefit does not hold up the others.
    """
    if entitlement.annulled or entitlement.gives.schedule is None:
        return False, False
    if entitlement.replaced_by:  # The successor's decision can still be taken back.
        return False, True
    before, is_waiting, calculations = entitlement.gives, False, list_calculations_in_force(case)
    for (since, used), until in zip(calculations.items(), [*list(calculations)[1:], date.max], strict=False):
        months = {month for month in list_provisional_months(entitlement.gives, used) if since <= month < until}
        is_settled = not months
        with suppress(*CALCULATION_OBSTACLES):
            is_settled = is_settled or await _index_months(work, case, entitlement, used, months, entered)
        is_waiting |= not is_settled
    return entitlement.gives != before, is_waiting


async def _index_months(
    work: UnitOfWork,
    case: Case,
    entitlement: Entitlement,
    used: Calculation,
    months: set[date],
    entered: OperatorEnteredReferenceAmounts,
) -> bool:
    """Replace the months whose figures are now known, with the answers that were `used`. Return whether that is all."""
    gives, definition = entitlement.gives, get_benefit_definition(case.procedure, entitlement.gives)
    calculated = calculate_payments(
        case, gives, create_recalculator(case, used, used.answers, entered, months.__contains__), used.starts_on
    )
    household = find_household_of_month(case, min(months, default=date.min))
    grants = await find_earlier_grants(work, case, definition, used.answers, household)
    frozen = await find_kept_months_with_moved_members(work, case, entitlement, grants)
    calculated = [payment for payment in calculated if payment.month not in frozen]
    # A stopped month is indexed even if another grant has taken it, because it may still be resumed.
    own = entitlement.months_covered_by_benefit | list_covered_months(gives, entitlement.months)
    payable = select_payable_months(case, definition, calculated, collect_covered_months(grants) - own)
    known = {payment.month: payment for payment in payable if not payment.provisional}
    for minimum in gives.schedule or ():
        if minimum.kept and minimum.month in known and Decimal(minimum.sum) >= Decimal(known[minimum.month].sum):
            known[minimum.month] = minimum
    kept: list[CalculatedPayment] = [payment for payment in gives.schedule or () if payment.month not in known]
    if (indexed := replace_schedule(gives, [*kept, *known.values()])) != gives:
        calculator = create_recalculator(case, used, used.answers, entered, known.__contains__)
        calculation = calculate_grant(calculator, gives.what, used.starts_on)
        payments = calculate_payments(case, gives, calculator, used.starts_on, calculation)
        change = BenefitRecalculated(
            happened_at=work.now,
            since=min(known),
            gives=indexed,
            calculation=add_departing_payments(calculation, payments, calculator.figures.values()),
            is_indexation=True,
        )
        work.record_integration_event(case.subject, await apply_recalculation(work, entitlement, change))
        await reapply_reasons_to_stop_benefit(work, case, entitlement)
    return len(known) == len(payable)


async def apply_recalculation(
    work: UnitOfWork, entitlement: Entitlement, change: BenefitRecalculated
) -> BenefitRecalculated:
    """Replace the entitlement's payments, and return the event to publish. An indexation is due by law, so it may overdraw."""
    gives = change.gives
    assert gives
    chain = await load_chain(work, await load_case(work, entitlement.application), entitlement)

    def recalculate(_: Sequence[Entitlement], member: Entitlement) -> None:
        member.recalculate(gives, work.actor.account, work.now, is_undoing=change.undoes is not None)

    await make_change_that_may_cause_debt(work, entitlement, recalculate, may_overdraw=change.is_indexation)
    owed = sum(member.overpaid_amount for member in chain.entitlements)
    return change.model_copy(update={"standing": entitlement.payment_status, "owed_in_all": f"{owed:.2f}"})
