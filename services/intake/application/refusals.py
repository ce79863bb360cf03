"""Errors raised when an application cannot be registered, corrected, checked or withdrawn."""

from collections.abc import Collection

from shared.refusal import Refused


class ApplicantNotEligible(Refused):
    """The procedure isn't for this kind of applicant."""

    status = 422
    field = "/applicant/kind"
    param_names = ("kind", "allowed")


class ChannelNotOffered(Refused):
    """The procedure does not accept applications submitted in this way (on paper or online)."""

    status = 422
    param_names = ("channel", "offered")


class ConsentNeeded(Refused):
    """An application is accepted only with consent to the processing of personal data."""

    status = 422
    field = "/consent"


class FormNotMet(Refused):
    """The applicant's answers do not fit the application form's schema.

    `wrong` lists each field and the rule it violates.
    """

    status = 422

    def __init__(self, wrong: Collection[tuple[str, str, object]]) -> None:
        super().__init__()
        self.schema_violations = wrong


class UnknownDocuments(Refused):
    """The application includes documents that the procedure does not define."""

    status = 422
    field = "/documents"
    param_names = ("known",)


class MissingDocuments(Refused):
    """The application lacks some documents that the procedure requires."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class DocumentsNotUploaded(Refused):
    """No scan with this digest was uploaded for this applicant."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class ScanOrSheets(Refused, ValueError):
    """A document must be given either as a scan or as a number of paper sheets, but not both.

    This is also a ValueError, so that validation reports it on the field.
    """

    status = 422


class OriginalsNotCompared(Refused):
    """The clerk must compare each document with its original, but these documents are not marked as compared."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class UnitMissing(Refused):
    """The application must name the applicant's town or village, because each settlement has its own office."""

    status = 422
    field = "/unit"
    param_names = ("units",)


class WhatMissing(Refused):
    """The application contains a list of benefit recipients but does not say which benefit they should receive."""

    status = 422
    field = "/what"


class HouseholdNotAsked(Refused):
    """The procedure does not consider the applicant's household, so household data is not accepted."""

    status = 422
    field = "/household"


class NotOfTheHousehold(Refused):
    """A household member has a BIN (organisation number) instead of an IIN. Counting it would wrongly lower the income
    per person.
    """

    status = 422
    field = "/household"


class NamedTwice(Refused):
    """The same person is named more than once in a household."""

    status = 422
    field = "/household"


class PowerOfAttorneyMissing(Refused):
    """The application names a representative, but its documents include no power of attorney."""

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
    """The field to be corrected does not exist in the application's registration."""

    status = 422


class DocumentsWithoutScan(Refused):
    """These documents exist only on paper. Each needs a scan, to prove later what was examined."""

    status = 422
    field = "/scans"
    param_names = ("codes",)


class NoCallOpen(Refused):
    """The procedure accepts applications only during a call for applications, and no call was open when this one was
    received.
    """

    status = 422
    field = "/receipt"
    param_names = ("opens", "closes")


class AskedTooOften(Refused):
    """Corrections were already requested as many times as the procedure allows."""

    param_names = ("times",)


class NothingAsked(Refused):
    """Corrected documents cannot be submitted, because no request for corrections is open."""


class StillTheirTurn(Refused):
    """The applicant's deadline for submitting the documents has not passed yet."""

    is_temporary = True
    param_names = ("until",)


class AnswerTooLate(Refused):
    """The applicant's deadline for the corrections has passed."""

    param_names = ("until",)


class NoSuchDay(Refused):
    """The date of the life event that the application is based on is invalid, or later than the day the application was
    received.
    """

    status = 422
    field = "/project/happened_on"
