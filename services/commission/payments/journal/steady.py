"""Posts a pay list's payment, or its confirmation, from the benefit's stored entries instead of replaying it.

This holds for a benefit that has no successor and no finding, and has only been granted, recalculated and paid.
"""

from collections import Counter
from collections.abc import Collection, Mapping
from decimal import Decimal
from typing import Any

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import total
from services.commission.payments.journal.entries import Entry
from services.commission.payments.journal.posting import Fund, build_entry, describe_event
from services.commission.payments.journal.projections import JOURNAL_NAME, load_funds
from services.commission.payments.journal.sources import Step, get_touched_name, parse_event
from services.commission.payments.outcome.domain import PaymentOutcomes
from shared.case.loading import load_regulation_editions
from shared.contracts.intake import ApplicantErased
from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.node import ServiceNode
from shared.kernel.projections.fold import serialize_rows
from shared.kernel.projections.shortcut import leave_to_fold_on_error
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import SubscriptionBatch
from shared.procedure.editions import PublishedEdition

AGGREGATE_BY_EVENT_TYPE: Mapping[str, type[Aggregate]] = {
    "entitlement.paid": Entitlement,
    "payment-outcomes.reported": PaymentOutcomes,
}
COPIED_COLUMNS = ("provider", "procedure", "edition", "benefit", "chain", "application", "key", "payee")


async def post_steady_payments(
    node: ServiceNode, batch: SubscriptionBatch, subjects: Collection[str]
) -> dict[str, str]:
    """Return the new entry, as JSON, of each subject whose only event in the batch needs no replay."""
    counts = Counter(map(get_touched_name, batch.rows))
    rows = {
        name: row
        for row in batch.rows
        if row.type in AGGREGATE_BY_EVENT_TYPE
        and (name := get_touched_name(row))
        and name in subjects
        and counts[name] == 1
    }
    if not rows or any(row.type == ApplicantErased.name() for row in batch.rows):
        return {}
    funds = await load_funds(node.store.pool, {subject: row.position for subject, row in rows.items()})
    keys = await node.vault.load_keys(own[0]["payee"] for own in funds.values())
    editions = await load_regulation_editions(node.store, {own[0]["edition"] for own in funds.values()})
    posted = {}
    for subject, own in funds.items():
        if keys.has_key(own[0]["payee"]) and all(fund["is_plain"] for fund in own):
            with leave_to_fold_on_error(JOURNAL_NAME):
                row = rows[subject]
                step = Step(row, parse_event(node.service.event_registry, keys, AGGREGATE_BY_EVENT_TYPE[row.type], row))
                is_payment = isinstance(step.event, Entitlement.BenefitPaid)
                if entry := _post_payment(step, own, editions) if is_payment else _post_confirmation(step, own):
                    [posted[subject]] = serialize_rows([{"subject": subject, **entry._asdict()}])
    return posted


def _post_payment(step: Step, funds: list[EventRow], editions: Mapping[str, PublishedEdition]) -> Entry | None:
    """With several funds, the first one with money due must be that of the paid months' year."""
    event, last = step.event, funds[0]
    fund = next((fund for fund in funds if fund["due"]), None)
    if not (event.order and event.sums and fund) or event.refunds or total(event.sums) > fund["due"]:
        return None
    if len(funds) > 1 and {month.year for month in event.sums} != {fund["fund_year"]}:
        return None
    day = editions[last["edition"]].edition.provider_calendar.to_local_date(event.at)
    fields: dict[str, Any] = _describe(step, last) | {"day": day, "payment": last["payment"] + 1}
    return build_entry(step, "sent", Fund(fund["fund_year"], fund["is_fund_budgeted"]), total(event.sums), **fields)


def _post_confirmation(step: Step, funds: list[EventRow]) -> Entry | None:
    """Confirmations also fill the funds in order, so with several funds no earlier payment may lack its own."""
    event, last = step.event, funds[0]
    if event.outcome != "paid" or event.order != last["order_path"] or last["is_confirmed"] or last["parts"] != 1:
        return None
    if len(funds) > 1 and sum((abs(fund["unconfirmed"]) for fund in funds), Decimal(0)) != last["sum"]:
        return None
    fields = _describe(step, last) | {"day": event.on, "payment": last["payment"]}
    return build_entry(step, "paid", Fund(last["year"], last["is_budgeted"]), last["sum"], **fields)


def _describe(step: Step, last: EventRow) -> dict[str, Any]:
    return {name: last[name] for name in COPIED_COLUMNS} | describe_event(step.event) | {"order_path": step.event.order}
