"""Record changes of an account's roles, passwords and codes in the security log.

The entries are derived from the domain events as they are saved, so no handler can forget one.
"""

from services.intake.account.domain import Account
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.security_log import SecurityEntryKind


def record_account_security_entry(event: DomainEvent, account: Account, work: UnitOfWork) -> None:
    """Queue the security log entry for an account's domain event, if the event needs one."""
    match event:
        case Account.RoleGranted(grant=grant):
            work.record_security_entry(SecurityEntryKind.ROLE_GRANTED, subject=account.account, **dict(grant))
        case Account.RoleRevoked(grant=grant):
            work.record_security_entry(SecurityEntryKind.ROLE_REVOKED, subject=account.account, **dict(grant))
        case Account.PasswordSet():
            work.record_security_entry(SecurityEntryKind.PASSWORD_SET, subject=account.account)
        case Account.PasswordCodeIssued(application=application):
            work.record_security_entry(
                SecurityEntryKind.CODE_ISSUED,
                subject=account.account,
                provider=work.actor.provider,
                application=application,
            )
        case Account.AccountHolderDataErased():
            work.record_security_entry(SecurityEntryKind.ACCOUNT_ERASED, subject=account.account)
