"""Says why a month's sums are what they are."""

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import (
    ZERO,
    MonthlySums,
    add,
    cap,
    deduct,
    group_by_month,
)
from shared.case.case import Case
from shared.case.money.payment_status import get_granted_sum_by_month, get_titles_of_reasons_to_stop_benefit
from shared.case.money.recalculations import list_recalculations
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.money import PaymentWithheld
from shared.contracts.recalculations import BenefitRecalculated
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import load_display_names


class Reason(NamedTuple):
    """`code` names a text in `names/balance.yaml`."""

    month: date
    code: str
    values: dict[str, object]

    def render(self, language: Language) -> str:
        values = {name: _format_value(value) for name, value in self.values.items()}
        return load_display_names("balance")[self.code].render(language, values)


def _format_value(value: object) -> object:
    if isinstance(value, Decimal):
        return format_money(str(value))
    return f"{value:%d.%m.%Y}" if isinstance(value, date) else value


def explain_sums(code: str, sums: MonthlySums, **values: object) -> list[Reason]:
    return [Reason(month, code, {"sum": amount, **values}) for month, amount in sums.items()]


def explain_decisions(cases: Sequence[Case]) -> Iterator[Reason]:
    """Name each decision, recalculation and indexation in the months whose sums it has set."""
    before: MonthlySums = {}
    for case in cases:
        decision = case.get_latest_event(ApplicationDetermined)
        assert decision
        events: list[ApplicationDetermined | BenefitRecalculated] = [decision, *list_recalculations(case)]
        for event in events:
            after = get_granted_sum_by_month(event.gives) if event.gives else {}
            changed = {m: after.get(m, ZERO) for m in (*before, *after) if before.get(m) != after.get(m)}
            day = case.calendar.to_local_date(event.happened_at)
            if isinstance(event, ApplicationDetermined):
                yield from explain_sums("decided", changed, day=day, number=case.registered.number)
            elif event.reasons:
                yield from explain_sums("recalculated", changed, day=day, reasons=event.reasons.text)
            else:
                yield from explain_sums("indexed", changed, day=day)
            before = after


def explain_stop(case: Case, entitlement: Entitlement, lost: MonthlySums, language: Language) -> list[Reason]:
    ground = get_titles_of_reasons_to_stop_benefit(case, language).get(entitlement.payment_status.ground or "")
    return explain_sums("stopped", lost, ground=ground)


def explain_movements(case: Case, entitlement: Entitlement, balance: CaseBalance) -> Iterator[Reason]:
    returned = group_by_month((payment.month, payment.sum) for payment in entitlement.returned_payments)
    yield from explain_sums("returned", returned)
    for event in sorted(case.events.values(), key=lambda event: event.version):
        if isinstance(body := event.body, PaymentWithheld):
            values: dict[str, object] = {"day": case.calendar.to_local_date(event.at), "number": body.number}
            yield from (Reason(month, "withheld", values) for month in body.months)
    overpaid = deduct(balance.beyond_grant, add(balance.stopped, balance.voluntary_excess))
    # A successor may grant that money again, so the month need not be overpaid any more.
    given_back = (
        cap(overpaid, deduct(balance.settled, add(balance.refunded, balance.voluntary_excess)))
        if balance.is_replaced
        else {}
    )
    yield from explain_sums("given-back", given_back)
    yield from explain_sums("overpaid", deduct(overpaid, given_back))
    yield from explain_sums("refunded", balance.refunded)
    yield from explain_sums("refund", balance.refund)
    yield from explain_sums("unclaimed", cap(balance.unsettled, balance.unclaimed))


def explain_write_offs(grants: Sequence[tuple[Case, Entitlement]], balances: Sequence[CaseBalance]) -> Iterator[Reason]:
    unexplained = add(*(balance.written_off for balance in balances))
    for case, entitlement in grants:
        for write_off in entitlement.write_offs.values():
            day = case.calendar.to_local_date(write_off.at)
            yield from explain_sums("written-off", cap(write_off.sums, unexplained), day=day)
            unexplained = deduct(unexplained, write_off.sums)
