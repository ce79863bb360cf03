"""Publish whether an account's holder can log in to the cabinet (personal account page).

Other services need to know this, so that they send no notice to a cabinet that nobody reads.
"""

from services.intake.identity.account.domain import APPLICANT_ROLE_GRANT, Account
from shared.case.people.notice_channels import load_account_online_access
from shared.contracts.intake import CabinetAccessChanged
from shared.kernel.commands.unit_of_work import UnitOfWork

EVENTS_THAT_CHANGE_CABINET_ACCESS = (
    Account.AccountActivatedByHolder,
    Account.PasswordSet,
    Account.OfficesAddedToPassword,
    Account.CounterPasswordLimited,
    Account.CounterPasswordVoided,
)
ACCOUNTS_MISSING_CABINET_ACCESS_EVENT_SQL = """
select activated.stream from events activated
  join events opened on opened.stream = activated.stream and opened.type in ('account.opened', 'account.opened-anew')
  where activated.type = 'account.claimed' and activated.stream > $1 and not exists(
    select from events told where told.subject = opened.data::jsonb ->> 'account'
      and told.type in ('CabinetAccessChanged', 'ApplicantErased')
  ) order by activated.stream limit 200"""


async def emit_cabinet_access_changed_event(work: UnitOfWork, account: Account) -> None:
    """Emit the event `CabinetAccessChanged` if the account's holder has gained or changed access to their cabinet (personal
    page).
    """
    if not (account.is_in_use and APPLICANT_ROLE_GRANT in account.access_token_grants):
        return
    known = await load_account_online_access(work, account.account)
    if known is None or known.counter_scope != account.counter_scope:
        event = CabinetAccessChanged(happened_at=work.now, counter_scope=account.counter_scope)
        work.record_integration_event(str(account.account), event)


async def backfill_cabinet_access_events(work: UnitOfWork, after_stream: str) -> str:
    """Emit `CabinetAccessChanged` for one batch of the applicants' accounts that were activated before that event type existed.

    Return the last account stream of the batch, or an empty string if there was nothing left.
    """
    rows = await work.store.pool.fetch(ACCOUNTS_MISSING_CABINET_ACCESS_EVENT_SQL, after_stream)
    streams: list[str] = list(dict.fromkeys(row["stream"] for row in rows))
    await work.prefetch_events((), streams)
    holders = [await work.load_aggregate(Account, stream) for stream in streams]
    await work.prefetch_events(str(holder.account) for holder in holders)
    for holder in holders:
        await emit_cabinet_access_changed_event(work, holder)
    return streams[-1] if streams else ""
