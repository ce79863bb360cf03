"""Why an official can't determine so."""

from shared.refusal import Refused


class NothingDetermined(Refused):
    """Only what was determined can be corrected."""


class DeterminationStands(Refused):
    """The applicant was told, or something else was done on it."""


class WhichRightIsRenewed(Refused):
    """Somebody may hold several, or ask for one more: only whoever decides can tell."""

    status = 422
    field = "/renews"
    param_names = ("numbers",)


class SumChanged(Refused):
    """A figure, or what is given, has changed since whoever decides read the sum."""

    param_names = ("total",)
