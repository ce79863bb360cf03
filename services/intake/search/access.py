"""Decide for which service providers (government offices) a user may list applications."""

from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller


def get_providers_visible_to_caller(caller: Caller) -> list[str] | None:
    """Return the providers whose applications the caller may list, or None if the caller may list all of them."""
    if caller.has_role(Role.AUDITOR) or caller.has_role(Role.OPERATOR):
        return None
    return sorted({g.provider for g in caller.grants if g.role in OFFICIAL_ROLES and g.provider})
