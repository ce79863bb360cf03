"""Decide to which accounts the `strong-login` policy applies."""

from services.intake.identity.account.domain import Account
from services.intake.identity.account.grants import get_grant_scope
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.case.policies import Policy, load_policies
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork

ROLES_EXEMPT_FROM_STRONG_LOGIN = (
    Role.APPLICANT,
    Role.REPRESENTATIVE,
    Role.EVALUATOR,
    Role.EVALUATED_BODY,
    Role.REPORTER,
)
"""Roles that cannot act on a provider's cases as officials. The `strong-login` policy requires no second factor for them."""
OfficeCodesOfRoles = set[str | None]
"""The codes of the providers and offices at which roles are held. None stands for a role without one, such as operator."""


async def load_offices_with_strong_login(work: UnitOfWork) -> OfficeCodesOfRoles:
    """Return the codes of all offices to which the `strong-login` policy applies.

    These are the service providers that have switched it on, and the other offices named in their legal acts. If any
    provider has the policy on, the result also contains None. None stands for the roles that apply to all providers,
    such as operator.
    """
    policies = await load_policies(work)
    if not policies.is_on_for_any_provider(Policy.STRONG_LOGIN):
        return set()
    scopes: OfficeCodesOfRoles = {None}
    for edition in await load_regulation_edition_contents(work.store):
        if policies.is_on(Policy.STRONG_LOGIN, provider := edition.procedure.provider.code):
            scopes.update([provider], edition.act.list_role_scopes_of_offices())
    return scopes


def get_offices_where_account_handles_cases(account: Account) -> OfficeCodesOfRoles:
    """Return the codes of the offices at which the account has an official's role.

    Every role counts except those in `ROLES_EXEMPT_FROM_STRONG_LOGIN`, such as applicant. The result contains None if
    a counted role is not limited to one office, such as operator.
    """
    return {get_grant_scope(grant) for grant in account.grants if grant.role not in ROLES_EXEMPT_FROM_STRONG_LOGIN}


async def is_strong_login_required(work: UnitOfWork, account: Account) -> bool:
    """Return True if this account's holder must log in with more than a password, such as a second factor."""
    scopes = get_offices_where_account_handles_cases(account)
    return bool(scopes and scopes & await load_offices_with_strong_login(work))


async def is_strong_password_required(work: UnitOfWork, account: Account) -> bool:
    """Return True if the `strong-login` policy is on at a provider where this account has a role or a case.

    For an account with no role and no case, return True if any provider has the policy on, because the account may
    later be used there.
    """
    if not (covered := await load_offices_with_strong_login(work)):
        return False
    scopes = get_offices_where_account_handles_cases(account)
    scopes.update([(await load_case(work, case)).registered.provider for case in account.related_application_ids])
    return not scopes or bool(scopes & covered)
