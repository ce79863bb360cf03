"""Access rules of the scoring service: which roles may call its routes, and what each caller may see or report."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends

from services.scoring.refusals import NotYourOrganisation, UnknownEvaluation
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller, CallerLacksRoleInCommissionOrCouncil
from shared.web.access import allow_roles
from shared.web.command_request import CommandRequest, command_request_for_roles

API_PREFIX = "/api/scoring/v1"
ROLES_THAT_SEE_ALL_STATE_BODIES = (Role.EVALUATOR, Role.AUDITOR)
ROLES_THAT_REPORT_ORGANISATION_DATA = (Role.EVALUATOR, Role.EVALUATED_BODY, Role.REPORTER)

DataReporterCommandRequest = Annotated[CommandRequest, command_request_for_roles(*ROLES_THAT_REPORT_ORGANISATION_DATA)]
REQUIRE_SCORING_READ_ROLE = Depends(allow_roles(*ROLES_THAT_REPORT_ORGANISATION_DATA, Role.AUDITOR))
CallerWithReadAccess = Annotated[Caller, REQUIRE_SCORING_READ_ROLE]
REQUIRE_FULL_EVALUATION_ACCESS = Depends(allow_roles(*ROLES_THAT_SEE_ALL_STATE_BODIES, Role.EVALUATED_BODY))
CallerWithFullEvaluationAccess = Annotated[Caller, REQUIRE_FULL_EVALUATION_ACCESS]
"""A caller who may see a whole evaluation: an evaluator, an auditor or the evaluated body."""


def can_see_all_state_bodies(caller: Caller) -> bool:
    """Return True if the caller is an evaluator or an auditor."""
    return any(caller.has_role(role) for role in ROLES_THAT_SEE_ALL_STATE_BODIES)


def get_visible_state_body_ids(caller: Caller) -> list[UUID] | None:
    """Return the ids of the evaluated state bodies that the caller represents, or for which the caller reports data.

    Return None if the caller may see all state bodies.
    """
    if can_see_all_state_bodies(caller):
        return None
    return [g.body for g in caller.grants if g.role in (Role.EVALUATED_BODY, Role.REPORTER) and g.body]


def get_visible_organisations(caller: Caller, body: UUID) -> list[str] | None:
    """Return the business ids (BINs) of the state body's organisations that the caller may see, or None for all.

    A user with the reporter role sees only the organisations named in their role grants. Each such grant holds one BIN
    in its `provider` field. Raises UnknownEvaluation if the caller may see no organisation.
    """
    if has_state_body_access(caller, body):
        return None
    visible = [g.provider for g in caller.grants if (g.role, g.body) == (Role.REPORTER, body) and g.provider]
    if not visible:
        raise UnknownEvaluation
    return visible


def find_role_grant_for_reporting(caller: Caller, body: UUID, organisation: str | None = None) -> AccountRoleGrant:
    """Return the caller's broadest role grant that allows reporting data about this state body's organisations.

    If an organisation is given, the grant must cover it. Raises UnknownEvaluation or NotYourOrganisation.
    """
    for grant in _list_role_grants_for_reporting(caller, body):
        if grant.role is not Role.REPORTER or organisation in (None, grant.provider):
            return grant
    raise NotYourOrganisation(organisation=organisation)


def get_reportable_organisations(caller: Caller, body: UUID) -> tuple[str, ...] | None:
    """Return the business ids (BINs) of the organisations that the caller may report facts about.

    None means all organisations of the state body. Raises UnknownEvaluation.
    """
    widest, *others = _list_role_grants_for_reporting(caller, body)
    return tuple(g.provider for g in (widest, *others) if g.provider) if widest.role is Role.REPORTER else None


def _list_role_grants_for_reporting(caller: Caller, body: UUID) -> list[AccountRoleGrant]:
    """Return the caller's role grants that allow reporting facts, broadest first.

    Raises UnknownEvaluation if there is none.
    """
    grants = [
        g
        for role in ROLES_THAT_REPORT_ORGANISATION_DATA
        for g in caller.grants
        if g.role is role and (role is Role.EVALUATOR or g.body == body)
    ]
    if not grants:
        raise UnknownEvaluation
    return grants


def has_state_body_access(caller: Caller, body: UUID) -> bool:
    """Return True if the caller may see a state body's whole evaluation.

    Evaluators, auditors and the evaluated state body itself may do so.
    """
    return can_see_all_state_bodies(caller) or caller.has_role(Role.EVALUATED_BODY, body=body)


def require_state_body_access(caller: Caller, body: UUID) -> None:
    """Raise CallerLacksRoleInCommissionOrCouncil unless the caller has full access to this state body's evaluations."""
    if not has_state_body_access(caller, body):
        raise CallerLacksRoleInCommissionOrCouncil(role=Role.EVALUATED_BODY)


def require_visible_evaluation(caller: Caller, body: UUID) -> None:
    """Raise UnknownEvaluation unless the caller may see the evaluations of this state body.

    The error is "not found" on purpose. Anyone can derive an evaluation's id from the state body's id, so a "forbidden"
    error would reveal that the evaluation exists.
    """
    if not has_state_body_access(caller, body):
        raise UnknownEvaluation


def require_organisation_access(caller: Caller, body: UUID, organisation: str) -> None:
    """Raise UnknownEvaluation or NotYourOrganisation unless the caller may see this organisation."""
    visible = get_visible_organisations(caller, body)
    if visible is not None and organisation not in visible:
        raise NotYourOrganisation(organisation=organisation)
