"""Finds the bank accounts from which a payment was returned, so that a person's other benefits are not sent there.

This is needed because organisations often copy a list of recipients from their previous list, including closed
accounts.
"""

from collections.abc import Iterable
from uuid import UUID

from services.commission.benefits.entitlement.payee import get_payee, get_personal_text_or_empty
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from shared.contracts.payment_details import PaymentDetails
from shared.kernel.commands.unit_of_work import UnitOfWork

PAYEE_PSEUDONYM_SQL = (
    "coalesce(granted.data::jsonb #>> '{share,of,mark}', registered.data::jsonb #>> '{applicant,mark}')"
)
"""The SQL expression for the pseudonymous id of the person who receives a benefit (see `get_payee_pseudonym`).

The query must include `JOIN_GRANT_AND_REGISTRATION_SQL`.
"""
JOIN_GRANT_AND_REGISTRATION_SQL = """
  cross join lateral (select data from events where stream = chosen.stream and version = 1 offset 0) granted
  cross join lateral (
    select data from events where subject = granted.data::jsonb ->> 'application' and type = 'ApplicationRegistered' offset 0
  ) registered"""
"""Adds the first event of the entitlement `chosen.stream`, and its case's registration.

`offset 0` fixes the order of the joins. Before a new table is analysed, PostgreSQL may otherwise take seconds.
"""
ENTITLEMENTS_WITH_RETURNED_PAYMENT_SQL = f"""select {PAYEE_PSEUDONYM_SQL} as mark,
    array_agg(split_part(chosen.stream, ':', 2)::uuid) as keys
  from (select distinct stream from events where type in ('entitlement.sent-back', 'entitlement.account-held')) chosen
  {JOIN_GRANT_AND_REGISTRATION_SQL} where registered.data::jsonb ->> 'provider' = $1 group by 1"""


async def query_entitlements_with_returned_payment(work: UnitOfWork, provider: str) -> dict[str, list[UUID]]:
    """Find the provider's granted benefits that were ever affected by a payment that the bank returned.

    The result maps each recipient's pseudonymous id to the keys of these entitlements.
    """
    rows = await work.store.pool.fetch(ENTITLEMENTS_WITH_RETURNED_PAYMENT_SQL, provider)
    return {row["mark"]: row["keys"] for row in rows if row["mark"]}


async def has_bank_account_bounced_payment(work: UnitOfWork, account: str, keys: Iterable[UUID]) -> bool:
    """Return whether the bank returned a payment from this account under any of one person's entitlements (`keys`).

    A return is ignored if an official has entered the same account again since then.
    """
    returned_at, entered_at = [], []
    for key in keys:
        case, entitlement = await load_entitlement_with_case(work, key)
        current = get_payee(case, entitlement).details
        returned_at += [at for to, at in entitlement.returned_accounts if _is_same_bank_account(to or current, account)]
        entered_at += [c.happened_at for c in entitlement.details_changes if _is_same_bank_account(c.payment, account)]
    return bool(returned_at) and all(at <= max(returned_at) for at in entered_at)


def _is_same_bank_account(details: PaymentDetails | None, account: str) -> bool:
    return bool(account and details and get_personal_text_or_empty(details.iban) == account)
