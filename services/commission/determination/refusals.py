"""Errors for commands that make or correct a determination."""

from shared.refusal import Refused


class NothingDetermined(Refused):
    """There is no determination that could be corrected."""


class DeterminationStands(Refused):
    """The determination can no longer be corrected: the applicant was notified, or a later step relies on it."""


class WhichRightIsRenewed(Refused):
    """The official must say which right is renewed, because an applicant may hold several or ask for an additional
    one.
    """

    status = 422
    field = "/renews"
    param_names = ("numbers",)


class SumChanged(Refused):
    """The sum has changed since the official saw it, because a yearly figure or the benefit changed."""

    param_names = ("total",)
