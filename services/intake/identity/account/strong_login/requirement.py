"""Says who needs a second factor, and when a password is enough to set one up."""

from services.intake.identity.account.domain import Account
from services.intake.identity.account.password_codes import PASSWORD_CODE_LIFETIME
from services.intake.identity.account.strong_login.domain import SecondFactor
from shared.identity.roles import Role
from shared.kernel.node import ServiceNode

ROLES_EXEMPT_FROM_STRONG_LOGIN = (
    Role.APPLICANT,
    Role.REPRESENTATIVE,
    Role.EVALUATOR,
    Role.EVALUATED_BODY,
    Role.REPORTER,
)
"""Roles that cannot act on a provider's cases as officials."""

IS_ENROLMENT_OPEN_SQL = """select exists (select from second_factor_deadline where at > now())
  or exists (select from credentials where id = $1 and at > now() - $3::interval)
  or exists (select from events where stream = $2 and type = 'second-factor.removed' and at > now() - $3::interval)"""


def is_strong_login_required(node: ServiceNode, account: Account) -> bool:
    """A demo requires no second factor, because anybody may log in there as anybody."""
    return not node.is_demonstration and any(
        role not in ROLES_EXEMPT_FROM_STRONG_LOGIN for role in account.official_roles
    )


async def may_enrol_by_password(node: ServiceNode, account: Account) -> bool:
    """Return True soon after the password was set, the factor was reset, or the installation was upgraded.

    Otherwise the stolen password of an unused account, or of an official who logs in by certificate, would be enough
    to set up the thief's phone. An official sets a password only with the operator's code or after a strong login.
    """
    stream = SecondFactor.create_id(account.account)
    return bool(
        await node.store.pool.fetchval(IS_ENROLMENT_OPEN_SQL, account.credential, stream, PASSWORD_CODE_LIFETIME)
    )
