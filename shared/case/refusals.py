"""Errors that say why a step of a case cannot be done now. All services share them."""

from shared.refusal import Forbidden, NotFound, Refused


class UnknownApplication(NotFound):
    """There is no application with this id, or its events have not reached this service yet."""

    default_retry_after = 1


class CaseEnded(Refused):
    """The command is rejected, because the case has already ended."""

    param_names = ("outcome", "ended_at")


class StepAlreadyCompleted(Refused, code="already-done"):
    """The procedure step cannot be performed, because it is already complete."""

    param_names = ("step",)


class StepSkippedInThisCase(Refused, code="not-in-this-case"):
    """The procedure step cannot be performed, because the outcomes of earlier steps make this case skip it."""

    param_names = ("step",)


class StepNotOpenYet(Refused):
    """The procedure step cannot be performed yet: an earlier step is not complete, or its events have not arrived here."""

    param_names = ("step", "awaited", "expected")
    default_retry_after = 1


class StepTimeLimitNotStarted(Refused, code="not-begun-yet"):
    """The step is open, but its time limit starts later, so it cannot be done yet."""

    param_names = ("begins",)
    is_temporary = True


class CaseHandledByAnotherService(Refused, code="not-in-custody"):
    """The command must go to another service, because that service is currently responsible for the case."""

    param_names = ("custodian",)


class CaseAssignedToAnotherExecutor(Refused, code="assigned-to-another"):
    """The caller may not act on this case, because the head of the office assigned it to another executor (case officer)."""

    status = 403


class InvalidBankAccountNumber(Refused, code="no-bank-account"):
    """The value is not a Kazakhstan IBAN, or its check digits are wrong."""

    status = 422
    field = "/iban"


class NoSuchStep(Refused):
    """The command is rejected, because the case's procedure has no step of the kind that it performs."""


class StatedTimeInFuture(Refused, code="in-the-future"):
    """The time that the command gives for an action, such as receiving an application, is in the future."""

    status = 422
    field = "/at"
    param_names = ("stated", "now")


class DateTooFarFromToday(Refused, code="far-from-now"):
    """A date in the command is more than half a year from today, which suggests a mistyped year."""

    status = 422
    param_names = ("stated", "now")


class StepTimeBeforePrerequisite(Refused, code="before-its-ground"):
    """The time that the command gives for a step is rejected, because it is earlier than something that must precede the step.

    It is before an event that the step depends on, or before the step's time limit starts.
    """

    status = 422
    field = "/at"
    param_names = ("stated", "ground")


class OperationNotAllowedByProcedure(Refused, code="not-provided-for"):
    """The procedure does not allow this operation."""

    param_names = ("what",)


class ApplicantCorrectionsStillAwaited(Refused, code="corrections-awaited"):
    """The case cannot move on, because the applicant has not yet replied to a request for corrected documents.

    The time limits are paused meanwhile.
    """

    is_temporary = True

    param_names = ("until",)


class CaseAlreadySuspended(Refused, code="stands-already"):
    """The case cannot be suspended, because it is already suspended."""

    param_names = ("until",)


class CaseNotSuspended(Refused, code="not-suspended"):
    """The case is not suspended, so it cannot be resumed."""


class SuspensionEndsBeforeStart(Refused, code="ends-before-it-begins"):
    """The end of a suspension must be after its start."""

    status = 422
    field = "/until"
    param_names = ("begins", "until")


class ExtendedTimeLimitOutOfRange(Refused, code="not-longer"):
    """The requested time limit is not longer than the current one, or exceeds the procedure's maximum (`most`)."""

    status = 422
    field = "/term"
    param_names = ("most",)


class DeadlineAlreadyPassed(Refused, code="term-over"):
    """The deadline has passed, so the time limit can no longer be extended."""

    param_names = ("due",)


class UnknownRefusalGround(Refused, code="unknown-ground"):
    """The procedure has no legal ground for refusal with this code."""

    status = 422
    field = "/ground"


class RefusalGroundNeedsStep(Refused):
    """The application cannot be refused on this ground, because the ground requires a step that was not done in this case."""

    status = 422
    field = "/ground"
    param_names = ("step",)


class RefusalGroundNeedsOtherOutcome(Refused):
    """The application cannot be refused on this ground, because the step that must prove the ground had another outcome."""

    status = 422
    field = "/ground"
    param_names = ("step", "needed", "outcome")


class IncomeNotAboveThreshold(Refused):
    """The application cannot be refused for too high an income, because the household's income is not above the threshold.

    The income itself is personal data, so the error names only the threshold.
    """

    status = 422
    field = "/ground"
    param_names = ("threshold", "percent", "figure")


class OfficialBarredFromCase(Forbidden):
    """The base class of errors for an official who has the right role but may not take this action in this case.

    The portal explains these errors on the case's page. For any other error with status 403, it hides the command.
    """


class OfficialIsPartyToCase(OfficialBarredFromCase, code="own-case"):
    """An official may not act on a case in which they are the applicant, a household member, a representative or a recipient.

    Former representatives count too.
    """


class CheckerMayNotDecide(OfficialBarredFromCase):
    """The caller may not decide a case that they registered or checked, because the office requires separation of duties."""


class DeciderMayNotPay(OfficialBarredFromCase):
    """The caller may not pay in a case that they decided or voted on, because the office requires separation of duties."""


class BankAccountsWithheld(Forbidden):
    """The caller may see the provider's payments, but not the recipients' bank accounts."""


class RegistrationAnnulled(Refused):
    """The action on the case is rejected, because the case was registered under another person's id number (IIN) by mistake."""


class SelfGrantForbidden(Refused, code="self-grant"):
    """The user tried to give themselves a role or a seat on a commission."""

    status = 422
