"""Applies the shared rules of who may read a case to a row of the cabinet's read model."""

from typing import Annotated

from fastapi import Depends
from pydantic_core import from_json

from services.notification.cabinet.projections import ApplicationStateRow
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles

SIGN_CONTRACT_STEP_KIND = "sign-contract"

ApplicantCaller = Annotated[Caller, Depends(allow_roles(Role.APPLICANT, Role.REPRESENTATIVE))]
ProgressReaderCaller = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.PROGRESS]))]
SummaryReaderCaller = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.SUMMARY]))]


def choose_readable_case_part(caller: Caller, row: ApplicationStateRow) -> CasePart:
    """Return how much of the case the official may read: its summary with payment details, its summary, or only its progress.

    Raises CallerLacksRoleInGovernmentOffice.
    """
    scope = build_case_access_scope(row)
    if can_read_case_part(caller, CasePart.WAY_OF_PAYMENT, scope):
        return CasePart.WAY_OF_PAYMENT
    if can_read_case_part(caller, CasePart.SUMMARY, scope):
        return CasePart.SUMMARY
    require_may_read_case_part(caller, CasePart.PROGRESS, scope)
    return CasePart.PROGRESS


def build_case_access_scope(row: ApplicationStateRow) -> CaseAccessScope:
    state = from_json(row.state)
    steps = (*state["open"], *state["timeline"])
    return CaseAccessScope(
        row.provider,
        offices=state["offices"],
        is_contract_open=any(step["kind"] == SIGN_CONTRACT_STEP_KIND for step in steps),
    )
