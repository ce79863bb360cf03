"""Why something can't be done in an evaluation."""

from shared.refusal import NotFound, Refused


class NoEditionThen(Refused):
    """No evaluation at hand was in force at the end of this period."""

    status = 422
    field = "/period"
    param_names = ("period",)


class PeriodNotOver(Refused):
    """A period is evaluated once its last day has passed."""

    status = 422
    field = "/period"
    param_names = ("period",)


class UnknownPart(Refused):
    """The sheet has no such part."""

    status = 422
    field = "/part"
    param_names = ("parts",)


class ReportingClosed(Refused):
    """The evaluation takes no facts at this stage."""

    param_names = ("stage",)


class StillOpen(Refused):
    """Facts are still being reported; figures come after the closing."""


class OtherImportUnderWay(Refused):
    """A file is being imported and hasn't been taken whole."""

    param_names = ("file",)
    is_temporary = True


class FactsMissing(Refused):
    """Rows can't be scored: facts are missing or contradict each other. Nothing is scored as none or as the most in silence."""

    param_names = ("rows", "facts")
    is_temporary = True


class NotComputed(Refused):
    """There are no figures yet."""


class NotSent(Refused):
    """The body hasn't been sent its sheet."""


class SentAlready(Refused):
    """The body has its sheet; other figures come by taking the evaluation up again, with a reason."""


class ObjectionsOver(Refused):
    """The term for objections has ended, or the body has agreed."""

    param_names = ("due",)


class GroundNotListed(Refused):
    """An objection has one of the grounds of the data."""

    status = 422
    field = "/ground"
    param_names = ("grounds",)


class NoSuchObjection(NotFound):
    """The body made no objection of this number."""


class AnsweredAlready(Refused):
    """The objection was answered otherwise before."""


class ObjectionsUnanswered(Refused):
    """Objections have to be answered first."""

    param_names = ("numbers",)
    is_temporary = True


class ObjectionUpheld(Refused):
    """An objection was upheld, and the figures that it was made against stand unchanged."""

    param_names = ("numbers",)
    is_temporary = True


class ObjectionsMayCome(Refused):
    """The body may still object, and hasn't agreed."""

    param_names = ("due",)
    is_temporary = True


class FiguresChanged(Refused):
    """What was signed isn't the present figures of this evaluation."""

    param_names = ("expected",)


class EvaluationIsApproved(Refused):
    """An approved evaluation stands; a correction is a new version with its reason."""


class NoSuchVersion(NotFound):
    """No version of this number was approved."""
