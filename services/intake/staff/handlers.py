"""What the operator does with somebody's account."""

from uuid import UUID

from services.intake.account import accounts
from services.intake.account.grants import must_say_for_whom
from services.intake.account.handlers import code_for, tell_name
from services.intake.staff.commands import Call, HoldRoles
from services.intake.staff.refusals import OwnRole
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.work import UnitOfWork
from shared.web.commands import Acting

OF_CASES = (Role.APPLICANT, Role.REPRESENTATIVE)
"""Held by whoever files; no operator gives or takes them."""


async def hold_roles(work: UnitOfWork, acting: Acting, account: UUID, command: HoldRoles) -> str:
    """Raises OwnRole, ProviderMissing, UnknownProvider, BodyMissing."""
    found = await accounts.by_id(work, account)
    offices = [grant for grant in found.grants if grant.role not in OF_CASES]
    if account == acting.account and any(g.role is Role.OPERATOR and g not in command.grants for g in offices):
        raise OwnRole
    for place, grant in enumerate(command.grants):
        if grant not in offices and grant.role not in OF_CASES:
            await must_say_for_whom(work.log, grant, f"/grants/{place}")
            found.grant(grant)
    for grant in offices:
        if grant not in command.grants:
            found.revoke(grant)
    await tell_name(work, found)
    work.save(found)
    return str(account)


async def call(work: UnitOfWork, _: Acting, account: UUID, command: Call) -> str:
    """A name that was written down wrongly, or changed."""
    found = await accounts.by_id(work, account)
    found.call(Personal(person=account, text=command.name), found.language)
    await tell_name(work, found)
    work.save(found)
    return str(account)


async def give_code(work: UnitOfWork, _: Acting, account: UUID) -> str:
    """Returns what the code is made of."""
    return code_for(work, await accounts.by_id(work, account))
