"""Errors raised when a result cannot be sent by e-mail."""

from shared.refusal import Refused


class NoMailServer(Refused):
    """The installation sends no e-mail."""


class ApplicantHasNoEmail(Refused):
    """No address of the applicant is known."""


class NoResultToMail(Refused):
    """The case has ended without a result, or its decision was cancelled."""


class ResultMailedTooOften(Refused):
    """The result was already sent `times` times."""

    param_names = ("times",)
