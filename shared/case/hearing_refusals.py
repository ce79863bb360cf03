"""Errors of the hearing before a refusal."""

from shared.refusal import Refused


class NotHeardYet(Refused):
    """The refusal was announced, but the waiting time for objections is not over, and the applicant has not waived it."""

    param_names = ("refuse_from",)
    is_temporary = True


class RefusalNotAnnounced(Refused, code="not-heard-yet"):
    """The refusal needs a hearing, and has not been announced to the applicant."""

    @classmethod
    def text_key(cls) -> str:
        return "refusal-not-announced"


class GroundNotAnnounced(Refused, code="not-heard-yet"):
    """The applicant was heard on another ground than the one that the refusal names."""

    @classmethod
    def text_key(cls) -> str:
        return "ground-not-announced"


class CorrectionBeingHeard(Refused):
    """The decision is about to be corrected to a refusal, so nothing may make it final before the hearing ends."""

    is_temporary = True


class ObjectionNotAnswered(Refused):
    """A refusal must answer each objection."""

    status = 422
    field = "/answers"
    param_names = ("received",)


class UnknownObjection(Refused):
    """An answer names something that is no objection to this refusal."""

    status = 422
    field = "/answers"


class HearingNotRequired(Refused):
    """The policy `hearing` is off, or the law gives this case no hearing, so there is nothing to announce."""


class NoRefusalAnnounced(Refused):
    """No refusal has been announced in this case."""


class HearingOver(Refused):
    """The announced refusal was made, or is no longer intended."""


class AnnouncementReplaced(Refused):
    """The command names an announcement that a later one has replaced."""


class DeliveryTooEarly(Refused):
    """A stated day of delivery may lengthen the applicant's periods, but never shorten them."""

    status = 422
    field = "/told_at"
    param_names = ("earliest",)


class DeliveryTooLate(Refused):
    """The stated day of delivery is so long after the announcement that it is taken for a typing error."""

    status = 422
    field = "/told_at"
    param_names = ("days",)
