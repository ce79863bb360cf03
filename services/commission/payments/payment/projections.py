"""The read model of entitlements that are still to be paid, were stopped or have a debt.

It finds them, and holds what only a whole case can tell about them. The amount to pay always comes from the entitlement itself.
"""

from collections.abc import Collection, Mapping
from datetime import date, datetime
from decimal import Decimal
from typing import Any, Literal, NamedTuple
from uuid import UUID

from pydantic_core import from_json

from services.commission.benefits.entitlement.returned_accounts import (
    JOIN_GRANT_AND_REGISTRATION_SQL,
    PAYEE_PSEUDONYM_SQL,
)
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.case import Case
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.money.carry_out import build_payment_deadline_response_fields
from shared.case.money.payment_details import get_payment_details
from shared.case.money.payment_status import (
    ZERO_TENGE,
    calculate_payment_status,
    get_granted_benefit,
    get_latest_payment_change_per_recipient,
    is_granted_in_kind,
)
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_reminder_or_confirmation
from shared.case.steady_payments import SteadyPayments
from shared.contracts.commission import ApplicationDetermined, PaymentMade
from shared.contracts.money import ShareChanged, Standing
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.topics import collect_event_names
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.totals import Totals
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text not null, entitlement uuid not null, provider text not null, number text not null, sums numeric[] not null,
  has_details boolean not null,
  goods boolean not null, due date[] not null, owed numeric not null, stopped boolean not null, changed timestamptz not null,
  person uuid not null, is_disputed boolean not null, pay_by json,
  first_due timestamptz, -- the deadline in `pay_by`, unless the payment is held
  primary key (subject, entitlement)
);
create index on {table}(provider, number, entitlement);
create index on {table}(entitlement);
create index on {table}(provider, first_due) where first_due is not null;
create index on {table}(provider) where not (has_details or goods)"""
ENTITLEMENT_TOTALS = Totals(
    """{rows} left join lateral (
      select *, row_number() over (order by day) > 1 as is_later from unnest(due, sums) as month(day, unpaid)
    ) month on true, lateral (select (is_later is not true)::int as once) counted""",
    keys={"provider": "provider", "day": "day", "goods": "goods"},
    sums={
        "entries": "1",
        "unpaid": "coalesce(unpaid, 0)",
        "entitlements": "once",
        "stopped": "once * stopped::int",
        "owing": "once * (owed > 0)::int",
        "owed": "once * owed",
        "disputed": "once * is_disputed::int * owed",
    },
)
"""The unpaid sums by the day on which they become due. An entitlement itself counts once, on its first such day."""
HAS_PAYMENT_DETAILS_SQL = (
    "(has_details or exists(select from events where stream = 'entitlement:' || entitlement"
    " and (type in ('entitlement.account-named', 'entitlement.details-set')"
    " or version = 1 and data::jsonb #>> '{share,of,account}' is not null)))"
)
HAS_RETURNED_PAYMENT_SQL = (
    # Returns are rare. The first condition reads their index once, and spares every other entitlement a lookup.
    "('entitlement:' || entitlement in ("
    "select stream from events where type in ('entitlement.sent-back', 'entitlement.account-held'))"
    " and coalesce((select type in ('entitlement.sent-back', 'entitlement.account-held')"
    " from events where stream = 'entitlement:' || entitlement"
    " and (type in ('entitlement.account-named', 'entitlement.details-set', 'entitlement.paid', 'entitlement.account-held',"
    " 'entitlement.hold-lifted')"
    " or type = 'entitlement.sent-back' and data::jsonb ->> 'details_changed' is distinct from 'true'"
    " and data::jsonb ->> 'was_skipped' is distinct from 'true')"
    " order by version desc limit 1), false))"
)
"""The SQL condition that an entitlement is on hold because the bank returned a payment.

