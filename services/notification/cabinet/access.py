"""Who may read an application: its applicant, officials of its provider and of offices whose turn has come, the auditor and the
operator.

Members and the chair may not: they read the materials of their sittings, through the commission. The other
parties of the contract see an application from when it can be signed.
"""

from typing import Annotated

from fastapi import Depends
from pydantic_core import from_json

from services.notification.cabinet.projections import CabinetRow
from shared.identity.roles import Grant, Role
from shared.identity.tokens import Caller, NotYourProvider
from shared.web.access import allow

CONTRACT_PARTY_ROLES = (Role.FINANCIAL_AGENCY, Role.INSTITUTE_HEAD)
READER_ROLES = (
    Role.CHANCELLERY,
    Role.HEAD,
    Role.EXECUTOR,
    Role.SECRETARY,
    *CONTRACT_PARTY_ROLES,
    Role.AUDITOR,
    Role.OPERATOR,
)
GLOBAL_ROLES = (Role.AUDITOR, Role.OPERATOR)
SIGN_CONTRACT_KIND = "sign-contract"

ApplicantCaller = Annotated[Caller, Depends(allow(Role.APPLICANT, Role.REPRESENTATIVE))]
OfficialCaller = Annotated[Caller, Depends(allow(*READER_ROLES))]


def require_read_access(caller: Caller, row: CabinetRow) -> None:
    """Refuses with NotYourProvider. A grant of an auditor or operator that names no provider is for all of them."""
    reader_grants = [g for g in caller.grants if g.role in READER_ROLES]
    if not any(_can_read(g, row) for g in reader_grants):
        raise NotYourProvider(role=reader_grants[0].role if reader_grants else Role.EXECUTOR)


def _can_read(grant: Grant, row: CabinetRow) -> bool:
    if grant.role in CONTRACT_PARTY_ROLES and not _has_contract(row):
        return False
    if grant.provider is None:
        return grant.role in GLOBAL_ROLES
    return grant.provider == row.provider or grant.provider in _involved_offices(row)


def _involved_offices(row: CabinetRow) -> set[str]:
    """Those beside the provider whose turn has come."""
    return set(from_json(row.state)["offices"]) if row.edition.edition.act.offices else set()


def _has_contract(row: CabinetRow) -> bool:
    """Whether signing is open, or somebody has signed."""
    state = from_json(row.state)
    return any(step["kind"] == SIGN_CONTRACT_KIND for step in (*state["open"], *state["timeline"]))
