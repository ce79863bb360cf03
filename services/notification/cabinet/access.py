"""Access rules for reading an application.

Its applicant, auditors and operators can read it. So can officials of its service provider and of other offices that
the case has reached. The other contract parties can read it once the contract can be signed. Members and chairs of a
commission or council cannot: they read the materials for their sittings through the commission service.
"""

from typing import Annotated

from fastapi import Depends
from pydantic_core import from_json

from services.notification.cabinet.projections import ApplicationStateRow
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.web.access import allow_roles

CONTRACT_PARTY_ROLES = (Role.FINANCIAL_AGENCY, Role.INSTITUTE_HEAD)
APPLICATION_READER_ROLES = (
    Role.CHANCELLERY,
    Role.HEAD,
    Role.EXECUTOR,
    Role.SECRETARY,
    *CONTRACT_PARTY_ROLES,
    Role.AUDITOR,
    Role.OPERATOR,
)
CROSS_PROVIDER_ROLES = (Role.AUDITOR, Role.OPERATOR)
SIGN_CONTRACT_STEP_KIND = "sign-contract"

ApplicantCaller = Annotated[Caller, Depends(allow_roles(Role.APPLICANT, Role.REPRESENTATIVE))]
OfficialCaller = Annotated[Caller, Depends(allow_roles(*APPLICATION_READER_ROLES))]


def require_read_access(caller: Caller, row: ApplicationStateRow) -> None:
    """Raise CallerLacksRoleInGovernmentOffice unless the official may read this application.

    An auditor or operator role that names no provider applies to all providers.
    """
    reader_grants = [g for g in caller.grants if g.role in APPLICATION_READER_ROLES]
    if not any(_can_role_read_application(g, row) for g in reader_grants):
        raise CallerLacksRoleInGovernmentOffice(role=reader_grants[0].role if reader_grants else Role.EXECUTOR)


def _can_role_read_application(grant: AccountRoleGrant, row: ApplicationStateRow) -> bool:
    if grant.role in CONTRACT_PARTY_ROLES and not _has_contract_signing_started(row):
        return False
    if grant.provider is None:
        return grant.role in CROSS_PROVIDER_ROLES
    return grant.provider == row.provider or grant.provider in _get_offices_involved_in_case(row)


def _get_offices_involved_in_case(row: ApplicationStateRow) -> set[str]:
    """Return the offices that have been involved in the case so far, apart from the service provider itself."""
    return set(from_json(row.state)["offices"]) if row.edition.edition.act.offices else set()


def _has_contract_signing_started(row: ApplicationStateRow) -> bool:
    """Return True if the contract is open for signing or someone has signed it."""
    state = from_json(row.state)
    return any(step["kind"] == SIGN_CONTRACT_STEP_KIND for step in (*state["open"], *state["timeline"]))
