"""Errors raised when an agency cannot be added or changed, or lacks a permission.

Those that are a ValueError are raised by a field's validator, so that the response names the field.
"""

from shared.refusal import Forbidden, NotFound, Refused


class UnknownAgency(NotFound):
    """No agency has this name."""


class AgencyNameTaken(Refused):
    """The agency cannot be added, because another agency, even one whose access has ended, has this name."""

    param_names = ("name",)
    field = "/name"


class AgencyEnded(Refused):
    """The operator has permanently ended this agency's access, so the agency can no longer be changed."""

    param_names = ("name",)


class AgencySecretsAlreadyIssued(Refused):
    """An agency's secrets cannot be returned again, because this repeated request comes too long after they were issued.

    This keeps somebody who replays a recorded request from reading the secrets.
    """


class AgencyLacksRight(Forbidden):
    """The operator has not given the agency a permission that this request needs."""

    param_names = ("rights",)


class InvalidAgencyName(Refused, ValueError):
    """The agency's name is reserved, or is not valid as a Kafka user name and as part of a topic's name."""

    status = 422
    param_names = ("reserved",)


class InvalidAgencyUrl(Refused, ValueError):
    """The URL is malformed, contains credentials or a fragment, or uses plain HTTP for a host other than this machine."""

    status = 422


class InvalidPortalKeys(Refused, ValueError):
    """The keys are not a JSON Web Key Set with at least one usable public signing key and no private key."""

    status = 422


class UnknownAgencyProcedure(Refused):
    """The agency cannot be given access to this procedure, because no published procedure has this code."""

    status = 422
    param_names = ("procedure", "known")
    field = "/procedures"


class AgencyNeedsProcedure(Refused):
    """The agency's settings list no procedure, although one of its permissions applies only to listed procedures."""

    status = 422
    field = "/procedures"


class AnswersRightAndQuestionsGoTogether(Refused):
    """An agency's settings must have both the permission `answers` and a list of questions to answer, or neither."""

    status = 422
    field = "/questions"


class PortalRightAndSettingsGoTogether(Refused):
    """The agency's settings for verifying ID tokens do not match its permissions.

    `issuer`, `audience` and `keys` are required with the permission `portal`, and forbidden without it.
    """

    status = 422
    field = "/issuer"
