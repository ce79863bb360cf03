"""The read model behind the review of payments: changed or shared accounts, repeats, undone returns, departures, raises.

A subject is a case or a batch of a list. An account is stored encrypted with its holder's key, and compared by a digest
under the provider's key. A person's rows go when the person is erased.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID, uuid5

from pydantic_core import from_json

from shared.case.money.recalculations import iter_raises
from shared.case.steady_payments import SteadyPayments
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.sensitive import SensitiveModel
from shared.contracts.takeover import BenefitTakenOver
from shared.contracts.topics import collect_event_names
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.web.read_your_writes import wait_for_consistency_token

CREATE_TABLE_SQL = """create table {table}(
  subject text not null, provider text not null, application uuid not null, key uuid not null, person uuid not null,
  changed_at timestamptz, repeated_at timestamptz, undone_at timestamptz, departed_at timestamptz,
  raised_at timestamptz, surplus_at timestamptz, account uuid, sealed_account text, sealed_name text
);
create index on {table}(subject);
create index on {table}(person);
create index on {table}(provider, changed_at desc, key) where changed_at is not null;
create index on {table}(provider, repeated_at desc, key) where repeated_at is not null;
create index on {table}(provider, undone_at desc, key) where undone_at is not null;
create index on {table}(provider, departed_at desc, key) where departed_at is not null;
create index on {table}(provider, raised_at desc, key) where raised_at is not null;
create index on {table}(provider, surplus_at desc, key) where surplus_at is not null;
create index on {table}(account, person) where account is not null;
create trigger note_shared_accounts after insert on {table} referencing new table as added
  for each statement execute function public.note_shared_accounts()"""
RELEVANT_EVENT_NAMES = frozenset(
    {
        "ApplicantDetailsGiven",
        "PaymentDetailsChanged",
        *collect_event_names(ApplicationDetermined),
        "PaymentMade",
        "PeopleListed",
        "ShareChanged",
        "ContractBalanceChanged",
        "PaymentReturnCancelled",
        "BenefitRecalculated",
        "MoneyReturned",
    }
)
"""`ApplicationDetermined` may depart from a calculation. Earlier releases also published nothing else for an account."""
GRANTING_EVENT_CLASSES: dict[str, type[ApplicationDetermined | BenefitRecalculated]] = {
    "ApplicationDetermined": ApplicationDetermined,
    "BenefitTakenOver": BenefitTakenOver,
    "BenefitRecalculated": BenefitRecalculated,
}
APPLICANTS_SQL = """select subject, data::jsonb ->> 'provider' as provider,
  (data::jsonb #>> '{applicant,person}')::uuid as person
  from events where subject = any($1::text[]) and type = 'ApplicationRegistered'"""
ENTITLEMENT_EVENTS_SQL = """select stream, type, data, at from events where stream = any($1::text[])
  and type in ('entitlement.account-named', 'entitlement.details-set', 'entitlement.sent-back', 'entitlement.paid',
    'entitlement.sent-back-undone', 'entitlement.returned')
  order by stream, version"""
RECIPIENTS_SQL = """select application, key from views.payment_review
  where provider = $1 and {time} is not null order by {time} desc, key limit $2 offset $3"""
CHANGED_PAYMENT_DETAILS_SQL = RECIPIENTS_SQL.format(time="changed_at")
REPEATED_PAYMENTS_SQL = RECIPIENTS_SQL.format(time="repeated_at")
UNDONE_RETURNS_SQL = RECIPIENTS_SQL.format(time="undone_at")
DEPARTURES_SQL = RECIPIENTS_SQL.format(time="departed_at")
RAISES_SQL = RECIPIENTS_SQL.format(time="raised_at")
SURPLUSES_SQL = RECIPIENTS_SQL.format(time="surplus_at")
SHARED_ACCOUNTS_SQL = """select account, people from shared_accounts shared, lateral (
    select count(distinct person) as people from views.payment_review where account = shared.account
  ) holders where provider = $1 and people > 1 order by people desc, account limit $2 offset $3"""
ACCOUNT_HOLDERS_SQL = """select distinct on (person) application, person, sealed_account, sealed_name
  from views.payment_review where account = $1 order by person, application limit $2"""
NEWEST_EVENT_SQL = """select stream || '@' || version from events
  where subject is not null order by tx desc, position desc limit 1"""

SealedValue = dict[str, str]


class StoredEvent(NamedTuple):
    type: str
    data: str
    at: datetime
    meta: str = "{}"


class StoredRepayment(SensitiveModel):
    surplus: str | None = None


class Payee(NamedTuple):
    """An applicant or a listed person. `key` is their entitlement's key, and `listed` is their entry on the list."""

    key: UUID
    person: UUID
    listed: dict[str, Any]


class ReviewContext(NamedTuple):
    keys: KeyRing
    provider_by_application: dict[str, str]
    payees_by_subject: dict[str, list[Payee]]
    events_by_entitlement: dict[UUID, list[StoredEvent]]


async def load_review_context(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> ReviewContext:
    subjects = {row.subject or "" for row in rows}
    cases = await store.pool.fetch(APPLICANTS_SQL, [*{subject.partition(":")[0] for subject in subjects}])
    payees = {
        case["subject"]: [Payee(UUID(case["subject"]), UUID(str(case["person"])), {})]
        for case in cases
        if case["subject"] in subjects
    }
    for row in rows:
        if row.type == "PeopleListed" and row.subject:
            batch = from_json(row.data)
            application = UUID(batch["application"])
            payees[row.subject] = [
                Payee(uuid5(application, p["person"]), UUID(p["person"]), p) for p in batch["people"]
            ]
    everybody = [payee for group in payees.values() for payee in group]
    events: dict[UUID, list[StoredEvent]] = defaultdict(list)
    for found in await store.pool.fetch(ENTITLEMENT_EVENTS_SQL, [f"entitlement:{payee.key}" for payee in everybody]):
        events[UUID(found["stream"].partition(":")[2])].append(StoredEvent(found["type"], found["data"], found["at"]))
    providers = {case["subject"]: case["provider"] for case in cases}
    key_ids = {*(payee.person for payee in everybody), *map(derive_provider_encryption_key_id, providers.values())}
    return ReviewContext(await vault.load_keys(key_ids), providers, payees, dict(events))


def is_review_event(row: EventRow) -> bool:
    return row.type in RELEVANT_EVENT_NAMES


def project_review(subject: str, rows: list[EventRow], context: ReviewContext) -> ReadModelRows:
    application = subject.partition(":")[0]
    if (provider := context.provider_by_application.get(application)) is None:
        raise EventDependencyMissing(application)
    own = [StoredEvent(row.type, row.data, row.at, row.meta) for row in rows] if subject == application else []
    return [
        {"subject": subject, "provider": provider, "application": application, "key": payee.key, "person": payee.person}
        | finding
        for payee in context.payees_by_subject.get(subject, ())
        if context.keys.has_key(payee.person)
        for finding in _iter_findings(
            payee, [*own, *context.events_by_entitlement.get(payee.key, ())], provider, context.keys
        )
    ]


def _iter_findings(payee: Payee, events: list[StoredEvent], provider: str, keys: KeyRing) -> Iterator[dict[str, Any]]:
    changes = ("PaymentDetailsChanged", "entitlement.account-named", "entitlement.details-set")
    if changed_at := max((event.at for event in events if event.type in changes), default=None):
        yield {"changed_at": changed_at}
    if repeated_at := max(_iter_times_of_repeated_payments(events), default=None):
        yield {"repeated_at": repeated_at}
    if undone_at := max((event.at for event in events if _is_return_undone_by_official(event, keys)), default=None):
        yield {"undone_at": undone_at}
    decisions = [event for event in events if event.type == "ApplicationDetermined"]
    if decisions and from_json(decisions[-1].data).get("departure"):
        yield {"departed_at": decisions[-1].at}
    if raised_at := _find_time_of_last_raise(events, keys):
        yield {"raised_at": raised_at}
    if surplus_at := max((event.at for event in events if _is_repayment_with_surplus(event, keys)), default=None):
        yield {"surplus_at": surplus_at}
    sealed_by_digest, key_id = {}, derive_provider_encryption_key_id(provider)
    for account in (payee.listed.get("account"), *map(_find_entered_account, events)):
        if account and (iban := keys.open(payee.person, account["sealed"])):
            sealed_by_digest[keys.compute_digest(key_id, iban)] = account["sealed"]
    name = payee.listed["name"]["sealed"] if payee.listed else None
    for digest, sealed in sealed_by_digest.items():
        yield {"account": digest, "sealed_account": sealed, "sealed_name": name}


def _find_time_of_last_raise(events: list[StoredEvent], keys: KeyRing) -> datetime | None:
    if not any(event.type == "BenefitRecalculated" for event in events):
        return None
    grants = [event for event in events if event.type in GRANTING_EVENT_CLASSES]
    bodies = (GRANTING_EVENT_CLASSES[event.type].model_validate_json(event.data, context=keys) for event in grants)
    return max((grants[index].at for index, _, _ in iter_raises(bodies)), default=None)


def _iter_times_of_repeated_payments(events: list[StoredEvent]) -> Iterator[datetime]:
    """A contract's order that only pays a repayment back repeats nothing."""
    has_come_back = has_repayment = False
    for event in events:
        cause = from_json(event.data)["cause"] if event.type == "ContractBalanceChanged" else None
        has_come_back |= event.type == "entitlement.sent-back" or cause == "returned"
        has_repayment |= cause == "repaid"
        if (has_come_back and event.type == "entitlement.paid") or (
            cause == "ordered" and (has_come_back or not has_repayment)
        ):
            yield event.at


def _is_return_undone_by_official(event: StoredEvent, keys: KeyRing) -> bool:
    if event.type == "ContractBalanceChanged" and from_json(event.meta).get("role") != Role.PAYER:
        movement = ContractBalanceChanged.model_validate_json(event.data, context=keys).movement
        return movement is not None and movement.kind == "return-cancelled"
    return event.type == "entitlement.sent-back-undone"


def _is_repayment_with_surplus(event: StoredEvent, keys: KeyRing) -> bool:
    if event.type == "ContractBalanceChanged" and from_json(event.data)["cause"] == "repaid":
        return bool(ContractBalanceChanged.model_validate_json(event.data, context=keys).sum)
    if event.type == "entitlement.returned":
        return StoredRepayment.model_validate_json(event.data, context=keys).surplus is not None
    return False


def _find_entered_account(event: StoredEvent) -> SealedValue | None:
    """Return the account that the event gives. A correction counts only once `PaymentDetailsChanged` follows it."""
    account: SealedValue | None = None
    match event.type:
        case "ApplicantDetailsGiven" | "PaymentDetailsChanged":
            data = from_json(event.data)
            account = None if data.get("corrected_by") else (data.get("payment") or {}).get("iban")
        case "entitlement.account-named":
            account = from_json(event.data)["account"]
        case "entitlement.details-set":
            account = from_json(event.data)["change"]["payment"].get("iban")
    return account


def keep_rows_unless_payments_repeat(rows: ReadModelRows, _: SteadyPayments) -> ReadModelRows | None:
    """Once a payment has come back, every later one counts as a repetition."""
    return None if any(row["repeated_at"] for row in rows) else rows


PAYMENT_REVIEW_PROJECTION = Projection(
    "payment_review",
    CREATE_TABLE_SQL,
    is_review_event,
    load_review_context,
    project_review,
    person_column="person",
    fold_version=5,
    on_steady=keep_rows_unless_payments_repeat,
)


class BankAccountHolder(NamedTuple):
    """A person for whom a bank account was entered.

    `account` and `name` are encrypted. `name` is None if the person is the applicant of `application`.
    """

    application: UUID
    person: UUID
    account: str
    name: str | None


async def wait_until_review_is_current(work: UnitOfWork) -> bool:
    """Wait up to two seconds until the review has every stored event, and return whether it has."""
    token = await work.store.pool.fetchval(NEWEST_EVENT_SQL)
    return await wait_for_consistency_token(work.store, PAYMENT_REVIEW_PROJECTION.name, token)


async def query_recipients_with_suspicious_payments(
    work: UnitOfWork, sql: str, provider: str, limit: int, skip: int
) -> list[tuple[UUID, UUID]]:
    """Return one page of the recipients whose details changed, who were paid twice, and so on.

    Each finding is an application id with an entitlement key. The newest comes first.
    """
    return [(row["application"], row["key"]) for row in await work.store.pool.fetch(sql, provider, limit, skip)]


async def query_shared_accounts(work: UnitOfWork, provider: str, limit: int, skip: int) -> list[tuple[UUID, int]]:
    """Return one page of the digests of shared accounts, each with its number of people, the largest number first.

    Accounts that were later replaced count too, because a thief may restore the true account after a payment.
    """
    rows = await work.store.pool.fetch(SHARED_ACCOUNTS_SQL, provider, limit, skip)
    return [(row["account"], row["people"]) for row in rows]


async def query_account_holders(work: UnitOfWork, account: UUID, limit: int) -> list[BankAccountHolder]:
    return [BankAccountHolder(*row) for row in await work.store.pool.fetch(ACCOUNT_HOLDERS_SQL, account, limit)]
