"""Errors raised when an application cannot be registered, corrected, checked or withdrawn."""

from collections.abc import Collection

from shared.refusal import Refused


class ApplicantNotEligible(Refused):
    """The procedure isn't for this kind of applicant."""

    status = 422
    field = "/applicant/kind"
    param_names = ("kind", "allowed")


class ChannelNotOffered(Refused):
    """The procedure does not accept applications through this channel."""

    status = 422
    param_names = ("channel", "offered")


class ConsentNeeded(Refused):
    """An application is accepted only with consent to the processing of personal data."""

    status = 422
    field = "/consent"


class FormNotMet(Refused):
    """The project does not fit the procedure's form. `wrong` lists each field and the rule it violates."""

    status = 422

    def __init__(self, wrong: Collection[tuple[str, str, object]]) -> None:
        super().__init__()
        self.schema_violations = wrong


class UnknownDocuments(Refused):
    """The package contains documents that the procedure does not define."""

    status = 422
    field = "/documents"
    param_names = ("known",)


class MissingDocuments(Refused):
    """Documents that the procedure requires aren't in the package."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class DocumentsNotUploaded(Refused):
    """No scan with this digest was uploaded for this applicant."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class ScanOrSheets(Refused, ValueError):
    """A document needs either a scan or a number of sheets, but not both.

    This is also a ValueError, so that validation reports it on the field.
    """

    status = 422


class OriginalsNotCompared(Refused):
    """The clerk must compare each document with its original, but these documents are not marked as compared."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class UnitMissing(Refused):
    """The application must name a settlement, because each settlement has its own office."""

    status = 422
    field = "/unit"
    param_names = ("units",)


class WhatMissing(Refused):
    """The application is for a list of people but does not name the benefit they should receive."""

    status = 422
    field = "/what"


class HouseholdNotAsked(Refused):
    """The procedure does not consider the applicant's household, so household data is not accepted."""

    status = 422
    field = "/household"


class NotOfTheHousehold(Refused):
    """A BIN is given for a member of the household, which would lower the income per head."""

    status = 422
    field = "/household"


class NamedTwice(Refused):
    """The same person is named more than once in a household."""

    status = 422
    field = "/household"


class PowerOfAttorneyMissing(Refused):
    """The application names a representative, but the package has no power of attorney."""

    status = 422
    field = "/documents"


class SamePackage(Refused):
    """The same package of documents was filed in an application that is still open."""

    param_names = ("number",)


class RepresentsThemselves(Refused):
    """The applicant cannot be their own representative."""

    status = 422
    field = "/representative/number"


class PowerOfAttorneyEnded(Refused):
    """The power of attorney has expired."""

    status = 422
    field = "/representative/until"
    param_names = ("until",)


class NobodyNamed(Refused):
    """The request removes the representative, but the applicant has none."""

    status = 422
    field = "/representative"


class NothingToCorrect(Refused):
    """The registration has no such field."""

    status = 422


class DocumentsWithoutScan(Refused):
    """These documents exist only on paper. Each needs a scan, to prove later what was examined."""

    status = 422
    field = "/scans"
    param_names = ("codes",)


class NoCallOpen(Refused):
    """The procedure takes applications during a call only, and none was open at the receipt."""

    status = 422
    field = "/receipt"
    param_names = ("opens", "closes")


class AskedTooOften(Refused):
    """Corrections were already requested as many times as the procedure allows."""

    param_names = ("times",)


class NothingAsked(Refused):
    """There is no open request for corrections."""


class StillTheirTurn(Refused):
    """The applicant's deadline for submitting the documents has not passed yet."""

    is_temporary = True
    param_names = ("until",)


class AnswerTooLate(Refused):
    """The applicant's deadline for the corrections has passed."""

    param_names = ("until",)


class NoSuchDay(Refused):
    """The date of the occurrence that the application is based on is invalid, or later than the receipt."""

    status = 422
    field = "/project/happened_on"
