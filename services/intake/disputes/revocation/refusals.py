"""Errors of revoking a grant."""

from shared.refusal import Refused


class NoGrantToRevoke(Refused):
    """The case has no benefit or contract that can be cancelled for false documents.

    A grant must be known to the applicant and not cancelled already. The general law of the day must be known, and a
    benefit's act must list false data among its grounds for a stop.
    """


class GrantContested(Refused):
    """The grant cannot be cancelled while the complaint `number`, about the decision or a stop, is open or not carried out."""

    is_temporary = True
    param_names = ("number",)


class RevocationAlreadyAnnounced(Refused):
    """The cancellation of the grant is already announced, and its hearing is open."""


class RevocationNotAnnounced(Refused):
    """The grant cannot be cancelled, or the hearing ended, because no cancellation is announced."""


class AnnouncementDropped(Refused):
    """The announcement's verification code no longer works, because the head ended its hearing on `day`."""

    status = 410
    param_names = ("day",)


class RevocationNotHeardYet(Refused):
    """The grant cannot be cancelled before `revoke_from`, unless the applicant waives the hearing."""

    is_temporary = True
    param_names = ("revoke_from",)


class DemandNotInBalanceYet(Refused):
    """The last demand has not reached the grant's balance, so what the recipient keeps is not known."""

    is_temporary = True
