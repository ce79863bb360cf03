"""Errors for commands on an evaluation."""

from shared.refusal import NotFound, Refused


class NoEditionThen(Refused):
    """No installed edition of the scoring rules was in force at the end of this period."""

    status = 422
    field = "/period"
    param_names = ("period",)


class PeriodNotOver(Refused):
    """The period cannot be evaluated until its last day has passed."""

    status = 422
    field = "/period"
    param_names = ("period",)


class UnknownPart(Refused):
    """The sheet has no such part."""

    status = 422
    field = "/part"
    param_names = ("parts",)


class ReportingClosed(Refused):
    """The evaluation does not accept facts at its current stage."""

    param_names = ("stage",)


class StillOpen(Refused):
    """Figures cannot be computed until reporting is closed."""


class OtherImportUnderWay(Refused):
    """The import of a file has started and is not complete."""

    param_names = ("file",)
    is_temporary = True


class FactsMissing(Refused):
    """Some rows cannot be scored because facts are missing or contradictory. No default score is ever assumed."""

    param_names = ("rows", "facts")
    is_temporary = True


class NotComputed(Refused):
    """The figures have not been computed yet."""


class NotSent(Refused):
    """The sheet has not been sent to the body yet."""


class SentAlready(Refused):
    """The sheet was already sent to the body. To change the figures, reopen the evaluation with a reason."""


class ObjectionsOver(Refused):
    """Objections are no longer accepted: the deadline has passed or the body has agreed."""

    param_names = ("due",)


class GroundNotListed(Refused):
    """The objection's ground is not one of the configured grounds."""

    status = 422
    field = "/ground"
    param_names = ("grounds",)


class NoSuchObjection(NotFound):
    """The evaluation has no objection with this number."""


class AnsweredAlready(Refused):
    """The objection already has a different answer."""


class ObjectionsUnanswered(Refused):
    """All objections must be answered before approval."""

    param_names = ("numbers",)
    is_temporary = True


class ObjectionUpheld(Refused):
    """An objection was upheld, but the figures it challenged have not changed."""

    param_names = ("numbers",)
    is_temporary = True


class ObjectionsMayCome(Refused):
    """The sheet cannot be approved yet: the objection period is still running and the body has not agreed."""

    param_names = ("due",)
    is_temporary = True


class FiguresChanged(Refused):
    """The confirmed digest does not match the evaluation's current figures."""

    param_names = ("expected",)


class EvaluationIsApproved(Refused):
    """An approved evaluation cannot be changed. Reopen it with a reason to create a corrected version."""


class NoSuchVersion(NotFound):
    """The evaluation has no approved version with this number."""
