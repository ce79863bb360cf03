"""Notify an account's holder when a one-time code is issued, or the password, name or email address changes.

The notices are derived from the account's domain events when the account is saved. Each is published as
`AccountChanged`, with the email addresses that were known before the change. So an intruder who changes the address
cannot redirect the warning.
"""

from collections.abc import Iterator, Sequence

from services.intake.identity.account import accounts
from services.intake.identity.account.cabinet_access import (
    EVENTS_THAT_CHANGE_CABINET_ACCESS,
    emit_cabinet_access_changed_event,
)
from services.intake.identity.account.domain import Account
from services.intake.identity.account.password_codes import IdentifiedBy
from shared.case.loading import load_case
from shared.case.people.contacts import list_trusted_contact_details
from shared.contracts.counter_scope import CounterScope
from shared.contracts.intake import AccountChanged, AccountChangeKind
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow

MAX_LISTED_ACCOUNT_NOTICES = 50


async def save_account(work: UnitOfWork, account: Account, office: str | None = None) -> None:
    """Save the account, and emit an event for each change that its holder must be notified of.

    `office` is the office that is responsible for the changes. The default is the office of the acting official.
    """
    if kinds := list(_iter_kinds_of_unsaved_account_changes(account)):
        await emit_account_changed_events(work, account, kinds, office)
    if any(isinstance(event, EVENTS_THAT_CHANGE_CABINET_ACCESS) for event in account.pending_events):
        await emit_cabinet_access_changed_event(work, account)
    work.save_aggregate(account)


async def emit_account_changed_events(
    work: UnitOfWork, account: Account, kinds: Sequence[AccountChangeKind], office: str | None = None
) -> None:
    """Emit one `AccountChanged` event for each kind of change, to notify the account's holder."""
    addresses = await _find_known_email_addresses(work, account, await work.load_events(str(account.account)))
    actor = None if work.actor.account == account.account else work.actor.account
    official = await accounts.find_account_holder_name(work, actor)
    for kind in kinds:
        notice = AccountChanged(
            happened_at=work.now,
            change=kind,
            official=Personal(person=account.account, text=official) if official else None,
            office=office or (work.actor.provider if actor else None),
            password=account.counter_scope.key if account.counter_scope else None,
            emails=tuple(Personal(person=account.account, text=address) for address in addresses),
            language=account.language,
        )
        work.record_integration_event(str(account.account), notice)


async def list_account_change_notices(
    work: UnitOfWork, account: str, scope: CounterScope | None
) -> list[AccountChanged]:
    """Return the latest notices about changes to an account, newest first.

    `scope` is set if the login's password was chosen with a clerk's code. Such a login sees only the notices about its
    own offices, and those published while that password was valid.
    """
    rows = [row for row in await work.load_events(account) if row.type == AccountChanged.name()]
    notices = (work.parse_event(AccountChanged, row) for row in sorted(rows, key=lambda row: -row.version))
    visible = [n for n in notices if scope is None or n.password == scope.key or n.office in scope.offices]
    return visible[:MAX_LISTED_ACCOUNT_NOTICES]


def _iter_kinds_of_unsaved_account_changes(account: Account) -> Iterator[AccountChangeKind]:
    is_new = any(isinstance(event, Account.AccountOpened) for event in account.pending_events)
    for event in account.pending_events:
        match event:
            case Account.PasswordCodeIssued():
                yield "code-issued"
            case Account.CounterRequestMade(name=name):
                yield "name-requested" if name else "code-requested"
            case Account.PasswordSet(identified_by=identified_by):
                yield "counter-password-set" if identified_by is IdentifiedBy.COUNTER else "password-set"
            case Account.CounterPasswordVoided():
                yield "password-voided"
            case Account.OfficesAddedToPassword():
                yield "office-added"
            case Account.AccountHolderNameSet(name=name) if account.former_name not in (None, name):
                yield "name-changed"
            case Account.ContactDetailsSet(email=email) if account.former_email != email and not is_new:
                yield "address-changed"


async def _find_known_email_addresses(work: UnitOfWork, account: Account, rows: Sequence[EventRow]) -> list[str]:
    """Return the email addresses at which the account's holder could be reached before the unsaved changes.

    The result has up to three addresses from the account:

    - the newest address;
    - the newest address that the holder entered;
    - the newest address that the holder entered in a login that was not limited to some offices.

    If the third is missing, the addresses in all of the holder's applications are added, because a clerk could have
    entered a false address in any one of them.
    """
    contacts = list_trusted_contact_details(work, rows)
    by_holder = [entry for entry in contacts if entry.by_holder]
    own = [entry for entry in by_holder if entry.contact.counter_scope is None]
    addresses = [entry.contact.email.text for entry in (*own[-1:], *by_holder[-1:], *contacts[-1:])]
    new = {event.application for event in account.pending_events if isinstance(event, Account.ApplicationFiled)}
    for application in () if own else [a for a in account.applications if a not in new]:
        case = await load_case(work, application)
        addresses += [case.registered.applicant.email.text, case.corrected_fields.get("applicant.email")]
    return list(dict.fromkeys(filter(None, addresses)))
