"""Errors of demanding a part of a grant back."""

from shared.refusal import Refused


class NothingToDemand(Refused):
    """The demand would take no money and stop no benefit."""


class DemandTooLarge(Refused):
    """The sum exceeds `most`: what was paid and is kept, what the act asks back for the breach, or what was announced."""

    field = "/sum"
    param_names = ("most",)


class ObligationNotBreached(Refused):
    """The obligation has neither a recorded breach nor an overdue report."""


class StopNotPossible(Refused):
    """The obligation has no `stop`, or the day is not one from the application until today that the benefit covers."""

    field = "/stop_since"


class DemandNotAnnounced(Refused):
    """No demand is announced, or its hearing is over."""


class DemandNotStanding(Refused):
    """The case has no such demand, or it is already withdrawn or quashed."""


class AnotherHearingOpen(Refused):
    """A revocation, a reduction or another demand is announced, and its hearing must end first."""
