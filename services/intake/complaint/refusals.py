"""Errors of the commands on a complaint."""

from shared.refusal import NotFound, Refused


class UnknownComplaint(NotFound):
    """The case has no complaint with this id."""


class ComplaintLawUnknown(Refused):
    """The complaint's time limits are unknown, because it was received before the current law on complaints took effect."""


class ComplaintInErasedCase(Refused):
    """The applicant's data was erased, so there is no file to review and no key to store the complaint under."""


class NothingToComplainOf(Refused):
    """The case has nothing to complain about, or not the thing that the request names.

    A complaint can be about a decision in force, a stopped benefit or an overdue decision.
    """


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
    """This complaint can be filed only at the counter, not online.

    Either a complaint about the same thing was dismissed, or the case has reached the limit of complaints.
    """


class ComplaintAlreadyDecided(Refused):
    """The complaint has ended. Only a court's decision can follow, and only if the complaint was not satisfied."""


class ComplaintDecisionNotRetractable(Refused):
    """Only the latest decision can be retracted, and only if a clerk recorded it and it did not satisfy the complaint."""


class ComplaintNoticeRetracted(Refused):
    """The notice is no longer available, because its decision on the complaint was retracted as a mistake."""

    status = 410


class ComplaintAlreadyPassedOn(Refused):
    """The complaint is with the higher body already."""


class ComplaintAlreadyExtended(Refused):
    """The time to answer a complaint can be extended once."""


class ComplaintExtendedTooLate(Refused):
    """The time to answer the complaint cannot be extended, because it already ended on the day `due`."""

    status = 422
    field = "/at"
    param_names = ("due",)


class ComplaintExtensionOutOfRange(Refused):
    """The extended deadline must be after the current last day (`due`) and no later than the law allows (`latest`)."""

    status = 422
    field = "/until"
    param_names = ("due", "latest")


class TimeBeforeComplaint(Refused):
    """The stated time is before `earliest`, the time of the last action on the complaint."""

    status = 422
    field = "/at"
    param_names = ("earliest",)
