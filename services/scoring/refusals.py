"""Why something can't be done in any part of scoring."""

from shared.refusal import Forbidden, NotFound, Refused


class NotYourOrganisation(Forbidden):
    """A reporter sees and reports the organisations that the grant names."""

    param_names = ("organisation",)


class CantBePrinted(Refused, ValueError):
    """A text has characters that the papers can't show; a ValueError too, so that a field of it tells its place."""

    status = 422


class BodyThere(Refused):
    """Another body was registered with this BIN."""

    status = 422
    field = "/bin"
    param_names = ("name",)


class UnknownBody(NotFound):
    """No state body with this id is registered."""


class UnknownEvaluation(NotFound):
    """There is no evaluation with this id."""


class UnknownRow(Refused):
    """The part of the sheet has no such scored row."""

    status = 422
    param_names = ("rows",)


class UnknownOrganisation(NotFound):
    """Nothing was reported of this organisation in this evaluation."""

    param_names = ("organisation",)


class CantBeCounted(Refused):
    """What was reported of these organisations can't be counted, and never will by itself."""

    param_names = ("organisations",)


class ViewBehind(Refused):
    """Facts were reported that the count doesn't have yet; it catches up by itself."""

    param_names = ("organisations",)
    default_retry_after = 1
    is_temporary = True
