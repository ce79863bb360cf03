"""Record changes of an account's roles, passwords, codes, name and address in the security log.

The entries are derived from the domain events as they are saved, so no handler can forget one.
"""

from services.intake.identity.account.domain import Account
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.security_log import SecurityEntryKind


def record_account_security_entry(event: DomainEvent, account: Account, work: UnitOfWork) -> None:
    """Queue the security log entry for an account's domain event, if the event needs one."""
    match event:
        case Account.RoleGranted(grant=grant):
            work.record_security_log_entry(SecurityEntryKind.ROLE_GRANTED, subject=account.account, **dict(grant))
        case Account.RoleRevoked(grant=grant):
            work.record_security_log_entry(SecurityEntryKind.ROLE_REVOKED, subject=account.account, **dict(grant))
        case Account.PasswordSet():
            work.record_security_log_entry(SecurityEntryKind.PASSWORD_SET, subject=account.account)
        case Account.PasswordCodeIssued(application=application):
            work.record_security_log_entry(
                SecurityEntryKind.CODE_ISSUED,
                subject=account.account,
                provider=work.actor.provider,
                application=application,
            )
        case Account.CounterPasswordVoided():
            work.record_security_log_entry(SecurityEntryKind.PASSWORD_VOIDED, subject=account.account)
        case Account.OfficesAddedToPassword(offices=offices):
            work.record_security_log_entry(
                SecurityEntryKind.PASSWORD_EXTENDED, subject=account.account, provider=offices[0]
            )
        case Account.CounterRequestMade(application=application, office=office, name=name):
            kind = SecurityEntryKind.NAME_REQUESTED if name else SecurityEntryKind.CODE_REQUESTED
            work.record_security_log_entry(kind, subject=account.account, provider=office, application=application)
        case Account.AccountHolderNameSet(name=name) if account.former_name not in (None, name):
            work.record_security_log_entry(SecurityEntryKind.NAME_CHANGED, subject=account.account)
        case Account.ContactDetailsSet(email=email) if account.former_email != email:
            work.record_security_log_entry(SecurityEntryKind.ADDRESS_CHANGED, subject=account.account)
        case Account.AccountHolderDataErased():
            work.record_security_log_entry(SecurityEntryKind.ACCOUNT_ERASED, subject=account.account)
