"""Errors raised when an account's roles cannot be changed."""

from shared.refusal import Refused


class OwnRole(Refused):
    """An operator cannot revoke their own operator role. Another operator must do it."""
