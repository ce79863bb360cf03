"""Errors of the agencies' feed."""

from shared.refusal import Refused


class UnknownFeedCursor(Refused):
    """The feed cannot be read from this cursor, which names no stored event, for example after a restore.

    The reader must start again.
    """

    status = 410
