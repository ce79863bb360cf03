"""Errors for commands that change the membership of a deciding body."""

from shared.refusal import NotFound, Refused


class CommissionSeatAlreadyTaken(Refused, code="seat-taken"):
    """The person cannot be appointed, because somebody else holds this position in the commission on or after the start date.

    Remove that person first.
    """


class PersonAlreadyAppointed(Refused, code="appointed-already"):
    """The person cannot be appointed again: they already hold this position in the commission or council, from another date."""

    param_names = ("since",)


class PersonDoesNotHoldPosition(Refused, code="not-seated"):
    """The person cannot be removed from this position in the commission or council, because they do not hold it."""


class AppointmentEndsEarlier(Refused):
    """The appointment already ends on the day `until`, and its end can only be brought forward."""

    param_names = ("until",)


class RemovalDateBeforeAppointment(Refused, code="relieved-before-appointed"):
    """The person cannot be removed from the commission or council on a date before their appointment began."""

    status = 422
    field = "/until"
    param_names = ("since",)


class WrongDecidingBodyForApplication(Refused, code="other-body"):
    """This commission or council cannot decide the application: the procedure requires one of another kind or provider."""


class UnknownPerson(NotFound):
    """No account has this id, or its person was erased."""


class BodyTooSmall(Refused):
    """The commission or council has fewer voting members than its act requires."""

    status = 422
    param_names = ("members", "minimum")


class MemberHasAccount(Refused):
    """A person cannot be appointed to the commission without an account, because a member's account has their IIN or name."""

    field = "/name"


class MemberSeatedByName(Refused):
    """An account's holder cannot be appointed to the commission, because a member without an account has their IIN or name."""

    field = "/account"


class MemberNumberRequired(Refused):
    """A member without an account needs an IIN, so that Reglament can recognise them as an official."""

    status = 422
    field = "/iin"
