"""Errors that say why a step of a case cannot be done now. All services share them."""

from shared.refusal import NotFound, Refused


class UnknownApplication(NotFound):
    """There is no application with this id, or its events have not reached this service yet."""

    default_retry_after = 1


class CaseEnded(Refused):
    """The case has ended; nothing more can be done in it."""

    param_names = ("outcome", "ended_at")


class AlreadyDone(Refused):
    """The step is complete already."""

    param_names = ("step",)


class NotInThisCase(Refused):
    """This case skips the step because of the outcomes of earlier steps."""

    param_names = ("step",)


class StepNotOpenYet(Refused):
    """An earlier step must be completed first, or its events have not reached this service yet."""

    param_names = ("step", "awaited", "expected")
    default_retry_after = 1


class NotBegunYet(Refused):
    """The step is open, but its time limit starts later, so it cannot be done yet."""

    param_names = ("begins",)
    is_temporary = True


class NotInCustody(Refused):
    """Another service is currently responsible for the case, and only that service can decide this."""

    param_names = ("custodian",)


class AssignedToAnother(Refused):
    """The head of the office assigned this application to another executor (case officer)."""

    status = 403


class NoSuchStep(Refused):
    """The procedure has no step of this kind."""


class InTheFuture(Refused):
    """The stated time is in the future."""

    status = 422
    field = "/at"
    param_names = ("stated", "now")


class FarFromNow(Refused):
    """The stated date is more than half a year from now, which suggests a mistyped year."""

    status = 422
    param_names = ("stated", "now")


class BeforeItsGround(Refused):
    """The stated time is before an event that this step depends on, or before the step's time limit starts."""

    status = 422
    field = "/at"
    param_names = ("stated", "ground")


class NotProvidedFor(Refused):
    """The procedure does not allow this operation."""

    param_names = ("what",)


class CorrectionsAwaited(Refused):
    """The applicant has not yet replied to a correction request. The time limits are paused meanwhile."""

    is_temporary = True

    param_names = ("until",)


class StandsAlready(Refused):
    """The case is already suspended."""

    param_names = ("until",)


class NotSuspended(Refused):
    """The case is not suspended, so it cannot be resumed."""


class EndsBeforeItBegins(Refused):
    """The end of a suspension must be after its start."""

    status = 422
    field = "/until"
    param_names = ("begins", "until")


class NotLonger(Refused):
    """An extended time limit must be longer than the current one and at most `most`, the procedure's maximum."""

    status = 422
    field = "/term"
    param_names = ("most",)


class TermOver(Refused):
    """The deadline has passed, so the time limit can no longer be extended."""

    param_names = ("due",)


class UnknownGround(Refused):
    """The procedure has no legal ground for refusal with this code."""

    status = 422
    field = "/ground"
