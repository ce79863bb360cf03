"""Errors raised when an account's roles cannot be changed."""

from shared.refusal import Refused


class CannotRevokeOwnOperatorRole(Refused, code="own-role"):
    """An operator cannot revoke their own operator role. Another operator must do it."""
