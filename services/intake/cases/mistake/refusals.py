"""Errors of the commands that remove a wrong scan or annul a registration."""

from shared.refusal import Refused


class SignedFormNotRemovable(Refused):
    """The file cannot be removed, because it is the application form that the applicant signed online."""


class OnlineApplicationNotAnnullable(Refused):
    """An online application cannot be annulled. Its IIN came from the applicant's login, so it cannot have been mistyped."""


class SuccessorNotAnnullable(Refused):
    """A case that makes a cancelled decision again cannot be annulled. Its IIN was copied from the case `number`."""

    param_names = ("number",)


class AnnulmentTooLate(Refused):
    """The registration cannot be annulled, because the case was decided at `decided_at` and that decision is final."""

    param_names = ("decided_at",)
