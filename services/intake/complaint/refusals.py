"""Errors of the commands on a complaint."""

from shared.refusal import NotFound, Refused


class UnknownComplaint(NotFound):
    """The case has no complaint with this id."""


class ComplaintLawUnknown(Refused):
    """The complaint was received before the Code came into force, so its time limits are not known."""


class ComplaintInErasedCase(Refused):
    """The applicant's data was erased, so there is no file to review and no key to store the complaint under."""


class NothingToComplainOf(Refused):
    """The case has no decision in force, no stopped benefit and no overdue decision, or not the one that was named."""


class ComplaintSubjectRequired(Refused):
    """Several things can be complained of, and the command names none."""

    status = 422
    field = "/about"


class EmptyComplaint(Refused):
    """A complaint needs a text or a scan."""

    status = 422
    field = "/text"


class ComplaintScanNotUploaded(Refused):
    """No file with this digest was uploaded for the case."""

    status = 422
    field = "/scans"


class ComplaintAlreadyOpen(Refused):
    """The complaint `number` is about the same thing, and has no answer yet."""

    param_names = ("number",)


class ComplainAtCounter(Refused):
    """A complaint about the same thing was dismissed, or the case has had too many. Only the counter takes another."""


class ComplaintAlreadyDecided(Refused):
    """The complaint has ended. Only a court's decision can follow, and only if the complaint was not satisfied."""


class ComplaintDecisionNotRetractable(Refused):
    """Only the latest decision can be retracted, and only if a clerk recorded it and it did not satisfy the complaint."""


class ComplaintNoticeRetracted(Refused):
    """The notice states a decision that was recorded by mistake."""

    status = 410


class ComplaintAlreadyPassedOn(Refused):
    """The complaint is with the higher body already."""


class ComplaintAlreadyExtended(Refused):
    """The time to answer a complaint can be extended once."""


class ComplaintExtendedTooLate(Refused):
    """The time to answer ended at `due`, before it was extended."""

    status = 422
    field = "/at"
    param_names = ("due",)


class ComplaintExtensionOutOfRange(Refused):
    """The new last day must be after `due`, and not after `latest`."""

    status = 422
    field = "/until"
    param_names = ("due", "latest")


class TimeBeforeComplaint(Refused):
    """The stated time is before `earliest`, the last thing that happened to the complaint."""

    status = 422
    field = "/at"
    param_names = ("earliest",)
