"""Errors raised when a procedure's values cannot be changed as requested."""

from shared.refusal import Refused


class ActNotAmendable(Refused):
    """The procedure cannot be amended through the API, because its act is built in or loaded from a folder, not uploaded."""


class ValueNotInProcedure(Refused):
    """The request tries to change a setting, such as a time limit, that the procedure does not have."""

    status = 422
    field = "/values"


class ValueNeedsTitle(Refused):
    """A new benefit, document or ground for refusal cannot be added to the procedure without a title."""

    status = 422
    field = "/values"


class ValueNeedsOneAmount(Refused):
    """A benefit or a maximum requested sum has no amount, or more than one.

    Give the amount either in tenge or in monthly calculation indices.
    """

    status = 422
    field = "/values"


class LastGroundRemoved(Refused):
    """A procedure needs at least one ground for refusal, because every refusal names one."""

    status = 422
    field = "/values"


class LastSettlementRemoved(Refused):
    """An act that has an office in each settlement needs at least one settlement."""

    status = 422
    field = "/values"


class BenefitNeedsDay(Refused):
    """A benefit that is granted to a list of people needs the day of the year on which it is granted."""

    status = 422
    field = "/values"


class LastBenefitRemoved(Refused):
    """The request would remove the procedure's last benefit, so the procedure would have nothing to grant."""

    status = 422
    field = "/values"


class DocumentNeededByStep(Refused):
    """A document cannot be removed from the procedure, because one of its steps requires the applicant to bring it."""

    status = 422
    field = "/values"


class TimeLimitLeavesNoRoomForExtension(Refused, code="limit-reaches-extension"):
    """The new time limit is refused, because it leaves no room for the extension that the legal act allows.

    It must be shorter than `longest`, the maximum extended time limit, and use the same unit.
    """

    status = 422
    field = "/values"
    param_names = ("longest",)


class ValueContradictsProcedure(Refused):
    """The changed value makes the procedure invalid. `what` is the error message of the regulation's YAML loader."""

    status = 422
    field = "/values"
    param_names = ("what",)


class AmendmentOutsideAct(Refused):
    """The procedure cannot be amended from this day, because its legal act is not in force on that day."""

    status = 422
    field = "/since"


class InvalidMultiple(Refused, ValueError):
    """The text entered as an amount in monthly calculation indices (MCI) is not a valid number."""

    status = 422


class AmbiguousMultiple(Refused, ValueError):
    """An amount in monthly calculation indices is ambiguous: `1,500` may mean one and a half or fifteen hundred."""

    status = 422


class InvalidParagraph(Refused, ValueError):
    """The text is not a reference to a paragraph of a legal act, such as `§9.6`."""

    status = 422


class InvalidQuorum(Refused, ValueError):
    """The text is not a share of a body's members that can be present, such as `2/3` or `0.5`."""

    status = 422


class LastCriterionRemoved(Refused):
    """Experts, and a commission that gives points, need at least one criterion."""

    status = 422
    field = "/values"


class CriterionNeedsPoints(Refused):
    """A criterion needs the most points that can be given for it."""

    status = 422
    field = "/values"


class PassMarkOutOfReach(Refused):
    """The pass mark is above the `most` points that the criteria give together, so nobody could win."""

    status = 422
    field = "/values"
    param_names = ("most",)


class CallNeedsBothTimes(Refused, ValueError):
    """A call's opening or closing time is missing."""

    status = 422


class CallNeedsClosingHour(Refused, ValueError):
    """A call closes on a day without a time."""

    status = 422


class CallOpensBeforeAct(Refused):
    """The call would open before its act is in force."""

    status = 422
    field = "/values"


class SettlementsRequired(Refused):
    """One of the copied procedures has an office in each settlement, and the request names no settlement."""

    status = 422
    field = "/units"
