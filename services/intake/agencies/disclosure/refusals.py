"""Errors of the routes through which outside agencies read personal data."""

from shared.refusal import Refused


class ListStillBeingGranted(Refused):
    """The benefits of an approved list of recipients cannot be read yet, because the list is still being processed."""

    default_retry_after = 2
