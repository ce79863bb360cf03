"""Why a step can't be done now: the same words in every service."""

from shared.refusal import NotFound, Refused


class UnknownApplication(NotFound):
    """There is no application with this id here, or the facts about it are still on their way."""

    default_retry_after = 1


class CaseEnded(Refused):
    """The case has ended; nothing more can be done in it."""

    param_names = ("outcome", "ended_at")


class AlreadyDone(Refused):
    """The step is complete already."""

    param_names = ("step",)


class NotInThisCase(Refused):
    """By how earlier steps ended, this case goes on without the step."""

    param_names = ("step",)


class StepNotOpenYet(Refused):
    """Something must be done before, or facts about it are still on their way."""

    param_names = ("step", "awaited", "expected")
    default_retry_after = 1


class NotBegunYet(Refused):
    """The step is open, but its time comes later."""

    param_names = ("begins",)
    is_temporary = True


class NotInCustody(Refused):
    """Another service has the case now; it decides."""

    param_names = ("custodian",)


class AssignedToAnother(Refused):
    """The head named another executor for this application."""

    status = 403


class NoSuchStep(Refused):
    """The procedure has no step of this kind."""


class InTheFuture(Refused):
    """A stated instant is later than now."""

    status = 422
    field = "/at"
    param_names = ("stated", "now")


class FarFromNow(Refused):
    """A stated day lies more than half a year away: a slip in the year."""

    status = 422
    param_names = ("stated", "now")


class BeforeItsGround(Refused):
    """A stated instant lies before what the act rests on, or before its term begins."""

    status = 422
    field = "/at"
    param_names = ("stated", "ground")


class NotProvidedFor(Refused):
    """The procedure's data don't allow this."""

    param_names = ("what",)


class CorrectionsAwaited(Refused):
    """The applicant was asked to correct the package and hasn't answered; the clock stands until then."""

    is_temporary = True

    param_names = ("until",)


class StandsAlready(Refused):
    """The case is suspended."""

    param_names = ("until",)


class NotSuspended(Refused):
    """The case isn't suspended, so it can't be let go on."""


class EndsBeforeItBegins(Refused):
    """A suspension ends after it begins."""

    status = 422
    field = "/until"
    param_names = ("begins", "until")


class NotLonger(Refused):
    """More time is longer than the term that there is, and no longer than the procedure allows; `most` says how long."""

    status = 422
    field = "/term"
    param_names = ("most",)


class TermOver(Refused):
    """The term is over; it can't be given more time any more."""

    param_names = ("due",)


class UnknownGround(Refused):
    """The procedure has no such ground of refusal."""

    status = 422
    field = "/ground"
