"""Work out the posts that must be staffed for a procedure to run. A post is a role at a provider or office."""

from collections.abc import Iterable, Iterator

from services.intake.account.grants import BODY_SEAT_ROLES
from services.intake.application.counter import list_counters, list_grant_scopes
from shared.identity.roles import Grant, Role
from shared.procedure.act import Edition
from shared.procedure.basics import Names
from shared.procedure.display_names import get_display_names
from shared.procedure.format import PROVIDER, RECEIVER, Step
from shared.procedure.kinds import PARTY_ROLES
from shared.texts.languages import LANGUAGES

UNSTAFFED_ROLES = (Role.APPLICANT, Role.SYSTEM)
"""Roles that need no appointed official."""
ASSIGNER_BY_ROLE = {Role.INSTITUTE_EXPERT: Role.INSTITUTE_HEAD}
"""Roles whose holders can act only after the holder of another role has assigned them."""


def list_required_posts(editions: Iterable[Edition]) -> list[Grant]:
    """Return each post that these editions need once, grouped by provider or office in order of first use."""
    roles_by_scope: dict[str, set[Role]] = {}
    for edition in editions:
        for _, step in edition.procedure.steps.values():
            for scope in _scopes_for_office(edition, step.office):
                roles_by_scope.setdefault(scope, set()).update(_roles_for_step(step))
        if edition.procedure.body:  # a sitting needs a chair, even if no step belongs to the chair
            roles_by_scope.setdefault(edition.procedure.provider.code, set()).update(BODY_SEAT_ROLES)
    return [
        Grant(role=role, provider=scope) for scope, roles in roles_by_scope.items() for role in Role if role in roles
    ]


def _roles_for_step(step: Step) -> Iterator[Role]:
    parties = (PARTY_ROLES[part] for part in step.parts if part in PARTY_ROLES)
    for role in (ASSIGNER_BY_ROLE.get(step.role, step.role), step.role, *parties):
        if role not in UNSTAFFED_ROLES:
            yield role


def _scopes_for_office(edition: Edition, office: str | tuple[str, ...] | None) -> list[str]:
    """Return the provider and office codes for which the role of a step at this office is granted."""
    office_codes = (
        list_counters(edition) if office == RECEIVER else office if isinstance(office, tuple) else [office or PROVIDER]
    )
    return [scope for code in office_codes for scope in list_grant_scopes(edition, code)]


def build_scope_titles(editions: Iterable[Edition]) -> dict[str, Names]:
    """Return the title of each provider and office by code. A settlement's office includes the settlement's name."""
    title_by_scope = dict[str, Names]()
    for edition in editions:
        act = edition.act
        title_by_scope[edition.procedure.provider.code] = get_display_names(edition).provider
        for code, office in act.offices.items():
            title_by_scope |= {
                act.office_scope(code, unit): _join_titles(office.title, act.units[unit])
                for unit in act.units
                if office.per_unit
            }
            title_by_scope |= {} if office.per_unit else {code: office.title}
    return title_by_scope


def _join_titles(office: Names, unit: Names) -> Names:
    return Names(**{language: f"{getattr(office, language)}, {getattr(unit, language)}" for language in LANGUAGES})
