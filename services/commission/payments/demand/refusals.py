"""Errors of lifting a demand."""

from shared.refusal import Refused


class DemandNotAwaitingLifting(Refused):
    """The demand still stands, or is already out of the balance."""
