"""Errors for commands that change the membership of a deciding body."""

from shared.refusal import NotFound, Refused


class CommissionSeatAlreadyTaken(Refused, code="seat-taken"):
    """Another person holds this position in the commission or council on or after that day.

    Remove that person first.
    """


class PersonAlreadyAppointed(Refused, code="appointed-already"):
    """The person already holds this position in the commission or council, with a different start date."""

    param_names = ("since",)


class PersonDoesNotHoldPosition(Refused, code="not-seated"):
    """The person does not hold this position in the commission or council."""


class RemovalDateBeforeAppointment(Refused, code="relieved-before-appointed"):
    """The person's position in the commission or council would end before it began."""

    status = 422
    field = "/until"
    param_names = ("since",)


class WrongDecidingBodyForApplication(Refused, code="other-body"):
    """The procedure requires a commission or council of another kind, or of another service provider, for this
    application.
    """


class UnknownPerson(NotFound):
    """No account has this id, or its person was erased."""


class BodyTooSmall(Refused):
    """The commission or council has fewer voting members than the policy `separate-duties` requires."""

    status = 422
    param_names = ("members", "minimum")


class MemberHasAccount(Refused):
    """The person cannot be appointed by name, because a member with an account has the same IIN or name."""

    field = "/name"


class MemberSeatedByName(Refused):
    """The account cannot be appointed, because a member without an account has the same IIN or name."""

    field = "/account"


class MemberNumberRequired(Refused):
    """The policy `separate-duties` needs the IIN of a member without an account, to recognise them as an official."""

    status = 422
    field = "/iin"
