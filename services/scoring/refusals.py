"""Errors shared by all parts of the scoring service."""

from shared.refusal import Forbidden, NotFound, Refused


class NotYourOrganisation(Forbidden):
    """A user with the reporter role may see and report on only the organisations named in their role grants."""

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
    """This part of the evaluation sheet has no row with this number that awards points."""

    status = 422
    param_names = ("rows",)


class UnknownOrganisation(NotFound):
    """No facts were reported for this organisation in this evaluation."""

    param_names = ("organisation",)


class CantBeCounted(Refused):
    """The facts reported for these organisations could not be processed.

    They are left out of the scores until an operator fixes the problem.
    """

    param_names = ("organisations",)


class ViewBehind(Refused):
    """Some reported facts are not in the read model yet. It catches up by itself, so retry shortly."""

    param_names = ("organisations",)
    default_retry_after = 1
    is_temporary = True
