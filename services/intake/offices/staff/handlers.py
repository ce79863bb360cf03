"""Command handlers with which the operator changes an account's roles and name, or issues a password code."""

from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts
from services.intake.identity.account.grants import require_no_self_grant, validate_role_grant_scope
from services.intake.identity.account.handlers import (
    emit_official_named_event_if_changed,
    issue_password_code_for_account,
)
from services.intake.identity.account.notices import save_account
from services.intake.offices.staff.commands import Call, ReplaceAccountRoles
from services.intake.offices.staff.refusals import CannotRevokeOwnOperatorRole
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

APPLICANT_AND_REPRESENTATIVE_ROLES = (Role.APPLICANT, Role.REPRESENTATIVE)
"""Roles that come from filing an application. The operator cannot grant or revoke them."""

ACCOUNT_PATH = "/accounts/{account}"
router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["staff"])


@router.command(
    f"{ACCOUNT_PATH}/grants",
    "Replace an account's roles",
    roles=[Role.OPERATOR],
    method="PUT",
    name="hold_roles",
    description="Set the full list of the account's roles. Tokens already issued lose a removed role within five "
    "seconds.",
)
async def replace_roles(work: UnitOfWork, acting: ActorContext, account: UUID, command: ReplaceAccountRoles) -> str:
    """Replace an account's official roles.

    Raise CannotRevokeOwnOperatorRole, RoleRequiresServiceProvider, UnknownServiceProvider or RoleRequiresStateBody.
    """
    aggregate = await accounts.load_account_by_id(work, account)
    acting.require_current_version(aggregate)
    offices = [grant for grant in aggregate.grants if grant.role not in APPLICANT_AND_REPRESENTATIVE_ROLES]
    if account == acting.account and any(g.role is Role.OPERATOR and g not in command.grants for g in offices):
        raise CannotRevokeOwnOperatorRole
    require_no_self_grant(acting.caller, aggregate, command.grants)
    for index, grant in enumerate(command.grants):
        if grant not in offices and grant.role not in APPLICANT_AND_REPRESENTATIVE_ROLES:
            await validate_role_grant_scope(work.store, grant, f"/grants/{index}")
            aggregate.grant_role(grant)
    for grant in offices:
        if grant not in command.grants:
            aggregate.revoke_role(grant)
    await emit_official_named_event_if_changed(work, aggregate)
    await save_account(work, aggregate)
    return str(account)


@router.command(
    f"{ACCOUNT_PATH}/name",
    "Correct the name on an account",
    roles=[Role.OPERATOR],
    name="call",
    description="Change the name of the account's holder.",
)
async def rename_account(work: UnitOfWork, _: ActorContext, account: UUID, command: Call) -> str:
    """Correct or change the name of the account's holder."""
    aggregate = await accounts.load_account_by_id(work, account)
    aggregate.set_name(Personal(person=account, text=command.name), aggregate.language)
    await emit_official_named_event_if_changed(work, aggregate)
    await save_account(work, aggregate)
    return str(account)


async def issue_password_code(work: UnitOfWork, acting: ActorContext, account: UUID) -> str:
    """Issue a one-time password code and return the id from which it is derived."""
    return await issue_password_code_for_account(work, acting, await accounts.load_account_by_id(work, account))