It is the equivalent of `Entitlement.has_returned_payment`. Like `HAS_PAYMENT_DETAILS_SQL`, it reads the event store,
because earlier releases published no integration event when a bank account was entered.
"""
BANK_TRANSFER_READINESS_SQL = f"""case
  when months = 0 or goods then null
  when not {HAS_PAYMENT_DETAILS_SQL} then 'unbanked'
  when {HAS_RETURNED_PAYMENT_SQL} then 'returned'
  else 'payable' end"""
"""Says whether the money that is due can be sent to the bank, or why not. It is null if no money is due."""
EntitlementCategory = Literal["due", "payable", "unbanked", "returned", "goods", "running", "stopped", "owing"]
SQL_FILTER_BY_ENTITLEMENT_CATEGORY: Mapping[EntitlementCategory, str] = {
    "due": "months > 0 and not goods",
    "payable": "transfer_state = 'payable'",
    "unbanked": "transfer_state = 'unbanked'",
    "returned": "transfer_state = 'returned'",
    "goods": "months > 0 and goods",
    "running": "due <> '{}'",
    "stopped": "stopped",
    "owing": "owed > 0",
}
JOIN_SUM_AND_TRANSFER_STATE_SQL = (
    ", lateral"
    " (select count(*) as months, sum(unpaid) as sum from unnest(due, sums) as month(day, unpaid) where day <= $2) by_today,"
    # Without `offset 0`, PostgreSQL would repeat the state's lookups wherever a query uses the column.
    f" lateral (select {BANK_TRANSFER_READINESS_SQL} as transfer_state offset 0) transfer"
)
FROM_PROVIDER_ENTITLEMENTS_SQL = f"from views.entitlements{JOIN_SUM_AND_TRANSFER_STATE_SQL} where provider = $1"
FROM_POSSIBLY_HELD_ENTITLEMENTS_SQL = f"""from (
  select * from views.entitlements where provider = $1 and not (has_details or goods)
  union all
  select entitlements.* from (
    select distinct stream from events where type in ('entitlement.sent-back', 'entitlement.account-held')
  ) returned, lateral (
    select * from views.entitlements where entitlement = split_part(stream, ':', 2)::uuid offset 0
  ) entitlements where provider = $1 and has_details
) possibly_held{JOIN_SUM_AND_TRANSFER_STATE_SQL}"""
"""Reads only the few entitlements that can be `unbanked` or `returned`."""
BENEFITS_ON_HOLD_WITHOUT_NOTICE_SQL = (
    # `case` makes PostgreSQL look up the events only for the few benefits that are on hold.
    f"select entitlement {FROM_POSSIBLY_HELD_ENTITLEMENTS_SQL} where case when transfer_state in ('unbanked', 'returned')"
    " then (select type from events where stream = 'entitlement:' || entitlement"
    " and type in ('entitlement.held', 'entitlement.details-set', 'entitlement.paid', 'entitlement.hold-lifted')"
    " order by version desc limit 1)"
    " is distinct from 'entitlement.held' end limit $3"
)
PAYABLE_ENTITLEMENTS_OF_PEOPLE_SQL = (
    f"select entitlement, {PAYEE_PSEUDONYM_SQL} as mark"
    f" from (select entitlement, 'entitlement:' || entitlement as stream {FROM_PROVIDER_ENTITLEMENTS_SQL}"
    f" and {SQL_FILTER_BY_ENTITLEMENT_CATEGORY['payable']}) chosen"
    f" {JOIN_GRANT_AND_REGISTRATION_SQL} where {PAYEE_PSEUDONYM_SQL} = any($3::text[])"
)
CONTRADICTED_RETURNS_SQL = f"""select distinct split_part(chosen.stream, ':', 2)::uuid as entitlement
  from (
    select distinct on (stream, data::jsonb -> 'ordinal') stream, type from events
    where stream in (select stream from events where type in ('entitlement.sent-back', 'entitlement.account-held'))
      and type in ('entitlement.sent-back-contradicted', 'entitlement.sent-back-confirmed', 'entitlement.sent-back-undone')
    order by stream, data::jsonb -> 'ordinal', version desc
  ) chosen {JOIN_GRANT_AND_REGISTRATION_SQL}
  where chosen.type = 'entitlement.sent-back-contradicted' and registered.data::jsonb ->> 'provider' = $1 order by 1"""
PAYMENT_TOTALS_SQL = f"""select *, due - unbanked - returned as payable, sum - held_sum as payable_sum from (
  select count(*) filter (where transfer_state = 'unbanked') as unbanked,
    count(*) filter (where transfer_state = 'returned') as returned, coalesce(sum(sum), 0) as held_sum
  {FROM_POSSIBLY_HELD_ENTITLEMENTS_SQL} where transfer_state in ('unbanked', 'returned')
) held, (
  select coalesce(sum(entitlements) filter (where day <= $2 and not goods), 0)::int as due,
    coalesce(sum(entitlements) filter (where day <= $2 and goods), 0)::int as goods,
    coalesce(sum(entitlements) filter (where day is not null), 0)::int as running,
    coalesce(sum(stopped), 0)::int as stopped, coalesce(sum(owing), 0)::int as owing,
    coalesce(sum(unpaid) filter (where day <= $2 and not goods), 0) as sum,
    coalesce(sum(owed), 0) as owed, coalesce(sum(disputed), 0) as disputed
  from views.entitlements_totals where provider = $1
) totals"""


class PaymentConditions(NamedTuple):
    """What a whole case says about its benefit. `pay_by` is a `PaymentDueResponse` whose reasons are not rendered yet."""

    is_disputed: bool
    pay_by: dict[str, Any] | None

    @classmethod
    def from_case(cls, case: Case) -> PaymentConditions:
        return cls(is_overpayment_debt_disputed(case), build_payment_deadline_response_fields(case, list))

    @property
    def running_deadline(self) -> datetime | None:
        return datetime.fromisoformat(self.pay_by["due"]) if self.pay_by and not self.pay_by["held"] else None


def is_entitlement_projection_event(row: EventRow) -> bool:
    return row.type == ShareChanged.name() or is_case_event(row)


def project_entitlements(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    entries = [
        {"entitlement": s.entitlement, "provider": s.provider, "number": s.number, "goods": s.goods}
        | {"person": s.person, "is_disputed": False}
        | _build_payment_status_columns(s.standing, s.happened_at, s.payment)
        for s in get_latest_payment_change_per_recipient(rows, context.keys).values()
        if context.keys.has_key(s.person)
    ]
    if any(row.type in collect_event_names(ApplicationDetermined) for row in rows):
        case = context.get_case("commission", subject, rows)
        if (gives := get_granted_benefit(case)) and (gives.payments or gives.schedule is not None):
            conditions = PaymentConditions.from_case(case)
            identity = {
                "entitlement": subject,
                "provider": case.registered.provider,
                "number": case.registered.number,
                "person": case.person,
                "first_due": conditions.running_deadline,
                **conditions._asdict(),
            }
            status = calculate_payment_status(case, gives)
            status_columns = _build_payment_status_columns(
                status,
                max(
                    case.events[row.id].at
                    for row in rows
                    if is_case_event(row) and not is_reminder_or_confirmation(row)
                ),
                get_payment_details(case),
            )
            entries.append({**identity, "goods": is_granted_in_kind(case), **status_columns})
    unsettled = (entry for entry in entries if entry["due"] or entry["stopped"] or entry["owed"] != ZERO_TENGE)
    return [{"subject": subject, **entry} for entry in unsettled]


def _build_payment_status_columns(
    status: Standing, changed: datetime, details: PaymentDetails | None
) -> dict[str, Any]:
    return {
        "has_details": details is not None,
        "due": status.due,
        "sums": [Decimal(amount) for amount in status.sums],
        "owed": status.owed,
        "stopped": status.ground is not None,
        "changed": changed,
    }


def remove_paid_months(rows: ReadModelRows, steady: SteadyPayments) -> ReadModelRows | None:
    before = steady.previous_payment.standing
    if len(rows) != 1 or before is None or rows[0]["due"] != [*map(str, before.due)]:
        return None
    [row] = rows
    for event in (steady.parse(new) for new in steady.new if not is_reminder_or_confirmation(new)):
        row = row | {"changed": max(event.at, datetime.fromisoformat(row["changed"])).isoformat()}
        if isinstance(event.body, PaymentMade) and event.body.standing:
            row |= {"due": event.body.standing.due, "sums": event.body.standing.sums}
    return [row]


ENTITLEMENTS_PROJECTION = Projection(
    "entitlements",
    CREATE_TABLE_SQL,
    is_entitlement_projection_event,
    load_projection_context,
    project_entitlements,
    person_column="person",
    fold_version=3,
    inputs_version=get_all_calendar_data_versions,
    totals=ENTITLEMENT_TOTALS,
    ignores=is_reminder_or_confirmation,
    on_steady=remove_paid_months,
)


async def query_payment_totals(store: EventStore, provider: str, today: date) -> dict[str, Any]:
    """Return a provider's payment totals, and the number of its entitlements in each category.

    `sum` is the amount due by today, and `payable_sum` is the part that can be sent. `owed` is the amount that
    recipients must repay.
    """
    [row] = await store.pool.fetch(PAYMENT_TOTALS_SQL, provider, today)
    return dict(row)


async def query_entitlements_in_category(
    store: EventStore, provider: str, today: date, category: EntitlementCategory, limit: int | None, skip: int = 0
) -> dict[UUID, PaymentConditions]:
    """Return one page of the provider's entitlements in a category, such as due or stopped, by key.

    They are sorted by case number. In the category `stopped`, the most recently changed come first.
    """
    order = "changed desc, number" if category == "stopped" else "number"
    query = (
        f"select entitlement, is_disputed, pay_by {FROM_PROVIDER_ENTITLEMENTS_SQL}"
        f" and {SQL_FILTER_BY_ENTITLEMENT_CATEGORY[category]} order by {order}, entitlement limit $3 offset $4"
    )
    return {
        row["entitlement"]: PaymentConditions(row["is_disputed"], row["pay_by"] and from_json(row["pay_by"]))
        for row in await store.pool.fetch(query, provider, today, limit, skip)
    }


async def query_earliest_payment_deadline(
    store: EventStore, provider: str, today: date, category: EntitlementCategory
) -> datetime | None:
    query = (
        f"select first_due {FROM_PROVIDER_ENTITLEMENTS_SQL} and first_due is not null"
        f" and {SQL_FILTER_BY_ENTITLEMENT_CATEGORY[category]} order by first_due limit 1"
    )
    due: datetime | None = await store.pool.fetchval(query, provider, today)
    return due


async def query_benefits_on_hold_without_notice(
    store: EventStore, provider: str, today: date, limit: int
) -> list[UUID]:
    """Return the keys of due entitlements that cannot be paid, and whose recipients have not been told so."""
    return [
        row["entitlement"]
        for row in await store.pool.fetch(BENEFITS_ON_HOLD_WITHOUT_NOTICE_SQL, provider, today, limit)
    ]


async def query_payable_entitlements_of_people(
    store: EventStore, provider: str, today: date, marks: Collection[str]
) -> dict[UUID, str]:
    """Return the keys of these people's payable entitlements, each with its recipient's pseudonym."""
    rows = await store.pool.fetch(PAYABLE_ENTITLEMENTS_OF_PEOPLE_SQL, provider, today, list(marks)) if marks else []
    return {row["entitlement"]: row["mark"] for row in rows}


async def query_contradicted_returns(store: EventStore, provider: str) -> list[UUID]:
    """Return the keys of the entitlements with a recorded return that the treasury contradicts."""
    return [row["entitlement"] for row in await store.pool.fetch(CONTRADICTED_RETURNS_SQL, provider)]
