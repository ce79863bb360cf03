"""Errors raised when a procedure's values cannot be changed as requested."""

from shared.refusal import Refused


class ActNotAmendable(Refused):
    """The procedure cannot be amended through the API, because its act is built in or loaded from a folder, not uploaded."""


class ValueNotInProcedure(Refused):
    """The request changes a time limit, organisation or rule that the procedure does not have and that cannot be added here."""

    status = 422
    field = "/values"


class ValueNeedsTitle(Refused):
    """A new benefit or document cannot be added to the procedure without a title."""

    status = 422
    field = "/values"


class ValueNeedsOneAmount(Refused):
    """A benefit, or the most that an applicant may request, needs exactly one amount: in tenge or in calculation indices."""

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


class LimitReachesExtension(Refused):
    """An action's time limit must be shorter than `longest`, the maximum to which the act allows it to be extended."""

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
    """An amount in monthly calculation indices is not written as one number."""

    status = 422


class AmbiguousMultiple(Refused, ValueError):
    """An amount in monthly calculation indices is ambiguous: `1,500` may mean one and a half or fifteen hundred."""

    status = 422


class InvalidParagraph(Refused, ValueError):
    """The text is not a reference to a paragraph of a legal act, such as `§9.6`."""

    status = 422
