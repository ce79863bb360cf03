"""Validate a role grant: who gives it, and at which service provider or evaluated state body it applies.

A role granted for the wrong organisation would create an account that can never do anything.
"""

from collections.abc import Iterable

from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import (
    RoleCannotBeLimited,
    RoleOnlyForAgencies,
    RoleRequiresServiceProvider,
    RoleRequiresStateBody,
)
from shared.case.people.providers import UnknownServiceProvider, load_kinds_of_deciding_bodies
from shared.case.refusals import SelfGrantForbidden
from shared.identity.number import InvalidIdentificationNumber, parse_bin
from shared.identity.roles import AGENCY_ROLES, AccountRoleGrant, Role
from shared.identity.tokens import Caller
from shared.kernel.store.event_store import EventStore

ROLES_REQUIRING_PROVIDER = {
    Role.CHANCELLERY,
    Role.HEAD,
    Role.EXECUTOR,
    Role.INSTITUTE_HEAD,
    Role.INSTITUTE_EXPERT,
    Role.FINANCIAL_AGENCY,
    Role.SITE_COMMISSION,
    Role.DISTRICT_DEPARTMENT,
    Role.REGISTRY_OFFICER,
}
"""Roles that can be granted only for a named service provider (government office).

Roles in a commission or council are not in this set. For them the provider is optional, because the person's seat on
the commission or council already determines the provider.
"""
COMMISSION_OR_COUNCIL_ROLES = {Role.SECRETARY, Role.MEMBER, Role.CHAIR}

EVALUATED_STATE_BODY_ROLES = {Role.EVALUATED_BODY, Role.REPORTER}
"""Roles of users who act for a state body whose performance is being evaluated.

A user with the reporter role represents one organisation within the state body, not the whole body.
"""
INSTALLATION_WIDE_ROLES = {Role.OPERATOR, Role.AUDITOR, Role.EVALUATOR}


async def validate_role_grant_scope(store: EventStore, grant: AccountRoleGrant, pointer: str = "") -> None:
    """Check that a role grant names the service provider or evaluated state body that the role needs.

    `pointer` is the grant's JSON pointer in the request. Raise RoleOnlyForAgencies, RoleRequiresServiceProvider,
    UnknownServiceProvider or RoleRequiresStateBody, or InvalidIdentificationNumber if a reporter's BIN is invalid.
    """
    if grant.role in AGENCY_ROLES:
        raise RoleOnlyForAgencies().attach_to_field(f"{pointer}/role")
    field = f"{pointer}/provider"
    if grant.role in INSTALLATION_WIDE_ROLES and (grant.provider or grant.body):
        raise RoleCannotBeLimited(role=grant.role).attach_to_field(field)
    if grant.role in ROLES_REQUIRING_PROVIDER and grant.provider is None:
        raise RoleRequiresServiceProvider(role=grant.role).attach_to_field(field)
    if grant.role in EVALUATED_STATE_BODY_ROLES and (
        grant.body is None or (grant.role is Role.REPORTER and grant.provider is None)
    ):
        raise RoleRequiresStateBody(role=grant.role).attach_to_field(f"{pointer}/body")
    if grant.role is Role.REPORTER:
        try:
            parse_bin(grant.provider or "")
        except InvalidIdentificationNumber as invalid_number:
            raise invalid_number.attach_to_field(field) from None
    if grant.role in ROLES_REQUIRING_PROVIDER | COMMISSION_OR_COUNCIL_ROLES and grant.provider is not None:
        try:
            await load_kinds_of_deciding_bodies(store, grant.provider)
        except UnknownServiceProvider as unknown_provider:
            raise unknown_provider.attach_to_field(field) from None


def require_no_self_grant(caller: Caller, account: Account, grants: Iterable[AccountRoleGrant]) -> None:
    """Raise SelfGrantForbidden if the caller gives themselves a new role.

    The IIN is compared as well as the account id, because an erased person gets a new account id.
    """
    is_own = caller.account == account.account or caller.holder == account.holder
    if is_own and set(grants).difference(account.grants):
        raise SelfGrantForbidden
