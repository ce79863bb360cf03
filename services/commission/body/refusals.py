"""Errors for commands that change the membership of a deciding body."""

from shared.refusal import NotFound, Refused


class SeatTaken(Refused):
    """Another person holds this seat on or after that day. Relieve that person first."""


class AppointedAlready(Refused):
    """The person already holds this seat, with a different start date."""

    param_names = ("since",)


class NotSeated(Refused):
    """The account doesn't hold this seat."""


class RelievedBeforeAppointed(Refused):
    """The seat would end before it began."""

    status = 422
    field = "/until"
    param_names = ("since",)


class OtherBody(Refused):
    """The procedure gives this application to a body of another kind or provider."""


class UnknownPerson(NotFound):
    """No account has this id, or its person was erased."""
