"""Record changes of a second factor in the security log."""

from services.intake.identity.account.strong_login.domain import SecondFactor
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind


def record_second_factor_security_entry(event: DomainEvent, factor: SecondFactor, work: UnitOfWork) -> None:
    match event:
        case SecondFactor.SecondFactorEnrolled():
            work.record_security_log_entry(
                SecurityEntryKind.SECOND_FACTOR_SET, subject=factor.account, way=LoginWay.TOTP
            )
        case SecondFactor.RecoveryCodesReplaced():
            work.record_security_log_entry(
                SecurityEntryKind.SECOND_FACTOR_SET, subject=factor.account, way=LoginWay.RECOVERY_CODE
            )
        case SecondFactor.SecondFactorRemoved():
            work.record_security_log_entry(SecurityEntryKind.SECOND_FACTOR_REMOVED, subject=factor.account)
