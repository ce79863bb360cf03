"""Errors for preparing, signing, registering or reading result documents."""

from shared.refusal import NotFound, Refused


class NoResultYet(NotFound):
    """The application's result documents have not been prepared yet or, for the applicant, not been issued yet."""


class PapersChanged(Refused):
    """The signed digests do not match the current result documents."""
