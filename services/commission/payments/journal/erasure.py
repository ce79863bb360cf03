"""Keeps an erased payee's money in the journal, as monthly totals that name nobody.

The key is gone by then, so the totals come from the stored entries. Those may be missing, because the erasure preceded
the journal, or lack the last events. They are therefore completed from two facts: the budgets' events survive an
erasure, and nobody is erased while money is due or owed.
"""

from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from uuid import UUID, uuid4

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.payments.journal.domain import ErasedSubject, KeptTotals
from services.commission.payments.journal.entries import FIGURES, RESERVED, UNKNOWN_BENEFIT, ZERO, EntryKind, Total
from services.commission.payments.journal.lists import find_sum_in_list_payment, get_fund_of_list
from services.commission.payments.journal.posting import Fund, Sums, add_sums, get_fund_of_budget
from services.commission.payments.journal.projections import load_totals_of_subject
from services.commission.payments.journal.sources import Sources
from shared.case.case import Case
from shared.case.money.recalculations import get_benefit_of_list
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork


async def keep_totals(work: UnitOfWork, sources: Sources, subject: str) -> str:
    if await work.find_aggregate(ErasedSubject, ErasedSubject.create_id(UUID(subject))):
        return subject
    case, totals = sources.list_cases(subject)[-1], await load_totals_of_subject(work.store.pool, subject)
    if rows := sources.list_rows(subject):
        month = sources.find_day(subject, rows[-1], case).replace(day=1)
        benefit = totals[-1].benefit if totals else _get_public_benefit(case)
        totals += [
            Total(*fund, month, case.registered.procedure, case.digest, benefit, kind, amount)
            for fund, kind, amount in _iter_missing_sums(totals, *_find_final_sums(sources, subject, case))
            if amount
        ]
    if totals:
        await work.load_person_keys([derive_provider_encryption_key_id(case.registered.provider)])
        work.save_aggregate(KeptTotals(uuid4(), case.registered.provider, tuple(totals)))
    work.save_aggregate(ErasedSubject(UUID(subject)))
    return subject


def _get_public_benefit(case: Case) -> str:
    if case.procedure.people:
        return get_benefit_of_list(case).what
    return UNKNOWN_BENEFIT if case.procedure.gives else ""


def _iter_missing_sums(totals: list[Total], reserved: Sums, due: Sums) -> Iterator[tuple[Fund, EntryKind, Decimal]]:
    """Yield what brings the totals to these sums, with nothing owed. A fund that `reserved` lacks keeps its own."""
    for fund in sorted({*reserved, *(Fund(total.year, total.is_budgeted) for total in totals)}):
        own = [total for total in totals if (total.year, total.is_budgeted) == fund]
        repaid = FIGURES["owed"].add_up(own)
        committed = reserved[fund] - RESERVED.add_up(own) + repaid if fund in reserved else ZERO
        yield fund, "repaid", repaid
        yield fund, "committed", committed
        yield fund, "sent", FIGURES["due"].add_up(own) + committed - due.get(fund, ZERO)


def _find_final_sums(sources: Sources, subject: str, case: Case) -> tuple[Sums, Sums]:
    """Return what the subject's entries must reserve and leave due, by fund."""
    if subject not in sources.applications[subject]:
        return _find_final_sums_of_listed_person(sources, subject, case)
    reserved: Sums = {}
    for application in sources.applications[subject]:
        shares: dict[Fund, Decimal] = {}
        for row, event in sources.parse(YearlyBudget, f"shares:{application}"):
            fund, amount = get_fund_of_budget(row.stream), Decimal(event.sum)
            if isinstance(event, YearlyBudget.GrantShareSet):
                shares[fund] = amount if event.is_final else ZERO
            else:
                shares[fund] = shares.get(fund, ZERO) + (amount if row.type == "budget.reserved" else -amount)
        reserved = add_sums(reserved, shares)
    return reserved, {}


def _find_final_sums_of_listed_person(sources: Sources, subject: str, case: Case) -> tuple[Sums, Sums]:
    """A budget's events name only the list. Its sum is public, and the kinds of events tell whether the person kept it.

    They cannot tell how much was written off or recalculated, so the stored entries then stand.
    """
    steps = sources.parse(Entitlement, f"entitlement:{subject}")
    events = [step.event for step in steps]
    count, is_paid_with_list = Counter(map(type, events)), events[0].share.paid_at is not None
    sent = is_paid_with_list + count[Entitlement.BenefitPaid] + count[Entitlement.ReturnCancelled]
    is_repaid = count[Entitlement.OverpaymentRepaid] > count[Entitlement.RepaymentCancelled]
    is_stopped = count[Entitlement.BenefitStopped] > count[Entitlement.BenefitResumed]
    is_kept = sent > count[Entitlement.PaymentReturnedByBank] and not (is_stopped and is_repaid)
    fund = get_fund_of_list(case)
    each = find_sum_in_list_payment(sources, case, steps[0].row.position)
    is_written_off = count[Entitlement.DebtWrittenOff] > count[Entitlement.WriteOffCancelled]
    reserved = {} if is_written_off or count[Entitlement.BenefitRecalculated] else {fund: ZERO if is_kept else -each}
    return reserved, {fund: ZERO if is_paid_with_list else -each}
