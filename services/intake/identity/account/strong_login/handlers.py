"""Command handlers that enrol, use, renew and remove a second factor."""

from collections.abc import Sequence
from contextlib import suppress
from uuid import UUID

from services.intake.identity.account import accounts
from services.intake.identity.account.domain import Account
from services.intake.identity.account.notices import emit_account_changed_events
from services.intake.identity.account.refusals import UnknownAccount
from services.intake.identity.account.strong_login import codes, tickets
from services.intake.identity.account.strong_login.commands import ConfirmEnrolment
from services.intake.identity.account.strong_login.domain import SecondFactor
from services.intake.identity.account.strong_login.refusals import (
    CannotResetOwnSecondFactor,
    LoginTicketNoLongerValid,
)
from services.intake.identity.account.strong_login.tickets import TicketPurpose
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def load_second_factor(work: UnitOfWork, account: UUID) -> SecondFactor:
    """Return the account's second factor. If it never had one, return an unsaved one that is not enrolled."""
    return await work.find_aggregate(SecondFactor, SecondFactor.create_id(account)) or SecondFactor(account)


async def load_account_of_login_ticket(
    work: UnitOfWork, secret: bytes, purpose: TicketPurpose, ticket: str
) -> tuple[Account, SecondFactor]:
    """Return the account and the second factor for which a ticket was issued, or raise LoginTicketNoLongerValid."""
    with suppress(UnknownAccount):
        account = await accounts.load_account_by_id(work, tickets.read_account_id_from_login_ticket(ticket))
        factor = await load_second_factor(work, account.account)
        tickets.verify_login_ticket(secret, purpose, account, factor, ticket)
        return account, factor
    raise LoginTicketNoLongerValid


async def confirm_enrolment(
    work: UnitOfWork, secret: bytes, command: ConfirmEnrolment, recovery_codes: Sequence[str]
) -> str:
    """Switch on the second factor, with the TOTP secret that is derived from the login ticket.

    Raise LoginTicketNoLongerValid or SecondFactorWrong.
    """
    account, factor = await load_account_of_login_ticket(work, secret, TicketPurpose.ENROL, command.ticket)
    totp_secret = tickets.derive_totp_secret(secret, command.ticket)
    factor.enrol(
        Personal(person=account.account, text=totp_secret),
        codes.find_time_step_matching_totp_code(totp_secret, command.code),
        tuple(map(codes.compute_recovery_code_digest, recovery_codes)),
    )
    await emit_account_changed_events(work, account, ["second-factor-set"])
    work.save_aggregate(factor)
    return str(account.account)


async def use_second_factor_code(work: UnitOfWork, account: UUID, code: str) -> str:
    """Use up a TOTP code or a recovery code, or raise SecondFactorWrong."""
    factor = await load_second_factor(work, account)
    if codes.is_totp_code(code):
        totp_secret = factor.secret.text if factor.secret else None
        factor.use_totp_code(codes.find_time_step_matching_totp_code(totp_secret, code) if totp_secret else None)
    else:
        factor.use_recovery_code(codes.compute_recovery_code_digest(code))
    work.save_aggregate(factor)
    return str(account)


async def replace_recovery_codes(work: UnitOfWork, account: UUID, recovery_codes: Sequence[str]) -> str:
    factor = await load_second_factor(work, account)
    factor.replace_recovery_codes(tuple(map(codes.compute_recovery_code_digest, recovery_codes)))
    await emit_account_changed_events(
        work, await accounts.load_account_by_id(work, account), ["recovery-codes-replaced"]
    )
    work.save_aggregate(factor)
    return str(account)


async def remove_second_factor(work: UnitOfWork, account: UUID) -> str:
    """Remove the account's second factor and tell the holder. Raise UnknownAccount or NoSecondFactor."""
    holder, factor = await accounts.load_account_by_id(work, account), await load_second_factor(work, account)
    factor.remove()
    await emit_account_changed_events(work, holder, ["second-factor-removed"])
    work.save_aggregate(factor)
    return str(account)


async def reset_second_factor(work: UnitOfWork, acting: ActorContext, account: UUID) -> str:
    """Remove the second factor of an official who has lost it, so that they can enrol again.

    Raise UnknownAccount, CannotResetOwnSecondFactor or NoSecondFactor.
    """
    if account == acting.account:
        raise CannotResetOwnSecondFactor
    return await remove_second_factor(work, account)
