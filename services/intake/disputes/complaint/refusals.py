"""Errors of the commands on a complaint."""

from shared.refusal import NotFound, Refused


class UnknownComplaint(NotFound):
    """The case has no complaint with this id."""


class ComplaintLawUnknown(Refused):
    """The complaint cannot be handled: it predates the current law on complaints, so its time limits are unknown."""


class ComplaintInErasedCase(Refused):
    """A complaint cannot be handled in this case, because the applicant's data and encryption key were erased."""


class NothingToComplainOf(Refused):
    """The complaint cannot be filed, because the case has no matching decision or delay to complain about.

    A complaint can be about a decision in force, a stopped benefit or an overdue decision.
    """


class ComplaintSubjectRequired(Refused):
    """The complaint cannot be filed until it says which of several possible things it is about."""

    status = 422
    field = "/about"


class EmptyComplaint(Refused):
    """A complaint needs a text or a scan."""

    status = 422
    field = "/text"


class ComplaintScanNotUploaded(Refused):
    """A scan cannot be attached to the complaint, because no file with its digest was uploaded for the case."""

    status = 422
    field = "/scans"


class ComplaintAlreadyOpen(Refused):
    """The complaint cannot be filed, because the unanswered complaint `number` is about the same thing."""

    param_names = ("number",)


class ComplainAtCounter(Refused):
    """This complaint can be filed only at the counter, not online.

    Either a complaint about the same thing was dismissed, or the case has reached the limit of complaints.
    """


class ComplaintAlreadyDecided(Refused):
    """The complaint cannot be changed, because it has already been decided or withdrawn.

    A court's decision can still be recorded, unless the complaint was upheld.
    """


class ComplaintDecisionNotRetractable(Refused):
    """This decision on the complaint cannot be retracted as a mistake.

    Only the latest decision can be retracted. A clerk must have recorded it, and it must not uphold the complaint.
    """


class ComplaintNoticeRetracted(Refused):
    """The notice is no longer available, because its decision on the complaint was retracted as a mistake."""

    status = 410


class ComplaintAlreadyPassedOn(Refused):
    """The complaint cannot be sent to the higher body again, because it was already sent."""


class ComplaintAlreadyExtended(Refused):
    """The time limit for answering the complaint cannot be extended a second time."""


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
    """An action on a complaint cannot be dated before `earliest`, the time of the previous action on it."""

    status = 422
    field = "/at"
    param_names = ("earliest",)
