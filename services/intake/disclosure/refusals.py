"""Errors of the routes that tell other agencies about people."""

from shared.refusal import Refused


class ListStillBeingGranted(Refused):
    """An approved list of recipients cannot be read yet, because some of its grants have not reached the intake service."""

    default_retry_after = 2
