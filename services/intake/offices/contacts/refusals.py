"""Errors about an office's details."""

from shared.refusal import Refused


class UnknownOffice(Refused):
    """No published act has a provider or an office with this code."""

    status = 404


class TextInOneLanguageRequired(Refused, ValueError):
    """A text is empty in every language. It is a ValueError, so that validation names the field."""

    status = 422


class ServiceOfAnotherOffice(Refused):
    """The office's details are rejected: they include an eligibility text for a service that the office does not provide."""

    status = 422
    field = "/eligibility"
    param_names = ("known",)
