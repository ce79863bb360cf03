"""Why an application can't be registered, corrected, checked or withdrawn."""

from collections.abc import Collection

from shared.refusal import Refused


class ApplicantNotEligible(Refused):
    """The procedure isn't for this kind of applicant."""

    status = 422
    field = "/applicant/kind"
    param_names = ("kind", "allowed")


class ChannelNotOffered(Refused):
    """The procedure doesn't take applications this way."""

    status = 422
    param_names = ("channel", "offered")


class ConsentNeeded(Refused):
    """Without consent to the processing of personal data nothing is taken."""

    status = 422
    field = "/consent"


class FormNotMet(Refused):
    """The project doesn't fit the procedure's form; `wrong` says where and how."""

    status = 422

    def __init__(self, wrong: Collection[tuple[str, str, object]]) -> None:
        super().__init__()
        self.schema_violations = wrong


class UnknownDocuments(Refused):
    """The procedure knows no such documents."""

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
    """A document is given as a scan or as so many sheets; a ValueError too, so that its place is told."""

    status = 422


class OriginalsNotCompared(Refused):
    """Each document is compared with its original, which is given back; of these nobody says so."""

    status = 422
    field = "/documents"
    param_names = ("codes",)


class UnitMissing(Refused):
    """Each settlement has an office of its own, so the application names its one."""

    status = 422
    field = "/unit"
    param_names = ("units",)


class WhatMissing(Refused):
    """The application is for a list, and doesn't say what those on it are to be given."""

    status = 422
    field = "/what"


class HouseholdNotAsked(Refused):
    """Who lives with the applicant doesn't matter in this procedure, so it isn't kept."""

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
    """A representative acts by a power of attorney, which is a document of the package."""

    status = 422
    field = "/documents"


class SamePackage(Refused):
    """The same package lies in an application that is still open."""

    param_names = ("number",)


class RepresentsThemselves(Refused):
    """Nobody needs a power of attorney to act for themselves."""

    status = 422
    field = "/representative/number"


class PowerOfAttorneyEnded(Refused):
    """Its last day was before today."""

    status = 422
    field = "/representative/until"
    param_names = ("until",)


class NobodyNamed(Refused):
    """Nobody acts for the applicant, and nobody is named."""

    status = 422
    field = "/representative"


class NothingToCorrect(Refused):
    """The registration has no such field."""

    status = 422


class DocumentsWithoutScan(Refused):
    """Documents came on paper alone, so that nobody could show later what was examined; a scan of each is needed."""

    status = 422
    field = "/scans"
    param_names = ("codes",)


class NoCallOpen(Refused):
    """The procedure takes applications during a call only, and none was open at the receipt."""

    status = 422
    field = "/receipt"
    param_names = ("opens", "closes")


class AskedTooOften(Refused):
    """Corrections may be asked of the applicant so many times only."""

    param_names = ("times",)


class NothingAsked(Refused):
    """No request for corrections waits for an answer."""


class StillTheirTurn(Refused):
    """The applicant's term to bring something isn't over."""

    is_temporary = True
    param_names = ("until",)


class AnswerTooLate(Refused):
    """The applicant's term for the corrections is over."""

    param_names = ("until",)


class NoSuchDay(Refused):
    """What somebody applies for can't have happened on that day."""

    status = 422
    field = "/project/happened_on"
