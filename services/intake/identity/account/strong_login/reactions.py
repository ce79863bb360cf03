"""When the `strong-login` policy is switched on, end the affected officials' sessions that had no second factor."""

from services.intake.identity.account import accounts, sessions
from services.intake.identity.account.strong_login.policy import (
    get_offices_where_account_handles_cases,
    load_offices_with_strong_login,
)
from shared.case.policies import Policy
from shared.contracts.intake import PolicySet
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.security_log import LoginWay

OFFICIALS_BY_LOGIN_METHOD_SQL = """select distinct sessions.account from sessions join events opened
    on opened.type in ('account.opened', 'account.opened-anew') and opened.data::jsonb ->> 'account' = sessions.account::text
  where sessions.way = $1 and opened.stream in (select stream from events where type = 'account.granted')"""


async def when_strong_login_is_switched_on_then_end_password_sessions(work: UnitOfWork, row: EventRow) -> None:
    """End the password-only sessions of officials who now need a second factor. This revokes their access tokens at once.

    The sessions are deleted outside the reaction's transaction. That is safe, because a repeat finds nothing to do.
    """
    event = work.parse_event(PolicySet, row)
    if event.policy != Policy.STRONG_LOGIN or not event.on:
        return
    covered = await load_offices_with_strong_login(work)
    for (account,) in await work.store.pool.fetch(OFFICIALS_BY_LOGIN_METHOD_SQL, LoginWay.PASSWORD):
        if covered & get_offices_where_account_handles_cases(
            await accounts.load_account_by_current_or_former_id(work, account)
        ):
            await sessions.revoke_sessions(work.store.pool, account, None, LoginWay.PASSWORD)
