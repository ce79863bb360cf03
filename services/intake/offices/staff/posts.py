"""Work out the staff positions (posts) that must be filled for a procedure to run.

A post is one role at one service provider or office.
"""

from collections.abc import Iterable, Iterator

from services.intake.cases.application.counter import list_registering_office_codes, list_role_scopes_for_office
from services.intake.identity.account.grants import COMMISSION_OR_COUNCIL_ROLES
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.act import RegulationEdition
from shared.procedure.format import PROVIDER_OFFICE_CODE, REGISTERING_OFFICE_CODE, ProcedureStep
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY

NON_STAFF_ROLES = (Role.APPLICANT, Role.SYSTEM)
"""Roles that need no appointed official."""
ASSIGNING_ROLE_BY_ASSIGNED_ROLE = {Role.INSTITUTE_EXPERT: Role.INSTITUTE_HEAD}
"""For each role whose holder must be assigned to a case, the role that makes the assignment.

For example, an expert can work on a case only after the institute's head assigns the expert to it.
"""


def list_required_staff_positions(editions: Iterable[RegulationEdition]) -> list[AccountRoleGrant]:
    """Return the staff positions (a role at an office) that these editions of regulations need, without duplicates.

    They are grouped by service provider or office, in order of first use.
    """
    roles_by_scope: dict[str, set[Role]] = {}
    for edition in editions:
        for _, step in edition.procedure.steps.values():
            for scope in _list_role_scopes_for_office(edition, step.office):
                roles_by_scope.setdefault(scope, set()).update(_iter_staff_roles_needed_for_step(step))
        if edition.procedure.body:  # a sitting needs a chair, even if no step belongs to the chair
            roles_by_scope.setdefault(edition.procedure.provider.code, set()).update(COMMISSION_OR_COUNCIL_ROLES)
    return [
        AccountRoleGrant(role=role, provider=scope)
        for scope, roles in roles_by_scope.items()
        for role in Role
        if role in roles
    ]


def _iter_staff_roles_needed_for_step(step: ProcedureStep) -> Iterator[Role]:
    parties = (SIGNER_ROLE_BY_CONTRACT_PARTY[part] for part in step.parts if part in SIGNER_ROLE_BY_CONTRACT_PARTY)
    for role in (ASSIGNING_ROLE_BY_ASSIGNED_ROLE.get(step.role, step.role), step.role, *parties):
        if role not in NON_STAFF_ROLES:
            yield role


def _list_role_scopes_for_office(edition: RegulationEdition, office: str | tuple[str, ...] | None) -> list[str]:
    """Return the codes (scopes) that an official's role grant can name to perform a step assigned to `office`.

    `office` may be one office, several offices, or None for the service provider itself.
    """
    office_codes = (
        list_registering_office_codes(edition)
        if office == REGISTERING_OFFICE_CODE
        else office
        if isinstance(office, tuple)
        else [office or PROVIDER_OFFICE_CODE]
    )
    return [scope for code in office_codes for scope in list_role_scopes_for_office(edition, code)]
