"""Errors shared by all parts of the scoring service."""

from shared.refusal import Forbidden, NotFound, Refused


class NotYourOrganisation(Forbidden):
    """A reporter may see and report only the organisations named in their grants."""

    param_names = ("organisation",)


class CantBePrinted(Refused, ValueError):
    """A text has characters that the documents' font cannot print.

    It is also a ValueError, so that pydantic reports which field is invalid.
    """

    status = 422


class BodyThere(Refused):
    """A different state body is already registered with this BIN."""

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
    """No facts were reported for this organisation in this evaluation."""

    param_names = ("organisation",)


class CantBeCounted(Refused):
    """Reports of these organisations failed to be processed and will not be counted until an operator intervenes."""

    param_names = ("organisations",)


class ViewBehind(Refused):
    """Some reported facts are not counted yet. The read model catches up by itself, so retry shortly."""

    param_names = ("organisations",)
    default_retry_after = 1
    is_temporary = True
