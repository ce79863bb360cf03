"""Errors raised when an application cannot be registered, corrected, checked or withdrawn."""

from collections.abc import Collection

from shared.refusal import Refused


class NumberOfOtherApplicantKind(Refused):
    """The application cannot be filed, because its IIN or BIN does not fit the stated kind of applicant, such as a citizen."""

    status = 422
    field = "/applicant/number"
    param_names = ("kind", "holder")


class ApplicantNotEligible(Refused):
    """The application cannot be filed, because the procedure is not open to this kind of applicant, such as a company."""

    status = 422
    field = "/applicant/kind"
    param_names = ("kind", "allowed")


class SubmissionChannelNotAllowed(Refused, code="channel-not-offered"):
    """The procedure does not accept applications submitted in this way (on paper or online)."""

    status = 422
    param_names = ("channel", "offered")


class PersonalDataConsentRequired(Refused, code="consent-needed"):
    """An application is accepted only with consent to the processing of personal data."""

    status = 422
    field = "/consent"


class InvalidApplicationFormAnswers(Refused, code="form-not-met"):
    """The applicant's answers do not fit the application form's schema.

    `wrong` lists each field and the rule it violates.
    """

    status = 422

    def __init__(self, wrong: Collection[tuple[str, str, object]]) -> None:
        super().__init__()
        self.schema_violations = wrong


class UnknownDocuments(Refused):
    """The documents cannot be submitted, because some of them are not defined in the procedure."""

    status = 422
    field = "/documents"
    param_names = ("known",)


class MissingDocuments(Refused):
    """The documents cannot be submitted, because some that the procedure requires are missing."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class DocumentsNotUploaded(Refused):
    """A document cannot be attached, because no scan with its digest was uploaded for this applicant."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class EitherAccountOrCashRequired(Refused):
    """The payment details must give a bank account or choose cash, but not both."""

    status = 422
    field = "/payment/iban"


class EitherScanOrPageCountRequired(Refused, ValueError, code="scan-or-sheets"):
    """A document must be given either as a scan or as a number of paper sheets, but not both.

    This is also a ValueError, so that validation reports it on the field.
    """

    status = 422


class DocumentsNotComparedWithOriginals(Refused, code="originals-not-compared"):
    """The clerk must compare each document with its original, but these documents are not marked as compared."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class ApplicantTownOrVillageMissing(Refused, code="unit-missing"):
    """The application must name the applicant's town or village, because each settlement has its own office."""

    status = 422
    field = "/unit"
    param_names = ("units",)


class RequestedBenefitNotSpecified(Refused, code="what-missing"):
    """The application contains a list of benefit recipients but does not say which benefit they should receive."""

    status = 422
    field = "/what"


class PowerOfAttorneyMissing(Refused):
    """The application names a representative, but its documents include no power of attorney."""

    status = 422
    field = "/documents"


class SameDocumentsAlreadyFiled(Refused, code="same-package"):
    """The application cannot be registered, because the same documents were filed in another application that is still open."""

    param_names = ("number",)


class ApplicantCannotBeOwnRepresentative(Refused, code="represents-themselves"):
    """The applicant cannot be their own representative."""

    status = 422
    field = "/representative/number"


class PowerOfAttorneyNoLongerValid(Refused, code="power-of-attorney-ended"):
    """The representative cannot be named, because their power of attorney has expired."""

    status = 422
    field = "/representative/until"
    param_names = ("until",)


class NoRepresentativeToRemove(Refused, code="nobody-named"):
    """The request removes the representative, but the applicant has none."""

    status = 422
    field = "/representative"


class RegistrationFieldNotFound(Refused, code="nothing-to-correct"):
    """The field to be corrected does not exist in the application's registration."""

    status = 422


class DocumentsWithoutScan(Refused):
    """These documents exist only on paper. Each needs a scan, to prove later what was examined."""

    status = 422
    field = "/scans"
    param_names = ("codes",)


class NoOpenCallForApplications(Refused, code="no-call-open"):
    """The procedure accepts applications only during a call for applications, and no call was open when this one was
    received.
    """

    status = 422
    field = "/receipt"
    param_names = ("opens", "closes")


class CorrectionRequestLimitReached(Refused, code="asked-too-often"):
    """The applicant cannot be asked to correct documents again, because the procedure's limit on such requests is reached."""

    param_names = ("times",)


class NoOpenCorrectionRequest(Refused, code="nothing-asked"):
    """Corrected documents cannot be submitted, because no request for corrections is open."""


class ApplicantDeadlineNotYetPassed(Refused, code="still-their-turn"):
    """The documents cannot be recorded as not submitted, because the applicant's deadline for them has not passed yet."""

    is_temporary = True
    param_names = ("until",)


class CorrectionDeadlinePassed(Refused, code="answer-too-late"):
    """Corrected documents cannot be submitted, because the applicant's deadline for them has passed."""

    param_names = ("until",)


class InvalidLifeEventDate(Refused, code="no-such-day"):
    """The date of the life event that the application is based on is invalid, or later than the day the application was
    received.
    """

    status = 422
    field = "/project/happened_on"


class AssigneeIsParty(Refused):
    """The official cannot be the case's executor, because they are a party to it, such as the applicant."""

    status = 422
    field = "/executor"


class ScanRemoved(Refused):
    """The file is no longer available, because an official removed it from the case as attached by mistake."""

    status = 410


class ChecklistNotAnswered(Refused):
    """An admission needs an answer to every question of the procedure's checklist."""

    status = 422
    field = "/checklist"
    param_names = ("missing",)


class UnknownChecklistQuestion(Refused):
    """The request answers a question that is not in the procedure's checklist."""

    status = 422
    field = "/checklist"
    param_names = ("known",)


class AnswersLockedAfterDecision(Refused):
    """Typed answers and the household cannot be corrected, because the application has been decided on them."""


class RowsAlreadyExamined(Refused):
    """Rows cannot be removed or moved, because an official has entered answers in them."""

    status = 422


class CorrectionChangesSteps(Refused):
    """The corrected answers would need other steps than those that were fixed at registration."""

    status = 422
    param_names = ("steps",)


class TooLateToWithdraw(Refused):
    """The step that ends withdrawal is done. This is only a caution: a request is still recorded, and then declined."""
