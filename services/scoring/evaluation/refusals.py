"""Errors for commands on an evaluation."""

from shared.refusal import NotFound, Refused


class NoScoringRulesForPeriod(Refused, code="no-edition-then"):
    """An evaluation cannot be opened for this year, because no installed scoring rules were in force at its end."""

    status = 422
    field = "/period"
    param_names = ("period",)


class EvaluationPeriodNotEnded(Refused, code="period-not-over"):
    """The period cannot be evaluated until its last day has passed."""

    status = 422
    field = "/period"
    param_names = ("period",)


class UnknownEvaluationSheetPart(Refused, code="unknown-part"):
    """The evaluation sheet has no part with this code."""

    status = 422
    field = "/part"
    param_names = ("parts",)


class DataReportingClosed(Refused, code="reporting-closed"):
    """Facts cannot be reported at the evaluation's current stage."""

    param_names = ("stage",)


class DataReportingStillOpen(Refused, code="still-open"):
    """Scores cannot be computed while the evaluation is still open for reporting facts."""


class AnotherImportInProgress(Refused, code="other-import-under-way"):
    """Reporting cannot be closed, and no other file can be imported, while the import of a file is unfinished."""

    param_names = ("file",)
    is_temporary = True


class RequiredScoringDataMissing(Refused, code="facts-missing"):
    """Some rows of the evaluation sheet cannot be scored because reported facts are missing or contradictory.

    No default score is ever assumed.
    """

    param_names = ("rows", "facts")
    is_temporary = True


class ScoresNotComputedYet(Refused, code="not-computed"):
    """The evaluation sheet cannot be sent or signed, because its scores have not been computed yet."""


class EvaluationSheetNotSentYet(Refused, code="not-sent"):
    """The evaluation sheet cannot be agreed to, objected to or approved until it is sent to the evaluated state body."""


class EvaluationSheetAlreadySent(Refused, code="sent-already"):
    """New scores cannot be recorded, because the evaluation sheet was already sent to the evaluated state body.

    To change the scores, reopen the evaluation with a reason.
    """


class SheetNotDelivered(Refused):
    """The evaluation sheet cannot be approved, because nothing shows that the state body knows of it."""

    is_temporary = True


class SheetAlreadyDelivered(Refused):
    """A delivery on paper cannot be recorded, because the state body already got its sheet by e-mail or on the portal."""

    param_names = ("day",)


class DeliveryDayImpossible(Refused):
    """The day of delivery is before the evaluation sheet was sent, or in the future."""

    status = 422
    field = "/on"
    param_names = ("first", "last")


class ObjectionPeriodEnded(Refused, code="objections-over"):
    """Objections are no longer accepted: the deadline has passed, or the state body has agreed to its evaluation."""

    param_names = ("due",)


class ObjectionReasonNotAllowed(Refused, code="ground-not-listed"):
    """The reason (ground) given for the objection is not in the configured list of allowed reasons."""

    status = 422
    field = "/ground"
    param_names = ("grounds",)


class NoSuchObjection(NotFound):
    """The evaluation has no objection with this number."""


class ObjectionAlreadyAnswered(Refused, code="answered-already"):
    """This answer cannot be recorded, because the objection was already answered differently."""


class ObjectionsUnanswered(Refused):
    """The evaluation sheet cannot be approved until all of the evaluated state body's objections are answered."""

    param_names = ("numbers",)
    is_temporary = True


class DisputedScoresNotCorrected(Refused, code="objection-upheld"):
    """The evaluation sheet cannot be sent or approved until the scores disputed in an accepted objection are corrected."""

    param_names = ("numbers",)
    is_temporary = True


class ObjectionPeriodStillOpen(Refused, code="objections-may-come"):
    """The evaluation sheet cannot be approved yet: the state body has not agreed to it and still has time to object."""

    param_names = ("due",)
    is_temporary = True


class ScoresChangedBeforeApproval(Refused, code="figures-changed"):
    """The evaluation sheet cannot be approved, because its scores differ from those that the evaluator confirmed."""

    param_names = ("expected",)


class EvaluationAlreadyApproved(Refused, code="evaluation-is-approved"):
    """An approved evaluation cannot be changed. Reopen it with a reason to create a corrected version."""


class ApprovedSheetVersionNotFound(NotFound, code="no-such-version"):
    """The evaluation has no approved version with this number."""
