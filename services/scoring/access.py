"""Who may: whom the routes of scoring are for, and what of it somebody sees or reports."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends

from services.scoring.refusals import NotYourOrganisation, UnknownEvaluation
from shared.identity.roles import Grant, Role
from shared.identity.tokens import Caller, NotYourBody
from shared.web.access import allow
from shared.web.command_request import CommandRequest, command_from

API_PREFIX = "/api/scoring/v1"
FULL_ACCESS_ROLES = (Role.EVALUATOR, Role.AUDITOR)
REPORTING_ROLES = (Role.EVALUATOR, Role.EVALUATED_BODY, Role.REPORTER)

ByEvaluator = Annotated[CommandRequest, command_from(Role.EVALUATOR)]
ByEvaluatedBody = Annotated[CommandRequest, command_from(Role.EVALUATED_BODY)]
ByReportingRole = Annotated[CommandRequest, command_from(*REPORTING_ROLES)]
REQUIRE_READER = Depends(allow(*REPORTING_ROLES, Role.AUDITOR))
Reader = Annotated[Caller, REQUIRE_READER]
REQUIRE_OVERSEER = Depends(allow(*FULL_ACCESS_ROLES, Role.EVALUATED_BODY))
Overseer = Annotated[Caller, REQUIRE_OVERSEER]


def can_see_all_bodies(caller: Caller) -> bool:
    """The evaluating authority and the auditor."""
    return any(caller.has_role(role) for role in FULL_ACCESS_ROLES)


def get_visible_bodies(caller: Caller) -> list[UUID] | None:
    """The bodies that the caller is, or reports to; None: all."""
    if can_see_all_bodies(caller):
        return None
    return [g.body for g in caller.grants if g.role in (Role.EVALUATED_BODY, Role.REPORTER) and g.body]


def get_visible_organisations(caller: Caller, body: UUID) -> list[str] | None:
    """BINs that the caller sees of this body's organisations; None: all of them. A reporter's grant names the body, and as
    provider the organisation that reports. Raises UnknownEvaluation."""
    if has_body_access(caller, body):
        return None
    visible = [g.provider for g in caller.grants if (g.role, g.body) == (Role.REPORTER, body) and g.provider]
    if not visible:
        raise UnknownEvaluation
    return visible


def find_reporting_grant(caller: Caller, body: UUID, organisation: str | None = None) -> Grant:
    """The grant by which the caller reports for this body, the widest first; of this organisation, where one is named.
    Raises UnknownEvaluation, NotYourOrganisation."""
    for grant in _list_reporting_grants(caller, body):
        if grant.role is not Role.REPORTER or organisation in (None, grant.provider):
            return grant
    raise NotYourOrganisation(organisation=organisation)


def get_reportable_organisations(caller: Caller, body: UUID) -> tuple[str, ...] | None:
    """BINs of those that the caller reports; None: all of the body's. Raises UnknownEvaluation."""
    widest, *others = _list_reporting_grants(caller, body)
    return tuple(g.provider for g in (widest, *others) if g.provider) if widest.role is Role.REPORTER else None


def _list_reporting_grants(caller: Caller, body: UUID) -> list[Grant]:
    """The widest first; an auditor's is none. Raises UnknownEvaluation."""
    grants = [
        g
        for role in REPORTING_ROLES
        for g in caller.grants
        if g.role is role and (role is Role.EVALUATOR or g.body == body)
    ]
    if not grants:
        raise UnknownEvaluation
    return grants


def has_body_access(caller: Caller, body: UUID) -> bool:
    """All of a body's evaluation is for the authority, the auditor and the body itself."""
    return can_see_all_bodies(caller) or caller.has_role(Role.EVALUATED_BODY, body=body)


def require_body_access(caller: Caller, body: UUID) -> None:
    """Raises NotYourBody."""
    if not has_body_access(caller, body):
        raise NotYourBody(role=Role.EVALUATED_BODY)


def require_visible_evaluation(caller: Caller, body: UUID) -> None:
    """Whoever has nothing to do with a body isn't told that it is evaluated: an evaluation's id follows from the body's.
    Raises UnknownEvaluation."""
    if not has_body_access(caller, body):
        raise UnknownEvaluation


def require_organisation_access(caller: Caller, body: UUID, organisation: str) -> None:
    """Raises UnknownEvaluation, NotYourOrganisation."""
    visible = get_visible_organisations(caller, body)
    if visible is not None and organisation not in visible:
        raise NotYourOrganisation(organisation=organisation)
