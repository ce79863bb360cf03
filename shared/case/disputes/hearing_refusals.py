"""Errors for commands that break the rules of a hearing, in which the applicant can object before a refusal."""

from shared.refusal import Refused


class NotHeardYet(Refused):
    """The application cannot be refused yet, because the applicant's period for objections is neither over nor waived."""

    param_names = ("refuse_from",)
    is_temporary = True


class RefusalNotAnnounced(Refused, code="not-heard-yet"):
    """The application cannot be refused, because the applicant has not been told of the intended refusal and heard."""

    @classmethod
    def text_key(cls) -> str:
        return "refusal-not-announced"


class GroundNotAnnounced(Refused, code="not-heard-yet"):
    """The application cannot be refused on this ground, because a different ground was announced to the applicant."""

    @classmethod
    def text_key(cls) -> str:
        return "ground-not-announced"


class CorrectionBeingHeard(Refused):
    """The decision cannot be made final, because the office intends to change it to a refusal.

    The hearing, in which the applicant can object to that refusal, must end first.
    """

    is_temporary = True


class ObjectionNotAnswered(Refused):
    """The application cannot be refused until the official has answered each of the applicant's objections."""

    status = 422
    field = "/answers"
    param_names = ("received",)


class UnknownObjection(Refused):
    """The official's answers are rejected, because one refers to an objection that the applicant did not make to this refusal."""

    status = 422
    field = "/answers"


class HearingNotRequired(Refused):
    """An intended refusal cannot be announced, because the law gives this case no hearing."""


class NoRefusalAnnounced(Refused):
    """An objection or other action in a hearing is rejected, because no intended refusal was announced in this case."""


class HearingOver(Refused):
    """An objection or other action in a hearing is rejected, because the refusal was already made or is no longer intended."""


class AnnouncementReplaced(Refused):
    """The applicant cannot waive this hearing, because a later notice of intended refusal has replaced the one named."""


class DeliveryTooEarly(Refused):
    """The stated delivery date of a notice of intended refusal is rejected, because it would shorten the time to object."""

    status = 422
    field = "/told_at"
    param_names = ("earliest",)


class DeliveryTooLate(Refused):
    """The stated delivery date of a notice of intended refusal is rejected, because it is so late that it looks mistyped."""

    status = 422
    field = "/told_at"
    param_names = ("days",)
